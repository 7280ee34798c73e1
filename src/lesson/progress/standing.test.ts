import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { KEY, OLD_KEY } from './places';
import { type LessonProgress, nothing, type Progress, untouched } from './progress';
import { hasBegun, standingIn, stoppedIn } from './standing';

const played: LessonProgress = { ...untouched, touched: true };
const finished: LessonProgress = { ...played, done: true };
const of = (lessons: Progress['lessons']): Progress => ({ ...nothing, lessons });

it('says how many minutes of a lesson are left: fewer with each part that is done, and none at its end', () => {
  const ways = [untouched, played, { ...played, beats: 3 }, { ...played, told: true }, finished];
  const left = ways.map((lesson) => standingIn(lesson, 12).minutesLeft);
  expect(left[0]).toBe(12);
  expect(left.at(-1)).toBe(0);
  expect([...left].sort((a, b) => b - a)).toEqual(left);
  expect(new Set(left).size).toBe(left.length);
});

it('goes on with what was begun and not finished', () => {
  const later = (lesson: LessonProgress, at: number) => ({ ...lesson, at });
  const lessons = { neither: later(finished, 9), cap: later(played, 3), raft: later(played, 2) };
  expect(stoppedIn(of(lessons))).toBe('cap');
  expect(stoppedIn(of({ neither: finished, cap: untouched }))).toBeNull();
});

it('the script that runs before the first paint knows who has begun as well', () => {
  const boot = readFileSync(new URL('../../app/boot/boot.js', import.meta.url), 'utf8');
  const source = /const begun = \/(.+)\/;/.exec(boot)?.[1];
  if (source === undefined) throw new Error('boot.js does not say how it knows.');
  for (const name of [KEY, OLD_KEY]) expect(boot).toContain(`'${name}'`);
  const sees = (progress: Progress) => new RegExp(source).test(JSON.stringify(progress));
  const some: Progress['lessons'][] = [
    {},
    { neither: { ...untouched, at: 5 } },
    { neither: played },
    { neither: finished },
    { neither: { ...untouched, beats: 2 } },
    { neither: { ...untouched, bet: { option: 'one', confidence: 'certain' } } },
  ];
  expect(some.map((lessons) => hasBegun(of(lessons)))).toEqual([false, false, true, true, true, true]);
  for (const lessons of some) expect(sees(of(lessons)), JSON.stringify(lessons)).toBe(hasBegun(of(lessons)));
});
