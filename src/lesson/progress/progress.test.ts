import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  emptyLessonProgress,
  emptyProgress,
  findLessonToResume,
  hasStartedCourse,
  LEGACY_KEY,
  type LessonProgress,
  PROGRESS_KEY,
  type Progress,
  summarizeLesson,
} from './progress';

const played: LessonProgress = { ...emptyLessonProgress, touched: true };
const finished: LessonProgress = { ...played, done: true };
const progressWith = (lessons: Progress['lessons']): Progress => ({ ...emptyProgress, lessons });

it('counts the remaining minutes down to zero as parts are completed', () => {
  const stages = [emptyLessonProgress, played, { ...played, beats: 3 }, { ...played, told: true }, finished];
  const minutesLeft = stages.map((lesson) => summarizeLesson(lesson, 12).minutesLeft);
  expect(minutesLeft[0]).toBe(12);
  expect(minutesLeft.at(-1)).toBe(0);
  expect([...minutesLeft].sort((a, b) => b - a)).toEqual(minutesLeft);
  expect(new Set(minutesLeft).size).toBe(minutesLeft.length);
});

it('resumes the most recent unfinished lesson', () => {
  const modifiedAt = (lesson: LessonProgress, at: number) => ({ ...lesson, at });
  const lessons = {
    neither: modifiedAt(finished, 9),
    cap: modifiedAt(played, 3),
    raft: modifiedAt(played, 2),
  };
  expect(findLessonToResume(progressWith(lessons))).toBe('cap');
  expect(findLessonToResume(progressWith({ neither: finished, cap: emptyLessonProgress }))).toBeNull();
});

it('agrees with boot.js on whether the course was started', () => {
  const boot = readFileSync(new URL('../../app/boot/boot.js', import.meta.url), 'utf8');
  const source = /const hasProgress = \/(.+)\/;/.exec(boot)?.[1];
  if (source === undefined) throw new Error('The progress pattern was not found in boot.js.');
  for (const name of [PROGRESS_KEY, LEGACY_KEY]) expect(boot).toContain(`'${name}'`);
  const matchesBootPattern = (progress: Progress) => new RegExp(source).test(JSON.stringify(progress));
  const cases: Progress['lessons'][] = [
    {},
    { neither: { ...emptyLessonProgress, at: 5 } },
    { neither: played },
    { neither: finished },
    { neither: { ...emptyLessonProgress, beats: 2 } },
    { neither: { ...emptyLessonProgress, bet: { option: 'one', confidence: 'certain' } } },
  ];
  expect(cases.map((lessons) => hasStartedCourse(progressWith(lessons)))).toEqual([
    false,
    false,
    true,
    true,
    true,
    true,
  ]);
  for (const lessons of cases)
    expect(matchesBootPattern(progressWith(lessons)), JSON.stringify(lessons)).toBe(
      hasStartedCourse(progressWith(lessons)),
    );
});
