import { assert, describe, expect, it } from 'vitest';
import type { Question } from '#/course/schema/quiz';
import { listReleaseLinks, readReleaseFiles } from '#/web/pages/releases/releases.fixture';
import { parseProgress } from '#/web/progress/parse-progress';
import { parseGradingLink } from '../model/assignment';
import { gradeSubmissions } from '../model/grade-submissions';
import { gradeWork } from '../model/grade-work';
import { type FirstAnswer, parseSubmission } from '../model/submission';
import { browserGrader } from './browser-grader';
import { courseItems } from './course-items';
import { createSubmission } from './create-submission';

const links = listReleaseLinks(/^assignment/);

/** 1.0.0 wrote none of these fields. */
const asInFirstRelease = (text: string) =>
  JSON.stringify(JSON.parse(text), (key, value) =>
    ['isUnaided', 'designsTried', 'earlierNames', 'createdAt'].includes(key) ? undefined : value,
  );

/**
 * Grades a release's hand-in, and a new one made from its progress file, against its assignment. 1.0.0 has no
 * sample with all its work, so that one is made from its progress.
 */
async function gradeRelease(
  folder: string,
  edit = (question: Question) => question,
  link = links.find(({ release }) => release === folder)?.hash ?? '',
) {
  const assignment = parseGradingLink(link, courseItems);
  const saved = parseProgress(readReleaseFiles('progress.json')[folder] ?? '');
  if (typeof assignment === 'string' || !saved.ok) throw new Error('The link or the progress doesn’t open.');
  const newSubmission = JSON.stringify(createSubmission(assignment, { student: 'Bob' }, saved.progress));
  const oldSubmission = readReleaseFiles('submission.json')[folder] ?? asInFirstRelease(newSubmission);
  const files = [oldSubmission, newSubmission].map((text) => ({ name: 'work.json', read: () => text }));
  const grader = {
    ...browserGrader,
    loadQuiz: async (slug: string) => (await browserGrader.loadQuiz(slug)).map(edit),
  };
  const rows: Record<string, unknown>[] = [];
  for await (const { cells, warnings } of gradeSubmissions(files, grader, assignment))
    rows.push({ ...cells, warnings: warnings.join(' ') });
  return rows;
}

it.each(links)('opens the assignment of $release', ({ hash }) => {
  expect(parseGradingLink(hash, courseItems)).toMatchObject({ isDamaged: false });
});

const fullReleases = links.map(({ release }) => release).filter((release) => release.endsWith('-everything'));

describe.each(fullReleases)('all the work of %s', (release) => {
  const link = links.find((other) => other.release === release)?.hash ?? '';

  it('stays flawless, from a hand-in and from progress', async () => {
    for (const cells of await gradeRelease(release)) {
      expect(cells.warnings).not.toMatch(/No work on|Missing from the file|don’t solve it|Made for/);
      // If this fails, a goal or key has changed. Give that item a new id, and list the old one in its `replaces`.
      const lost = Object.entries(cells).filter(([column, cell]) =>
        (column.endsWith(': solved') ? /^no/ : /^(wrong|not answered)/).test(String(cell)),
      );
      expect(lost).toEqual([]);
      expect(cells).toMatchObject({ score: cells['maximum score'], unaided: cells['maximum score'] });
      expect(cells.questions).toBeGreaterThan(0);
      expect(cells.puzzles).toBeGreaterThan(0);
    }
  });

  it('stays flawless under a link with only its lessons, and with more questions retired', async () => {
    const lessonsLink = link.replace(/&puzzles=[^&]*/, '');
    const retireSome = (question: Question): Question =>
      question.id.length % 2 === 0
        ? { ...question, id: `new-${question.id}`, replaces: [question.id] }
        : question;
    const [before] = await gradeRelease(release, undefined, lessonsLink);
    const [after] = await gradeRelease(release, retireSome, lessonsLink);
    for (const cells of [before, after]) expect(cells?.score).toBe(cells?.['maximum score']);
    expect(after?.score).toBeLessThan(Number(before?.score));
  });
});

it('gives weak hand-ins the maximum of a flawless one, and no point that they haven’t earned', async () => {
  const release = 'v4-0-0-everything';
  const link = links
    .find((other) => other.release === release)
    ?.hash.replace(/(&puzzles=).*(?=&end)/, '$1lose-one-order');
  const assignment = parseGradingLink(link ?? '', courseItems);
  const flawless = parseSubmission(readReleaseFiles('submission.json')[release] ?? '');
  assert(typeof assignment !== 'string' && typeof flawless !== 'string');
  const gradeWith = async (edit: (answer: FirstAnswer) => FirstAnswer | []) => {
    const lessons = flawless.lessons.map((lesson) => ({
      ...lesson,
      firstAnswers: lesson.firstAnswers.flatMap(edit),
    }));
    return (await gradeWork({ ...flawless, lessons }, assignment, browserGrader)).cells as Record<
      string,
      unknown
    >;
  };
  const { questions } = await gradeWith((answer) => answer);
  for (const edit of [
    (): [] => [],
    (answer: FirstAnswer) => ({ ...answer, options: ['not-on-offer'] }),
    (answer: FirstAnswer) => ({ ...answer, question: 'hung-counter' }),
  ])
    expect(await gradeWith(edit)).toMatchObject({ 'first answers right': 0, questions });
});

