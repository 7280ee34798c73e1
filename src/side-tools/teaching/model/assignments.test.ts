import fc from 'fast-check';
import { expect, it } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import { decodeAssignment, encodeAssignment, parseGradingLink } from './assignment';
import { formatCsv, type GradedFile, gradeSubmissions } from './grade-submissions';
import { type Grader, gradeWork } from './grade-work';
import { SUBMISSION_FORMAT, type Submission } from './submission';

const assignment = {
  title: 'Week 3: CAP & #2 – 東京',
  lessons: ['cap', 'raft-log'],
  puzzles: ['pay-twice'],
};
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
  '#lessons=cap&exerc',
  '#lessons=cap&exercises=',
  '#lessons=cap&exercises=ra%20ft',
  '#lessons=cap&lessons=raft',
])('reads what is left of %s, and reports the damage', (damaged) => {
  expect(decodeAssignment(`#v=2&${damaged.slice(1)}&end=1`)).toEqual({
    title: 'Assignment',
    lessons: ['cap'],
    puzzles: [],
    isDamaged: true,
  });
});

it('grades only against a whole link whose work is in the course', () => {
  expect(parseGradingLink(link, assignment)).toMatchObject(assignment);
  expect(parseGradingLink('#title=Week', assignment)).toMatch(/not the link of an assignment/);
  expect(parseGradingLink(link.slice(0, -12), assignment)).toMatch(/cut off/);
  expect(parseGradingLink('#v=2&lessons=cap.gone&end=1', assignment)).toMatch(/nothing called gone\./);
});

