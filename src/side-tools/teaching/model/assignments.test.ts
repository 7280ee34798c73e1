import fc from 'fast-check';
import { assert, expect, it } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import { assignLesson, findAssignedQuestions, formatLesson, MAX_QUESTIONS } from './assigned-lesson';
import { type Assignment, decodeAssignment, encodeAssignment, parseGradingLink } from './assignment';
import { formatCsv, type GradedFile, gradeSubmissions } from './grade-submissions';
import { type Grader, gradeWork } from './grade-work';
import { RELEASE_4_QUESTIONS } from './release-4-questions';
import { SUBMISSION_FORMAT, type Submission } from './submission';

const assignment = {
  id: '5e0c71a9d3f2',
  title: 'Week 3: CAP & #2 – 東京',
  lessons: [assignLesson('cap', ['too-slow', 'balance']), assignLesson('raft-log', ['one'])],
  puzzles: ['pay-twice'],
};
const course = { lessons: ['cap', 'raft-log', 'later'], puzzles: ['pay-twice'] };
const oldCap = assignLesson('cap', ['balance', 'c-and-a']);
const link = `https://example.org/assignment/${encodeAssignment(assignment)}`;
const intact = { ...assignment, isDamaged: false };

it('keeps an assignment in its link', () => {
  expect(decodeAssignment(link)).toEqual(intact);
  expect(decodeAssignment(link.replaceAll('&', '&amp;'))).toEqual(intact);
  expect(decodeAssignment(`${link}&utm_source=mail`)).toEqual(intact);
});

it.each([').', '.', ',', '%29', '%3E', '”', '%E3%80%82', ' '])(
  'loses nothing from a link that ends in “%s”',
  (end) => {
    expect(decodeAssignment(link + end)).toEqual(intact);
  },
);

it('notices wherever a link is cut off', () => {
  for (let length = 0; length <= link.indexOf('&end'); length++)
    expect(decodeAssignment(link.slice(0, length))?.isDamaged, link.slice(0, length)).not.toBe(false);
});

it.each([
  '#title=%E0%A4&lessons=cap',
  '#lessons=cap.<b>.cap',
  '#id=5e0c&lessons=cap',
  '#lessons=cap&exerc',
  '#lessons=cap&exercises=',
  '#lessons=cap&exercises=ra%20ft',
  '#lessons=cap&lessons=raft',
])('reads what is left of %s, and reports the damage', (damaged) => {
  expect(decodeAssignment(`#v=2&${damaged.slice(1)}&end=1`)).toEqual({
    title: 'Assignment',
    lessons: [expect.objectContaining({ slug: 'cap' })],
    puzzles: [],
    isDamaged: true,
  });
});

it('grades only against a whole link whose work is in the course', () => {
  expect(parseGradingLink(link, course)).toMatchObject(assignment);
  expect(parseGradingLink('#title=Week', course)).toMatch(/not the link of an assignment/);
  expect(parseGradingLink(link.slice(0, -12), course)).toMatch(/cut off/);
  expect(parseGradingLink('#v=2&lessons=cap.gone&end=1', course)).toMatch(/nothing called gone\./);
});

it('writes a lesson’s questions as earlier links have them', () => {
  // If this changes, those links no longer open.
  expect(formatLesson(oldCap)).toBe('cap_benffvnszmpi');
});

it.each([1, 2])('gives a link of format %i the questions of its time', (format) => {
  expect(parseGradingLink(`#v=${format}&lessons=cap&puzzles=lose-one-order&end=1`, course)).toMatchObject({
    lessons: [oldCap],
  });
  expect(parseGradingLink(`#v=${format}&lessons=later&end=1`, course)).toMatch(
    /questions for the lesson later/,
  );
  expect(parseGradingLink(`#v=${format}&lessons=constructor&end=1`, course)).toMatch(/nothing called/);
});

it.each([
  ['cap', 'puzzles=rob-the-bank', ['balance']],
  ['cap', 'drills=lamport-stamps-v1-level1-x1', ['balance', 'c-and-a']],
  ['raft', 'puzzles=pay-twice', ['two-sites', 'leader-only-job']],
  ['raft', 'puzzles=rob-the-bank', ['follower-returns', 'two-sites', 'leader-only-job']],
  ['bulkheads', 'puzzles=lose-one-order', ['shared-connections', 'mild-slowdown']],
])('assigns only what %s had in every release that can have made a link with %s', (slug, work, ids) => {
  const [lesson] = decodeAssignment(`#v=2&lessons=${slug}&${work}&end=1`)?.lessons ?? [];
  assert(lesson);
  const quiz = (RELEASE_4_QUESTIONS.get(slug) ?? []).map((id) => ({ id }));
  expect(findAssignedQuestions(lesson, quiz)).toEqual({
    questions: ids.map((id) => ({ id })),
    removedCount: quiz.length - ids.length,
  });
});

