// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { nullTicker, Player } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { scenario as schema } from '#/scenario/schema/scenario';
import { MergedLogSlot, preloadMergedLog } from '../Diagrams';
import { RunProvider } from '../run';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

async function createPlayer(name: 'pizza-logs' | 'service') {
  const scenario = schema.parse(await scenarioLoaders[name]());
  return new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker: nullTicker });
}

let unmount = () => {};
afterEach(() => unmount());

async function mount(run: Player) {
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  await act(async () => {
    await preloadMergedLog();
    root.render(
      <RunProvider value={run}>
        <MergedLogSlot />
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

const getRowTexts = (container: Element) =>
  [...container.querySelectorAll('tbody tr')].map((row) =>
    [...row.children].map((cell) => cell.textContent).join(' | '),
  );
const getSortColumn = (container: Element) => container.querySelector('[aria-sort]')?.textContent;

test('adds lines as the run advances and marks those that sort before their cause', async () => {
  const run = await createPlayer('pizza-logs');
  act(() => run.seek(0));
  const container = await mount(run);
  expect(getRowTexts(container)).toEqual([]);
  act(() => run.seek(1_100_000));
  expect(getRowTexts(container)).toEqual([
    '440 ms | 2 | Payment | pizza 1 paid, above its cause',
    '600 ms | 1 | Shop | pizza 1 ordered',
    '680 ms | 3 | Kitchen | pizza 1 in the oven',
    '1,100 ms | 2 | Shop | pizza 2 ordered',
  ]);
  expect(getSortColumn(container)).toBe('Clock');
});

test('re-sorts when the sort knob changes', async () => {
  const run = await createPlayer('pizza-logs');
  const container = await mount(run);
  act(() => void run.setKnobs({ sort: 'number' }));
  act(() => run.seek(700_000));
  expect(getRowTexts(container).map((row) => row.split(' | ')[1])).toEqual(['1', '2', '3']);
  expect(getSortColumn(container)).toBe('No.');
});

test('renders nothing if the protocol has no merged log', async () => {
  expect((await mount(await createPlayer('service'))).innerHTML).toBe('');
});
