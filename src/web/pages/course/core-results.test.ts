import { finalBreaks } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { emptyLessonProgress, emptyProgress, type PracticeAnswer, type Progress } from '#/web/progress';
import type { Credit } from '#/web/progress/credit';
import { emptyPuzzleProgress } from '#/web/progress/puzzle-progress';
import { listCaseResults } from './case-results';
import { describeResults, listBreakResults, listCoreResults, planTest } from './core-results';
import { coreSkills } from './core-skills';
import { coreLessons } from './course-outline';

const slugs = coreLessons.map(({ slug }) => slug);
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
  const results = listCoreResults(progress);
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

it('names a skill for each core lesson', () => {
  expect(Object.keys(coreSkills)).toEqual(slugs);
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
