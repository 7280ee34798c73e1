// @vitest-environment happy-dom
import { act, useState } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import type { Chart, DefendPuzzle } from '#/course/schema/puzzle';
import { PlayerProvider } from '#/web/stage/player-context';
import { type Rendered, render } from '#/web/ui/render.fixture';
import { createTimedPlayer } from '../playback/create-timed-player';
import { LimitMeters } from './LimitMeters';
import { RunChart } from './RunChart';

const { puzzle, module } = await loadCoursePuzzle<DefendPuzzle>('retries', 'break-up-the-waves');
const { scenario, chart, trials } = puzzle;

function createTry(waitSeconds: number, { atUs = scenario.stop.atUs, isPreview = false } = {}) {
  const setup = { scenario, variant: { knobs: { 'first-wait': waitSeconds } }, commands: [] };
  return { player: createTimedPlayer(setup, module, atUs), hasEnded: atUs === scenario.stop.atUs, isPreview };
}
type Try = ReturnType<typeof createTry>;

let page: Rendered;
let show: (next: Try) => void;
afterEach(() => page.unmount());

function Host({ first }: { first: Try }) {
  const [{ player, hasEnded, isPreview }, setTry] = useState(first);
  show = (next) => act(() => setTry(next));
  return (
    <PlayerProvider value={player}>
      <LimitMeters limits={trials[0]?.limits ?? []} hasEnded={hasEnded} />
      <RunChart
        chart={chart as Chart}
        untilUs={scenario.stop.atUs}
        history={hasEnded ? player.history() : undefined}
        isPreview={isPreview}
      />
    </PlayerProvider>
  );
}

const readChart = () => page.get('[data-part=run-chart] svg').getAttribute('aria-label');
const readCalls = () => page.get('[data-part=meter]').textContent;

test('shows nothing after the cursor, and judges no limit early', async () => {
  const first = createTry(1, { atUs: 3_000_000 });
  page = render(<Host first={first} />);
  await act(vi.dynamicImportSettled);
  expect(readChart()).toContain('got in: 25, rejected: 75, no service: 100');
  expect(readCalls()).toBe('Calls: 200 (limit 225)');
  act(() => first.player.seek(5_500_000));
  expect(readChart()).toContain('got in: 50');
  expect(readCalls()).toBe('Calls: 275 (limit 225), missed');
});

test('has a count beside its axis, even before there are bars', async () => {
  page = render(<Host first={createTry(1, { atUs: 0 })} />);
  await act(vi.dynamicImportSettled);
  expect(Number(page.get('[data-part=run-chart] line + text').textContent)).toBeGreaterThan(0);
});

test('has a key only for the series that have bars', async () => {
  const first = createTry(1, { atUs: 0 });
  page = render(<Host first={first} />);
  await act(vi.dynamicImportSettled);
  const getKeyClass = () => page.get('[data-part=run-chart] span[data-shade="0"]').className;
  expect(getKeyClass()).toContain('unused');
  act(() => first.player.seek(3_000_000));
  expect(getKeyClass()).not.toContain('unused');
});

test('compares with the last finished try, and not with a stop of a held slider', async () => {
  page = render(<Host first={createTry(1)} />);
  await act(vi.dynamicImportSettled);
  expect(readChart()).not.toContain('previous');
  show(createTry(8, { isPreview: true }));
  show(createTry(0));
  expect(readChart()).toContain('The previous try had 350');
  expect(page.get('[data-part=run-chart] [aria-hidden] > :last-child').textContent).toBe('previous');
  show(createTry(2));
  expect(readChart()).toContain('The previous try had 450');
});

test('shows a load measure once its interval has begun, and doesn’t judge it early', () => {
  const { player } = createTry(1, { atUs: 1_000_000 });
  const limit = { measure: 'goodput', from: 2_000_000, to: 7_000_000, atMost: 1, label: 'Served' } as const;
  page = render(
    <PlayerProvider value={player}>
      <LimitMeters limits={[limit]} hasEnded={false} />
    </PlayerProvider>,
  );
  expect(readCalls()).toBe('Served: – (limit 1/s)');
  act(() => player.seek(7_000_000));
  expect(readCalls()).toBe('Served: 10/s (limit 1/s)');
});
