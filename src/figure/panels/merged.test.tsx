// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { Player } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { scenario as schema } from '#/scenario/schema/scenario';
import { RunProvider } from '../run';
import { fetchMerged, LaterMerged } from './LaterMerged';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const still = { request: () => 0, cancel: () => {} };

async function playerOf(name: 'pizza-logs' | 'service') {
  const scenario = schema.parse(await scenarioLoaders[name]());
  return new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker: still });
}

let unmount = () => {};
afterEach(() => unmount());

async function mounted(run: Player) {
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  await act(async () => {
    await fetchMerged();
    root.render(
      <RunProvider value={run}>
        <LaterMerged />
      </RunProvider>,
    );
  });
  unmount = () => {
    act(() => root.unmount());
    container.remove();
    unmount = () => {};
  };
  return container;
}

const rows = (container: Element) =>
  [...container.querySelectorAll('tbody tr')].map((row) =>
    [...row.children].map((cell) => cell.textContent).join(' | '),
  );
const sorted = (container: Element) => container.querySelector('[aria-sort]')?.textContent;

test('the merged log grows with the run, and says which lines stand above their cause', async () => {
  const run = await playerOf('pizza-logs');
  act(() => run.seek(0));
  const container = await mounted(run);
  expect(rows(container)).toEqual([]);
  act(() => run.seek(1_100_000));
  expect(rows(container)).toEqual([
    '440 ms | 2 | Payment | pizza 1 paid, above its cause',
    '600 ms | 1 | Shop | pizza 1 ordered',
    '680 ms | 3 | Kitchen | pizza 1 in the oven',
    '1,100 ms | 2 | Shop | pizza 2 ordered',
  ]);
  expect(sorted(container)).toBe('Clock');
});

test('it is sorted anew by the other stamp', async () => {
  const run = await playerOf('pizza-logs');
  const container = await mounted(run);
  act(() => void run.set({ sort: 'number' }));
  act(() => run.seek(700_000));
  expect(rows(container).map((row) => row.split(' | ')[1])).toEqual(['1', '2', '3']);
  expect(sorted(container)).toBe('No.');
});

test('it is not asked for where nobody merges logs', async () => {
  expect((await mounted(await playerOf('service'))).innerHTML).toBe('');
});
