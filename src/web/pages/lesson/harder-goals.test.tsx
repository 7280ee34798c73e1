// @vitest-environment happy-dom
/** Tests what a lesson's page keeps, shares and restarts of its harder goals. */

import { act, type ReactNode } from 'react';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { describeSolution } from '#/course/puzzles/describe-solution';
import { getGoalKey, toLoadedGoal } from '#/course/puzzles/harder-goal';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { HarderGoal, LivePuzzle } from '#/course/schema/puzzle';
import { SavedPuzzle } from '#/web/pages/puzzles/SavedPuzzle';
import { getProgressStore, saveUngradedPlay } from '#/web/progress/use-progress';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { clickButtons, type Rendered, readParts, render } from '#/web/ui/render.fixture';
import { LessonProvider } from './LessonContext';
import { prepareLesson } from './prepare-lesson';
import { RestartLesson } from './RestartLesson';

const lesson = await prepareLesson(neitherLesson);
const opening = lesson.puzzles[0] as LoadedPuzzle<LivePuzzle>;
const openingGoal = opening.puzzle.harderGoal as HarderGoal;
const openingFrame = <SavedPuzzle loaded={opening} isInArticle />;

let page: Rendered | undefined;

/** Leaves the page, and loads it again at `url`, or else at its present address. */
async function visit(content: ReactNode, url?: string): Promise<void> {
  page?.unmount();
  if (url) history.replaceState(null, '', url);
  page = render(
    <LessonProvider lesson={lesson} slug="neither">
      {content}
      <RestartLesson slug="neither" />
    </LessonProvider>,
  );
  await expect.poll(() => readParts('rules')).toHaveLength(1);
}

/** Returns what a menu item copies. */
async function copy(item: string): Promise<string> {
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await act(async () => clickButtons('More'));
  await act(async () => clickButtons(item));
  return writeText.mock.lastCall?.[0] ?? '';
}

const save = (key: string, moves: readonly string[]) =>
  saveUngradedPlay(key, { moves, hints: 0, best: moves });
const readRules = () => readParts('rules').at(-1);
const readVerdict = () => readParts('headline').join();

beforeEach(() => {
  stubBrowser();
  getProgressStore().reset();
  history.replaceState(null, '', '/');
  save(opening.puzzle.id, opening.solution.moves);
});

describe('the harder goal of an opening', () => {
  test('is still open after a reload', async () => {
    await visit(openingFrame);
    clickButtons('Harder goal');
    await visit(openingFrame);
    expect(readRules()).toContain(openingGoal.text);
  });

  test('is what Share names and links to', async () => {
    await visit(openingFrame);
    expect(await copy('Share')).not.toContain(openingGoal.id);
    clickButtons('Harder goal');
    const message = await copy('Share');
    expect(message).toContain(openingGoal.text);
    getProgressStore().reset();
    await visit(openingFrame, message.split(' ').at(-1));
    expect(readRules()).toContain(openingGoal.text);
  });

  test('starts again with its lesson', async () => {
    save(getGoalKey(opening.puzzle.id, openingGoal), openingGoal.solution);
    await visit(openingFrame, `?goal=${openingGoal.id}`);
    expect(readVerdict()).toMatch(/You win/);
    clickButtons('Start this lesson again', 'Start again');
    expect(readRules()).not.toContain(openingGoal.text);
    await visit(openingFrame, `?goal=${openingGoal.id}`);
    expect(readRules()).toContain(openingGoal.text);
    expect(readVerdict()).not.toMatch(/You win/);
  });
});

test('saving a harder goal’s first win keeps its verdict, and doesn’t play the run again', async () => {
  stubBrowser({ prefersReducedMotion: false });
  const key = getGoalKey(opening.puzzle.id, openingGoal);
  saveUngradedPlay(key, { moves: openingGoal.solution, hints: 0, best: null });
  await visit(openingFrame, `?goal=${openingGoal.id}`);
  // Without the saved win, Undo plays the solution as a first try.
  clickButtons('Reset');
  act(() => getProgressStore().reset());
  clickButtons('Undo');
  expect(readVerdict()).toBe('');
  clickButtons('Skip to the result');
  expect(readVerdict()).toMatch(/You win/);
});

test('an embed and a presentation have the goal that is on the screen', async () => {
  await visit(openingFrame, `?goal=${openingGoal.id}`);
  expect(await copy('Copy embed code')).toContain(`/?goal=${openingGoal.id}#${opening.puzzle.id}"`);
  // Unlike a browser, happy-dom reports the closing at once, before StrictMode has opened the dialog again.
  vi.spyOn(HTMLDialogElement.prototype, 'close').mockReturnValue();
  clickButtons('More', 'Present');
  await expect
    .poll(() => readParts('rules'))
    .toEqual(Array(2).fill(expect.stringContaining(openingGoal.text)));
  clickButtons('Next', 'Next');
  expect(readVerdict()).toContain('A solution');
  const { answer } = describeSolution(toLoadedGoal(opening, openingGoal));
  expect(readParts('step-caption').join().replaceAll('\u00a0', ' ')).toContain(answer);
});