const capEntry = formatLesson(oldCap);
const manyIds = Array.from({ length: MAX_QUESTIONS + 1 }, (_, i) => `q${i}`);

it.each([
  ['no list', 'cap'],
  ['no questions', formatLesson(assignLesson('cap', []))],
  ['a changed character', capEntry.replace(/_./, '_0')],
  ['a lost question', capEntry.replace(/_..../, '_')],
  ['a lost checksum', capEntry.slice(0, -4)],
  ['a second list', `${capEntry}_abcd`],
  ['another lesson’s list', formatLesson({ ...oldCap, slug: 'raft' }).replace('raft', 'cap')],
  ['a question twice', formatLesson(assignLesson('cap', ['balance', 'balance']))],
  ['too many questions', formatLesson(assignLesson('cap', manyIds))],
  ['markup', formatLesson({ slug: 'cap', questionCodes: ['<br>'] })],
])('refuses a lesson with %s, and names it', (_, entry) => {
  const damaged = `#v=3&lessons=${entry}&end=1`;
  expect(decodeAssignment(damaged)).toMatchObject({ isDamaged: true, lessons: [{ questionCodes: [] }] });
  expect(parseGradingLink(damaged, course)).toMatch(/list of questions for the lesson cap is damaged/);
});

it.each([
  ['two lists for a lesson', `#v=3&lessons=${capEntry}.${formatLesson(assignLesson('cap', ['x']))}&end=1`],
  ['an unknown format', `#v=4&lessons=${capEntry}&end=1`],
  ['over 16,000 characters', `#v=3&lessons=${capEntry}&title=${'x'.repeat(16_000)}&end=1`],
])('refuses a link with %s', (_, damaged) => {
  expect(parseGradingLink(damaged, course)).toMatch(/^This link is damaged/);
});

it('keeps each drill’s version, level and number of cases, also in a link with nothing else', () => {
  const drills = [
    { id: 'lamport-stamps', version: 1, level: 2, count: 5 },
    { id: 'strongest-model', version: 2, level: 3, count: 20 },
  ] as const;
  const drillsOnly = { title: 'Week 1', lessons: [], puzzles: [], drills };
  expect(parseGradingLink(encodeAssignment(drillsOnly), course)).toEqual({
    ...drillsOnly,
    isDamaged: false,
  });
});

it.each([
  ['lamport-stamps', /damaged/],
  ['lamport-stamps-v0-level1-x5', /damaged/],
  ['lamport-stamps-v1-level4-x5', /damaged/],
  ['lamport-stamps-v1-level1-x0', /damaged/],
  ['lamport-stamps-v1-level1-x21', /damaged/],
  ['lamport-stamps-v1-level1-x5.lamport-stamps-v1-level2-x5', /damaged/],
  ['lamport-stamps-v99-level1-x5', /nothing called lamport-stamps-v99/],
  ['constructor-v1-level1-x5', /nothing called constructor/],
])('refuses to grade against the drills %s', (drills, message) => {
  expect(parseGradingLink(`#v=2&lessons=cap&drills=${drills}&end=1`, course)).toMatch(message);
});

const questionIds = neitherLesson.quiz.map(({ id }) => id);
const week3 = {
  title: 'Week 3: CAP & retries',
  lessons: ['cap', 'retries'].map((slug) => assignLesson(slug, questionIds)),
  puzzles: [],
};
const grader: Grader = {
  loadQuiz: async () => neitherLesson.quiz,
  loadPuzzle: async () => undefined,
};
const firstAnswers = [{ question: neitherLesson.quiz[0]?.id, options: [], isCorrect: false, hints: 0 }];
const complete = {
  format: SUBMISSION_FORMAT,
  student: 'Ann Lee',
  assignment: week3.title,
  lessons: week3.lessons.map(({ slug }) => ({ slug, firstAnswers })),
  exercises: [],
  puzzles: [],
};

async function grade(...changes: object[]): Promise<GradedFile[]> {
  const files = changes.map((change, i) => ({
    name: `${i}.json`,
    read: () => JSON.stringify({ ...complete, ...change }),
  }));
  const graded = [];
  for await (const result of gradeSubmissions(files, grader, week3)) graded.push(result);
  return graded;
}