it('grades the work of 1.0.0, from a hand-in and from progress', async () => {
  // One question was missed, and the other is retired. One puzzle is solved, one half played, and one retired.
  const expected = {
    score: 1,
    'maximum score': 3,
    'puzzle overdraw: solved': 'yes',
    'puzzle overdraw: unaided': 'yes',
    'puzzle majority: solved': 'no',
    'puzzle majority: hints': 1,
    warnings: expect.stringContaining('replayed: question zone-requests of cap, puzzle fix-the-key.'),
  };
  expect(await gradeRelease('v1-0-0')).toMatchObject([expected, expected]);
});

it('keeps the scores of 1.1.0, from a hand-in and from progress', async () => {
  // Of three questions, one is right, and one was missed before its twin was answered. One of two puzzles is solved.
  const expected = {
    score: 2,
    unaided: 2,
    'maximum score': 5,
    'first answers right': 1,
    'puzzles solved': 1,
    'puzzle pay-twice: unaided': 'yes',
    'puzzle hotel-without-flight: solved': 'no',
    'puzzle hotel-without-flight: unaided': 'no',
  };
  expect(await gradeRelease('v1-1-0')).toMatchObject([expected, expected]);
});

it('gives no point for the retired brief of 1.2.0, from a hand-in and from progress', async () => {
  // The retired brief is won, and the other was attacked once.
  const expected = {
    score: 0,
    'maximum score': 1,
    warnings: expect.stringContaining('replayed: puzzle last-seat.'),
    'puzzle charge-once: solved': 'no',
    'puzzle charge-once: designs tried': 1,
  };
  expect(await gradeRelease('v1-2-0-briefs')).toMatchObject([expected, expected]);
});

it('keeps the scores of 2.0.0, from a hand-in and from progress', async () => {
  // One of three questions is right. A Live puzzle, a Defend with sliders and a Break are solved, of six puzzles.
  // The brief was attacked once, and its unfinished draft isn't a try.
  const expected = {
    score: 4,
    unaided: 4,
    'maximum score': 9,
    'first answers right': 1,
    'puzzle pay-in-silence: solved': 'yes',
    'puzzle serve-some-users: solved': 'yes',
    'puzzle pay-twice: solved': 'yes',
    'puzzle charge-once: solved': 'no',
    'puzzle charge-once: designs tried': 1,
  };
  expect(await gradeRelease('v2-0-0')).toMatchObject([expected, expected]);
});

it('keeps the scores of 3.0.0, from a hand-in and from progress', async () => {
  // One question is right at once. A Live puzzle is solved, and a brief with its second design.
  const expected = {
    score: 3,
    'first answers right': 1,
    'puzzle rob-the-bank: solved': 'yes',
    'puzzle build-the-fence: solved': 'yes',
    'puzzle build-the-fence: designs tried': 2,
  };
  expect(await gradeRelease('v3-0-0')).toMatchObject([expected, expected]);
});

it('replays the generated cases of 3.2.1, from a hand-in and from progress', async () => {
  // Two cases of each of seven drills are solved. If this fails, a name or a seed now gives another case.
  const expected = {
    score: 14,
    unaided: 14,
    'maximum score': 14,
    'cases right': 14,
    warnings: expect.not.stringMatching(/Not counted|No work on|Missing from the file/),
  };
  expect(await gradeRelease('v3-2-1-cases')).toMatchObject([expected, expected]);
});

const removeTwin = (question: Question): Question =>
  question.kind === 'predict' ? { ...question, twin: undefined } : question;

function rewriteTwin(question: Question): Question {
  if (question.kind !== 'predict' || !question.twin) return question;
  const options = question.twin.options.map((option) => ({ ...option, id: `new-${option.id}` }));
  return { ...question, twin: { ...question.twin, options, key: `new-${question.twin.key}` } };
}

it.each([
  ['twin is removed', removeTwin],
  ['twin is rewritten', rewriteTwin],
])('keeps the scores of right and wrong first answers if every %s', async (_, edit) => {
  const getScores = (rows: Awaited<ReturnType<typeof gradeRelease>>) =>
    rows.map((cells) => [cells.score, cells['maximum score'], cells.unaided]);
  expect(getScores(await gradeRelease('v1-1-0', edit))).toEqual(getScores(await gradeRelease('v1-1-0')));
});
