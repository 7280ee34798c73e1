import { expect, it } from 'vitest';
import type { Question } from '#/course/schema/quiz';
import { listReleaseLinks, readReleaseFiles } from '#/web/pages/releases/releases.fixture';
import { parseProgress } from '#/web/progress/parse-progress';
import { parseGradingLink } from '../model/assignment';
import { gradeSubmissions } from '../model/grade-submissions';
import { parseSubmission } from '../model/submission';
import { browserGrader } from './browser-grader';
import { courseItems } from './course-items';
import { createSubmission } from './create-submission';

const links = listReleaseLinks(/^assignment/);

/** Grades a release's hand-in, unless it is from 1.0, and a new one made from its progress file, against its assignment. */
async function gradeRelease(folder: string, edit = (question: Question) => question) {
  const link = links.find(({ release }) => release === folder);
  const assignment = parseGradingLink(link?.hash ?? '', courseItems);
  const saved = parseProgress(readReleaseFiles('progress.json')[folder] ?? '');
  if (typeof assignment === 'string' || !saved.ok) throw new Error('The link or the progress doesn’t open.');
  const oldSubmissions = folder.startsWith('v1-0-')
    ? []
    : [readReleaseFiles('submission.json')[folder] ?? ''];
  const newSubmission = JSON.stringify(createSubmission(assignment, { student: 'Bob' }, saved.progress));
  const files = [...oldSubmissions, newSubmission].map((text) => ({ name: 'work.json', read: () => text }));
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

it.each([
  ['v1-0-0-everything', 140, 69],
  ['v2-0-0-everything', 140, 169],
  ['v3-0-0-everything', 140, 169],
  ['v3-1-0-everything', 140, 169],
  ['v3-2-0-everything', 140, 166],
  ['v4-0-0-everything', 140, 167],
])('keeps the full score of %s, from a hand-in and from progress', async (release, questions, puzzles) => {
  // If this fails, a goal or key has changed. Give that item a new id, and list the old one in its `replaces`
  // and in `retired-work.ts`.
  const score = questions + puzzles;
  const expected = {
    score,
    unaided: score,
    'maximum score': score,
    'first answers right': questions,
    'puzzles solved': puzzles,
  };
  for (const cells of await gradeRelease(release)) {
    expect(cells.warnings).not.toMatch(/No work on|Missing from the file/);
    const lost = Object.entries(cells).filter(([column, cell]) =>
      column.endsWith(': solved') ? cell === 'no' : /^(wrong|not answered)/.test(String(cell)),
    );
    expect(lost).toEqual([]);
    for (const [column, cell] of Object.entries(cells)) {
      const id = /^puzzle (.*): solved$/.exec(column)?.[1];
      if (!id) continue;
      // A retired puzzle is verified too, if the release already had its successor.
      const current = (await browserGrader.loadPuzzle(id))?.puzzle.id;
      expect(cell, id).toBe(`puzzle ${current}: solved` in cells ? 'yes' : 'yes (unverified)');
    }
    expect(cells).toMatchObject({
      ...expected,
      'score without unverified': score - Number(cells.unverified),
    });
  }
});

it('asks for a new hand-in instead of one from 1.0.0', () => {
  expect(parseSubmission(readReleaseFiles('submission.json')['v1-0-0'] ?? '')).toMatch(
    /from Faultline 1\.0.* download it again/,
  );
});

it('keeps the credit for puzzles and guided questions in the progress of 1.0.0', async () => {
  // The first question was missed before its twin was answered, and one puzzle is half played.
  const expected = {
    'first answers right': 1,
    'puzzles solved': 2,
    'puzzle overdraw: unaided': 'yes',
    'puzzle fix-the-key: unaided': 'no',
    'puzzle fix-the-key: designs tried': 2,
    'puzzle majority: solved': 'no',
    'puzzle majority: hints': 1,
  };
  expect(await gradeRelease('v1-0-0')).toMatchObject([expected]);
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

it('keeps the scores for the briefs of 1.2.0, from a hand-in and from progress', async () => {
  // One brief is won with the second design, and the other was attacked once.
  const expected = {
    score: 1,
    unaided: 1,
    'maximum score': 2,
    'puzzle last-seat: designs tried': 2,
    'puzzle charge-once: solved': 'no',
    'puzzle charge-once: designs tried': 1,
  };
  expect(await gradeRelease('v1-2-0-briefs')).toMatchObject([expected, expected]);
});

it('keeps and verifies the scores of 2.0.0, from a hand-in and from progress', async () => {
  // One of three questions is right. A Live puzzle, a Defend with sliders and a Break are solved, of six puzzles.
  // The brief was attacked once, and its unfinished draft isn't a try.
  const expected = {
    score: 4,
    unaided: 4,
    unverified: 0,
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

it('keeps and verifies the scores of 3.0.0, from a hand-in and from progress', async () => {
  // One question is right at once. A Live puzzle is solved, and a brief with its second design.
  const expected = {
    score: 3,
    unverified: 0,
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
    unverified: 0,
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
  expect(getScores(await gradeRelease('v1-0-0', edit))).toEqual(getScores(await gradeRelease('v1-0-0')));
});