it('opens an old link that names exercises, also if it names nothing else', () => {
  expect(parseGradingLink('#v=2&lessons=cap&exercises=outbox.raft-reads&end=1', course)).toMatchObject({
    lessons: [{ slug: 'cap' }],
    retiredExercises: ['outbox', 'raft-reads'],
  });
  expect(parseGradingLink('#v=2&exercises=outbox&end=1', course)).toMatchObject({
    lessons: [],
    retiredExercises: ['outbox'],
  });
});

it('grades an old file on the rest of its work, and names its exercise', async () => {
  const exercises = [
    { slug: 'outbox', source: 'code', hints: 0, hasViewedSolution: false, hasComparedSolution: false },
  ];
  const [current, old] = await grade({}, { student: 'Bob', exercises });
  expect(old).toMatchObject({
    error: '',
    warnings: ['Not counted, because the coding exercises are retired: outbox.'],
  });
  expect(old?.cells).toEqual(current?.cells);
});

it('counts and names the work that a file leaves out', async () => {
  const graded = await grade(
    {},
    {
      student: 'Dropped',
      lessons: [{ slug: 'cap', firstAnswers: [] }],
    },
    { student: 'Nothing', lessons: [] },
    { student: 'Late', assignment: 'Week 2' },
    { student: 'Same title', assignmentId: '5e0c71a9d3f2' },
    { student: 'More work', puzzles: [{ slug: 'majority', moves: null, hints: 0 }] },
  );
  expect(graded.map(({ warnings }) => warnings)).toEqual([
    [],
    ['Missing from the file, and counted as not done: lesson retries.', 'No work on: lesson cap.'],
    ['Missing from the file, and counted as not done: lesson cap, lesson retries.'],
    ['Made for “Week 2”, not for “Week 3: CAP & retries”.'],
    ['Made for another assignment that is also called “Week 3: CAP & retries”.'],
    ['Made for another assignment, which also has: puzzle majority.'],
  ]);
  expect(graded[2]?.summary).toBe(`0 of ${2 * neitherLesson.quiz.length} first answers right`);
  expect(formatCsv(graded).split('\r\n')[3]).toMatch(/^"Nothing","","2.json","","Missing/);
});

it.each([
  ['safe-to-resend', ['no', 'yes', 'no'], true, 1],
  ['safe-to-resend', ['no', 'yes', 'no'], false, 1],
  ['safe-to-resend', ['no', 'no'], true, 0],
  ['safe-to-resend', ['no'], true, 0],
  ['slow-request', ['one'], true, 1],
  ['slow-request', ['zero', 'two'], true, 0],
  ['slow-request', ['not-on-offer', 'one'], true, 0],
  ['refund-handler', ['retry', 'unknown'], true, 0],
])('replays %s with %j, whatever the file claims (%s)', async (question, options, isCorrect, score) => {
  const firstAnswers = [{ question, options, isCorrect, hints: 0 }];
  const [graded] = await grade({ lessons: [{ slug: 'retries', firstAnswers }] });
  expect(graded?.cells).toMatchObject({ score, 'maximum score': 2 * neitherLesson.quiz.length });
});

const toFile = (work: Partial<Submission>): Submission => ({
  ...complete,
  format: SUBMISSION_FORMAT,
  lessons: [],
  ...work,
});
const toAssignment = (work: Partial<Assignment>): Assignment => ({ ...week3, lessons: [], ...work });
const retiredAnswer = { question: 'survivor', options: ['asks'], isCorrect: true, hints: 0 };
const retiredWin = { slug: 'fast-menu', moves: ['parallel'], hints: 0, isUnaided: true };

it('lists retired work without a successor, and leaves it out of the score and the maximum', async () => {
  const { cells, warnings } = await gradeWork(
    toFile({
      lessons: [{ slug: 'raft', firstAnswers: [retiredAnswer, retiredAnswer] }],
      puzzles: [retiredWin],
    }),
    toAssignment({
      lessons: [assignLesson('raft', [...questionIds, 'survivor'])],
      puzzles: ['fast-menu', 'untouched'],
    }),
    grader,
  );
  expect(cells).toMatchObject({
    score: 0,
    unaided: 0,
    'maximum score': neitherLesson.quiz.length,
    puzzles: 0,
  });
  expect(warnings).toEqual([
    'Left out of the maximum: 1 question that the quiz of raft has retired or replaced.',
    'No points for retired work, because it can’t be replayed: question survivor of raft, puzzle fast-menu.',
    'Left out of the maximum, because the course no longer has these puzzles: fast-menu, untouched.',
  ]);
});

it('counts only the link’s questions, in the link’s order, however the quiz has grown', async () => {
  const firstAnswers = [{ question: 'slow-request', options: ['one'], hints: 0 }];
  const gradeWith = (...ids: string[]) =>
    gradeWork(
      toFile({ lessons: [{ slug: 'raft', firstAnswers }] }),
      toAssignment({ lessons: [assignLesson('raft', ids)] }),
      grader,
    );
  const { cells, warnings } = await gradeWith('safe-to-resend', 'slow-request');
  expect(cells).toMatchObject({ score: 1, 'maximum score': 2 });
  expect(Object.entries(cells).filter(([column]) => /^raft: .*\)$/.test(column))).toEqual([
    [expect.stringContaining('question 1'), 'not answered'],
    [expect.stringContaining('question 2'), expect.stringMatching(/^right/)],
  ]);
  expect(warnings).toEqual([]);
  expect(await gradeWith('safe-to-resend')).toMatchObject({
    cells: { score: 0, 'maximum score': 1 },
    warnings: ['No work on: lesson raft.'],
  });
});

