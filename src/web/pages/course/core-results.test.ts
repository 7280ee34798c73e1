import { expect, it } from 'vitest';
import { emptyLessonProgress, emptyProgress, type PracticeAnswer } from '#/web/progress';
import { describeResults, listCoreResults, listLessonsToTest } from './core-results';
import { coreSkills } from './core-skills';
import { coreLessons } from './learning-paths';

const slugs = coreLessons.map(({ slug }) => slug);
const right: PracticeAnswer = { answeredAtMs: 2, mode: 'final-test', isCorrect: true };
const wrong = { ...right, answeredAtMs: 1, isCorrect: false };

/** Every lesson but CAP is finished and passed. */
function getEnding(capAnswers: PracticeAnswer[], isCapDone = true) {
  const results = listCoreResults({
    ...emptyProgress,
    lessons: Object.fromEntries(
      slugs.map((slug) => [slug, { ...emptyLessonProgress, isDone: slug !== 'cap' || isCapDone }]),
    ),
    practice: Object.fromEntries(slugs.map((slug) => [`${slug}/q`, slug === 'cap' ? capAnswers : [right]])),
  });
  return { ...describeResults(results), next: listLessonsToTest(results).map(({ slug }) => slug) };
}

it('names a skill for each core lesson', () => {
  expect(Object.keys(coreSkills)).toEqual(slugs);
});

it('calls the course finished only if no lesson was skipped', () => {
  expect(getEnding([right])).toMatchObject({ title: 'You finished the core course', action: null });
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
