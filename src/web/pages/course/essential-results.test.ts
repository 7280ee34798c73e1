import { finalBreaks, puzzles as listedPuzzles } from 'virtual:lesson-puzzle-index';
import { assert, expect, it } from 'vitest';
import {
  emptyLessonProgress,
  emptyProgress,
  getPuzzleMark,
  type PracticeAnswer,
  type Progress,
} from '#/web/progress';
import type { Credit } from '#/web/progress/credit';
import { parseProgress } from '#/web/progress/parse-progress';
import { emptyPuzzleProgress } from '#/web/progress/puzzle-progress';
import { readReleaseFiles } from '../releases/releases.fixture';
import { listCaseResults } from './case-results';
import { essentialLessons } from './course-outline';
import { describeResults, listBreakResults, listEssentialResults, planTest } from './essential-results';
import { essentialSkills } from './essential-skills';

const slugs = essentialLessons.map(({ slug }) => slug);
const right: PracticeAnswer = { answeredAtMs: 2, mode: 'final-test', isCorrect: true };
const tick: Credit = { mark: 'unaided', aidedOn: null };
const wrong = { ...right, answeredAtMs: 1, isCorrect: false };

/** Every lesson but CAP is finished and passed, and every Break but the first is solved. Today is 2026-03-09. */
function getEnding(
  capAnswers: PracticeAnswer[],
  isCapDone = true,
  firstBreak = tick,
  caseAnswers: Progress['practice'] = {},
) {
  const progress = {
    ...emptyProgress,
    lessons: Object.fromEntries(
      slugs.map((slug) => [slug, { ...emptyLessonProgress, isDone: slug !== 'cap' || isCapDone }]),
    ),
    practice: {
      ...Object.fromEntries(slugs.map((slug) => [`${slug}/q`, slug === 'cap' ? capAnswers : [right]])),
      ...caseAnswers,
    },
  };
  const results = listEssentialResults(progress);
  const cases = listCaseResults(progress);
  const puzzles = Object.fromEntries(
    finalBreaks.map(({ id }, i) => [id, { ...emptyPuzzleProgress, credit: i === 0 ? firstBreak : tick }]),
  );
  const breaks = listBreakResults({ ...emptyProgress, puzzles }, new Date(2026, 2, 9, 12).getTime());
  return {
    ...describeResults(results, cases, breaks),
    next: planTest(results, cases, breaks).lessons.map(({ slug }) => slug),
  };
}

const parsed = parseProgress(readReleaseFiles('progress.json')['final-test-with-raft'] ?? '');
assert(parsed.ok);
const earlierPass = parsed.progress;

const describeProgress = (progress: Progress) =>
  describeResults(listEssentialResults(progress), listCaseResults(progress), listBreakResults(progress, 0));

it('names a skill for each lesson of the test, and of the earlier test', () => {
  const earlierSlugs = listEssentialResults(earlierPass).map(({ slug }) => slug);
  expect(new Set(Object.keys(essentialSkills))).toEqual(new Set([...slugs, ...earlierSlugs]));
});

it('keeps the pass and the score of a test that ended with Raft', () => {
  expect(describeProgress(earlierPass)).toEqual({
    title: 'You finished the test',
    text: 'You got 16 of 16 questions right without help. You got 2 of 2 exercises right without help. You solved 2 of 2 puzzles.',
    action: null,
  });
});

it('continues an unfinished earlier test as the current one, with the answers that still count', () => {
  const answers = Object.entries(earlierPass.practice).filter(([key]) => !key.startsWith('raft-log/'));
  expect(describeProgress({ ...earlierPass, practice: Object.fromEntries(answers) }).text).toMatch(
    /^You got 14 of 14 questions .* You have 3 questions and 1 puzzle left.$/,
  );
});

it('gives Raft’s lesson the Break that ended the earlier test, with its credit', () => {
  const puzzle = listedPuzzles.find(({ id }) => id === 'stale-leader-read');
  assert(puzzle);
  expect([puzzle.lesson, getPuzzleMark(earlierPass, puzzle)]).toEqual(['raft-log', 'unaided']);
});

it('ends with Breaks of essential lessons', () => {
  expect(finalBreaks.filter(({ lesson }) => !slugs.includes(lesson))).toEqual([]);
});

it('calls the course finished only if no lesson was skipped', () => {
  expect(getEnding([right])).toMatchObject({ title: 'You finished the essential lessons', action: null });
  expect(getEnding([right], false).title).toBe('You finished the test');
});

it('still asks about a lesson that was only reviewed', () => {
  expect(getEnding([{ ...right, mode: 'review' }])).toMatchObject({
    action: 'Continue the test',
    next: ['cap'],
  });
});

it('retests a lesson after a miss or a hint, and says that it took another try', () => {
  for (const answer of [wrong, { ...right, hints: 1 }])
    expect(getEnding([answer])).toMatchObject({ action: 'Retest 1 lesson', next: ['cap'] });
  expect(getEnding([wrong, right]).text).toContain('1 of them on a later try');
});

it('goes on to an open Break before it retests a lesson', () => {
  expect(getEnding([wrong], true, { mark: 'open', aidedOn: null })).toMatchObject({
    text: expect.stringContaining('You have 1 puzzle left.'),
    action: 'Continue the test',
    next: [],
  });
});

it('ends after a Break was given up, counts that, and retests it on a later day', () => {
  expect(getEnding([right], true, { mark: 'revisit', aidedOn: '2026-03-09' })).toMatchObject({
    title: 'You finished the essential lessons',
    text: expect.stringContaining(`You solved ${finalBreaks.length - 1} of ${finalBreaks.length}`),
    action: null,
  });
  expect(getEnding([right], true, { mark: 'revisit', aidedOn: '2026-03-08' }).action).toBe('Retest 1 puzzle');
});

it('keeps a pass that is followed by a miss in another tab', () => {
  expect(getEnding([right, { ...wrong, answeredAtMs: 3 }])).toEqual(getEnding([right]));
});

it('asks for no cases in a test that was taken before it had any, also after a retest', () => {
  for (const answers of [[right], [wrong, { ...right, testVersion: 2 }]])
    expect(getEnding(answers)).toMatchObject({ title: 'You finished the essential lessons', action: null });
});

it('otherwise asks for both cases, and retests a missed one', () => {
  const answerCases = (answers: Progress['practice']) =>
    getEnding([{ ...right, testVersion: 2 }], true, tick, answers);
  expect(answerCases({})).toMatchObject({
    text: expect.stringContaining('You have 2 exercises left.'),
    action: 'Continue the test',
  });
  const stamps = { 'drill/lamport-stamps': [right] };
  expect(answerCases({ ...stamps, 'drill/linearizable-order': [wrong] })).toMatchObject({
    text: expect.stringContaining('You got 1 of 2 exercises right'),
    action: 'Retest 1 exercise',
  });
  expect(answerCases({ ...stamps, 'drill/linearizable-order': [wrong, right] }).action).toBeNull();
});