const payTwice = await loadCoursePuzzle('neither', 'pay-twice');
const successorGrader: Grader = {
  loadQuiz: async () =>
    neitherLesson.quiz.map((question) =>
      question.id === 'slow-request' ? { ...question, replaces: ['survivor', 'elder'] } : question,
    ),
  loadPuzzle: async () => ({
    ...payTwice,
    puzzle: { ...payTwice.puzzle, replaces: ['fast-menu', 'rarely-slow'] },
  }),
};
const currentWin = { slug: 'pay-twice', moves: [...payTwice.solution.moves], hints: 0, isUnaided: true };

it.each([
  [['fast-menu'], [retiredWin], 0, 0],
  [['fast-menu'], [], 0, 0],
  [['fast-menu'], [retiredWin, currentWin], 0, 0],
  [['pay-twice'], [retiredWin], 0, 1],
  [['pay-twice'], [{ ...currentWin, slug: 'fast-menu' }], 0, 1],
  [['fast-menu', 'rarely-slow', 'pay-twice'], [retiredWin, currentWin], 1, 1],
])(
  'counts only the present puzzles of %j, whatever the file has (%#)',
  async (ids, puzzles, score, maximum) => {
    const { cells, warnings } = await gradeWork(
      toFile({ puzzles }),
      toAssignment({ puzzles: ids }),
      successorGrader,
    );
    expect(cells).toMatchObject({ score, unaided: score, 'maximum score': maximum });
    expect(/No points for retired work.*: puzzle fast-menu\./.test(warnings.join())).toBe(puzzles.length > 0);
    expect(warnings.join()).not.toContain('another assignment');
  },
);

const successorAnswer = { question: 'slow-request', options: ['one'], hints: 0 };

it.each([
  ['survivor', [], 0, 0],
  ['survivor', [retiredAnswer], 0, 0],
  ['survivor', [retiredAnswer, successorAnswer], 0, 0],
  ['slow-request', [retiredAnswer], 0, 1],
  ['slow-request', [retiredAnswer, successorAnswer], 1, 1],
])(
  'counts the question %s only if it is present, whatever the file has (%#)',
  async (id, firstAnswers, score, maximum) => {
    const { cells } = await gradeWork(
      toFile({ lessons: [{ slug: 'raft', firstAnswers }] }),
      toAssignment({ lessons: [assignLesson('raft', [id])] }),
      successorGrader,
    );
    expect(cells).toMatchObject({ score, 'maximum score': maximum });
  },
);

it('flags every file that shares a name or a student ID', async () => {
  const graded = await grade(
    { studentId: 'S-1' },
    { student: ' LÉE,  An\u200bn' },
    { student: 'Bob', studentId: 's1' },
    { student: 'Ann Leeds' },
    { student: '\u200b' },
  );
  expect(graded.map(({ warnings }) => warnings)).toEqual([
    ['Same name as in 1.json.', 'Same student ID as in 2.json.'],
    ['Same name as in 0.json.'],
    ['Same student ID as in 0.json.'],
    [],
    ['The file has no readable name.'],
  ]);
});

it('writes no cell that a spreadsheet would run, wherever it splits the row', () => {
  const hostile = fc.string({ unit: fc.constantFrom(...'=+-@＝;,"\' \t\r\n\u00a0\u202ea') });
  fc.assert(
    fc.property(hostile, (text) => {
      const csv = formatCsv([
        {
          file: text,
          student: text,
          studentId: text,
          date: '',
          earlierNames: [text, text],
          warnings: [text],
          error: text,
          summary: '',
          cells: { reason: text },
        },
      ]);
      expect(csv.split('\r\n')).toHaveLength(3);
      for (const cell of csv.split(/[,;\t\r\n]/)) expect(cell).not.toMatch(/^[\s"]*[=+\-@＝]/);
    }),
    { seed: 1, numRuns: 500 },
  );
});