it('keeps each drill’s version, level and number of cases, also in a link with nothing else', () => {
  const drills = [
    { id: 'lamport-stamps', version: 1, level: 2, count: 5 },
    { id: 'strongest-model', version: 2, level: 3, count: 20 },
  ] as const;
  const drillsOnly = { title: 'Week 1', lessons: [], puzzles: [], drills };
  expect(parseGradingLink(encodeAssignment(drillsOnly), assignment)).toEqual({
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
  expect(parseGradingLink(`#v=2&lessons=cap&drills=${drills}&end=1`, assignment)).toMatch(message);
});

const week3 = {
  title: 'Week 3: CAP & retries',
  lessons: ['cap', 'retries'],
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
  lessons: week3.lessons.map((slug) => ({ slug, firstAnswers })),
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
  expect(parseGradingLink('#v=2&lessons=cap&exercises=outbox.raft-reads&end=1', assignment)).toMatchObject({
    lessons: ['cap'],
    retiredExercises: ['outbox', 'raft-reads'],
  });
  expect(parseGradingLink('#v=2&exercises=outbox&end=1', assignment)).toMatchObject({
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
  );
  expect(graded.map(({ warnings }) => warnings)).toEqual([
    [],
    ['Missing from the file, and counted as not done: lesson retries.', 'No work on: lesson cap.'],
    ['Missing from the file, and counted as not done: lesson cap, lesson retries.'],
    ['Made for “Week 2”, not for “Week 3: CAP & retries”.'],
  ]);
  expect(graded[2]?.summary).toBe(`0 of ${2 * neitherLesson.quiz.length} first answers right`);
  expect(formatCsv(graded).split('\r\n')[3]).toMatch(/^"Nothing","","2.json","","Missing/);
});

it.each([true, false])(
  'counts removed items only if they were earned (%s), as unverified',
  async (isEarned) => {
    const answer = { question: 'survivor', options: ['asks'], isCorrect: isEarned, hints: 0 };
    const submission: Submission = {
      ...complete,
      format: SUBMISSION_FORMAT,
      lessons: [{ slug: 'raft', firstAnswers: [answer, answer] }],
      puzzles: [{ slug: 'fast-menu', moves: isEarned ? ['parallel'] : null, hints: 0, isUnaided: true }],
    };
    const items = parseGradingLink('#v=2&lessons=raft&puzzles=fast-menu&end=1', {
      lessons: ['raft'],
      puzzles: [],
    });
    if (typeof items === 'string') throw new Error(items);
    const { cells, warnings } = await gradeWork(submission, items, grader);
    const credit = Number(isEarned);
    expect(cells).toMatchObject({
      score: 2 * credit,
      'maximum score': neitherLesson.quiz.length + 2 * credit,
      'first answers right': credit,
      questions: neitherLesson.quiz.length + credit,
      'puzzles solved': credit,
      puzzles: credit,
      unverified: 2 * credit,
      'score without unverified': 0,
    });
    expect(warnings).toEqual(
      isEarned ? [expect.stringContaining('unverified: question survivor of raft, puzzle fast-menu.')] : [],
    );
  },
);

it.each([
  ['safe-to-resend', ['no', 'yes', 'no'], 1, 0],
  ['safe-to-resend', ['no', 'no'], 0, 0],
  ['safe-to-resend', ['no'], 0, 0],
  ['slow-request', ['zero', 'two'], 0, 0],
  ['refund-handler', ['retry', 'unknown'], 0, 0],
  // A release had this question, but the grader's quiz doesn't.
  ['worth-retrying', ['no', 'yes', 'no'], 1, 1],
  ['worth-retrying', ['no', 'yes', 'yes'], 0, 0],
  ['worth-retrying', ['no', 'yes'], 0, 0],
  ['worth-retrying', ['x'], 0, 0],
  ['worth-retrying', [], 0, 0],
  // Another lesson had this one.
  ['survivor', ['asks'], 0, 0],
])(
  'grades a claim that %s was right with %j: %d earned, %d unverified',
  async (question, options, earned, unverified) => {
    const firstAnswers = [{ question, options, isCorrect: true, hints: 0 }];
    const [graded] = await grade({ lessons: [{ slug: 'retries', firstAnswers }] });
    expect(graded?.cells).toMatchObject({ 'first answers right': earned, unverified });
  },
);

const payTwice = await loadCoursePuzzle('neither', 'pay-twice');
const successorGrader: Grader = {
  ...grader,
  loadQuiz: async () =>
    neitherLesson.quiz.slice(0, 1).map((question) => ({ ...question, replaces: ['survivor'] })),
  loadPuzzle: async () => ({
    ...payTwice,
    puzzle: { ...payTwice.puzzle, replaces: ['fast-menu', 'rarely-slow'] },
  }),
};

it.each([
  ['fast-menu', 'fast-menu', ['parallel'], { score: 1, unverified: 1, unaided: 1 }],
  ['fast-menu', 'pay-twice', payTwice.solution.moves, { score: 1, unverified: 0, unaided: 1 }],
  ['pay-twice', 'fast-menu', ['parallel'], { score: 1, unverified: 1, unaided: 1 }],
  ['fast-menu', 'rarely-slow', ['batched'], { score: 1, unverified: 1, unaided: 1 }],
  ['fast-menu', 'fix-the-key', ['together'], { score: 0, unverified: 0, unaided: 0 }],
])('grades the assigned puzzle %s by a win of %s', async (assigned, slug, moves, expected) => {
  const puzzles = [{ slug, moves: [...moves], hints: 0, isUnaided: true }];
  const { cells } = await gradeWork(
    { ...complete, format: SUBMISSION_FORMAT, lessons: [], puzzles },
    { title: '', lessons: [], puzzles: [assigned] },
    successorGrader,
  );
  expect(cells).toMatchObject({ ...expected, 'maximum score': 1 });
});

it.each([true, false])(
  'counts a retired question (right: %s) once, as the first attempt at its successor',
  async (isCorrect) => {
    const firstAnswers = [
      { question: 'slow-request', options: ['one'], isCorrect: true, hints: 0 },
      { question: 'survivor', options: [isCorrect ? 'asks' : 'a'], isCorrect, hints: 1 },
    ];
    const { cells } = await gradeWork(
      { ...complete, format: SUBMISSION_FORMAT, lessons: [{ slug: 'raft', firstAnswers }] },
      { title: '', lessons: ['raft'], puzzles: [] },
      successorGrader,
    );
    expect(cells).toMatchObject({ score: Number(isCorrect), 'maximum score': 1, unaided: 0 });
  },
);

it('gives nothing for invented questions, and flags the file', async () => {
  const invented = Array.from({ length: 200 }, (_, i) => ({
    question: `invented-${i}`,
    options: ['a'],
    isCorrect: true,
    hints: 0,
  }));
  const [graded] = await grade({ lessons: [{ slug: 'cap', firstAnswers: invented }] });
  expect(graded?.cells).toMatchObject({
    'first answers right': 0,
    questions: 2 * neitherLesson.quiz.length,
    unaided: 0,
  });
  expect(graded?.warnings).toContainEqual(
    expect.stringContaining('200 questions that the quiz of cap never had'),
  );
});

/** Grades a claimed win of a retired puzzle, for an assignment that names only its successor. */
const gradeRetiredWin = (slug: string, moves: string[]) =>
  gradeWork(
    {
      ...complete,
      format: SUBMISSION_FORMAT,
      lessons: [],
      puzzles: [{ slug, moves, hints: 0, isUnaided: true }],
    },
    { title: '', lessons: [], puzzles: ['pay-twice'] },
    {
      ...grader,
      loadPuzzle: async () => ({ ...payTwice, puzzle: { ...payTwice.puzzle, replaces: [slug] } }),
    },
  );

it.each([
  ['pay-or-refuse', ['majority', 'alone']],
  ['fix-the-key', ['key-first', 'together']],
  ['last-seat', ['check take ticket thank', 'begin lock take ticket commit thank']],
  ['elect', ['wait', 'drop RequestVote 1 S3>S2', 'deliver RequestVote 1 S3>S1', 'deliver Vote 1 S1>S3']],
  ['keep-the-seat-locked', ['crash site', 'moment votes', 'slider 700', 'delay site hotel 40ms']],
])('counts a win of the retired %s, and shows the score without it', async (slug, moves) => {
  const { cells, summary } = await gradeRetiredWin(slug, moves);
  expect(cells).toMatchObject({ score: 1, unverified: 1, 'score without unverified': 0 });
  expect(summary).toBe('1 of 1 puzzles solved (0 without the unverified ones)');
});

it.each([
  ['pay-or-refuse', ['x']],
  ['pay-or-refuse', ['alone']],
  ['fix-the-key', ['key-first']],
  ['fix-the-key', payTwice.solution.moves],
  ['last-seat', ['check take ticket thank']],
  ['last-seat', ['draft:begin lock take ticket commit thank']],
  ['elect', ['wait']],
  ['elect', ['wait', 'wait', 'x']],
  ['elect', ['wait', 'wait', 'do x']],
  ['elect', ['wait', 'wait', 'deliver Vote 1 S1>ZZ']],
  ['elect', ['wait', 'wait', 'deliver Vote 0 S1>S2']],
  ['no-leader', []],
  ...[
    '',
    'x',
    'wait',
    'crash ZZ',
    'cut S1 S1',
    'delay S1 S2 NaNms',
    'drop Vote NaN S1>S2',
    'slider 1',
    'action',
    'moment x',
    'command null',
  ].map((move) => ['no-leader', ['crash S1', move]] as const),
  ['never-released', ['wait']],
  ['constructor', ['wait']],
] as const)('gives nothing for the retired %s with %j, and flags the file', async (slug, moves) => {
  const { cells, warnings } = await gradeRetiredWin(slug, [...moves]);
  expect(cells).toMatchObject({ score: 0, unverified: 0, unaided: 0 });
  expect(warnings).toEqual([expect.stringContaining('don’t solve it')]);
});

it('gives nothing for a puzzle that no release had, even if the assignment names it', async () => {
  const puzzles = [{ slug: 'gone', moves: ['wait'], hints: 0, isUnaided: true }];
  const { cells } = await gradeWork(
    { ...complete, format: SUBMISSION_FORMAT, lessons: [], puzzles },
    { title: '', lessons: [], puzzles: ['gone'] },
    grader,
  );
  expect(cells).toMatchObject({ score: 0, 'maximum score': 0 });
});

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
