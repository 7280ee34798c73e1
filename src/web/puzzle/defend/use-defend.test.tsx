// @vitest-environment happy-dom
import { act, useState } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import type { Defence } from '#/course/puzzles/defend';
import { getTrialResults, type SavedPlay } from '#/course/puzzles/solution';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { stopClock } from '#/web/ui/browser.fixture';
import { render } from '#/web/ui/render.fixture';
import { type DefendState, useDefend } from './use-defend';

const oneCopy = await loadCoursePuzzle<DefendPuzzle>('linearizability', 'act-as-one-copy');
const onPendingChange = vi.fn();

let state: DefendState;
let saved: SavedPlay;

function open(initial: Partial<SavedPlay> = {}, loaded = oneCopy): void {
  function Host() {
    const [play, onChange] = useState<SavedPlay>({ moves: [], hints: 0, best: null, ...initial });
    saved = play;
    state = useDefend({ loaded, saved, onChange, onPendingChange, next: null, getShareUrl: () => 'URL' });
    return null;
  }
  render(<Host />);
}

const findFailure = (id: string) => getTrialResults(oneCopy.solution, id).findIndex(({ holds }) => !holds);
const findLateFailure = () =>
  state.defences.find(({ id }) => findFailure(id) > 0) ?? expect.fail('No defence fails a later trial.');

beforeEach(stopClock);

test('plays only a defence’s first failure, and hides its mark until then', () => {
  open();
  const defence = findLateFailure();
  act(() => state.test(defence));
  expect(state.flow.context).toMatchObject({ showing: { trialIndex: findFailure(defence.id) }, queue: [] });
  expect(onPendingChange).toHaveBeenLastCalledWith(true);
  act(state.playback.skip);
  expect(onPendingChange).toHaveBeenLastCalledWith(false);
  act(() => state.test(defence));
  expect(state.flow.matches('judged'), 'a known verdict doesn’t wait').toBe(true);
});

test('a cancelled slide returns to the last try, or else to the problem', () => {
  open();
  const defence = findLateFailure();
  function cancelSlide(): void {
    act(() => state.slide(state.defences.find((other) => other !== defence) ?? defence));
    act(state.cancelSlide);
  }
  cancelSlide();
  expect([state.showing.part, saved.moves]).toEqual(['problem', []]);
  act(() => state.releaseSlider(defence));
  cancelSlide();
  expect(state.showing).toMatchObject({ defence, part: 'end' });
});

test('drops a damaged try at the next one', () => {
  open({ moves: ['nonsense'] });
  expect(state.isDamaged).toBe(true);
  act(() => state.test(findLateFailure()));
  expect([state.isDamaged, saved.moves.length]).toEqual([false, 1]);
});

test('after a win, the solution is free, and Reset keeps the win', () => {
  const { moves } = oneCopy.solution;
  open({ moves, best: moves });
  act(state.showSolution);
  act(state.reset);
  expect(saved).toEqual({ moves: [], hints: 0, best: moves });
});

test('simulates each stop of a held slider once, and plays a new run on release', async () => {
  open({}, await loadCoursePuzzle<DefendPuzzle>('cascading', 'stop-the-storm'));
  const [first, second] = state.defences as [Defence, Defence];
  function slideTo(defence: Defence) {
    act(() => state.slide({ ...defence }));
    expect(state.runs[0].hasEnded).toBe(true);
    return state.runs[0].player;
  }
  const player = slideTo(first);
  expect(slideTo(second) === player).toBe(false);
  expect(slideTo(first) === player).toBe(true);
  act(() => state.releaseSlider(first));
  expect(state.runs[0].hasEnded).toBe(false);
  expect(slideTo(first) === player).toBe(false);
});
