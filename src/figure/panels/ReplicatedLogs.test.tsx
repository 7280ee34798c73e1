// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, describe, expect, test } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { nullTicker, Player } from '#/player';
import { loadProtocol } from '#/scenario/protocol';
import { scenario as schema } from '#/scenario/schema/scenario';
import { preloadReplicatedLogs, ReplicatedLogsSlot } from '../Diagrams';
import { RunProvider } from '../run';
import { formatLog, getLogRows, MAX_VISIBLE_ENTRIES } from './log-rows';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

async function createPlayer(name: 'raft-three' | 'raft-figure-7' | 'service') {
  const scenario = schema.parse(await scenarioLoaders[name]?.());
  return new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker: nullTicker });
}

let unmount = () => {};
afterEach(() => unmount());

async function mount(run: Player) {
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  await act(async () => {
    await preloadReplicatedLogs();
    root.render(
      <RunProvider value={run}>
        <ReplicatedLogsSlot height={248} />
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

const getCells = (container: Element, nodeId: string) => [
  ...container.querySelectorAll(`[data-node=${nodeId}] td`),
];
const getTexts = (cells: readonly Element[]) => cells.map((cell) => cell.textContent);
const getRowTexts = (container: Element, nodeId: string) => getTexts(getCells(container, nodeId));

describe('ReplicatedLogs', () => {
  test('shows the term, command and commit status of each entry', async () => {
    const run = await createPlayer('raft-three');
    act(() => run.seek(0));
    const container = await mount(run);
    expect(getRowTexts(container, 'S1')).toEqual(['empty']);
    const commitStates = new Set<string>();
    for (let i = 0; i < 160; i++) {
      act(() => run.step());
      for (const node of run.view().nodes) {
        if (!node.log) continue;
        const cells = getCells(container, node.id).slice(0, node.log.cells.length);
        const matches = cells.map((cell) =>
          /term (\d+) (.*), (committed|only stored)/.exec(cell.textContent ?? ''),
        );
        expect(matches.map((t) => [Number(t?.[1]), t?.[2], t?.[3] === 'committed'])).toEqual(
          node.log.cells.map(({ term, label, committed }) => [term, label, committed]),
        );
        for (const { committed } of node.log.cells) commitStates.add(String(committed));
      }
    }
    expect([...commitStates].sort()).toEqual(['false', 'true']);
  });

  test('shows a crashed server’s entries from disk, without commit status', async () => {
    const run = await createPlayer('raft-three');
    act(() => run.seek(900_000));
    const container = await mount(run);
    expect(getRowTexts(container, 'S1')[0]).toBe('term 1 no-op, committed');
    act(() => void run.dispatch({ verb: 'crash', node: 'S1' as never, disk: 'kept' }));
    expect(container.querySelector('[data-node=S1] th')?.textContent).toBe('S1 crashed');
    expect(getRowTexts(container, 'S1')[0]).toBe('term 1 no-op, on disk');
    expect(getRowTexts(container, 'S2')[0]).toBe('term 1 no-op, committed');
  });

  test('shows an empty log after a disk is lost', async () => {
    const run = await createPlayer('raft-three');
    act(() => run.seek(900_000));
    const container = await mount(run);
    act(() => void run.dispatch({ verb: 'crash', node: 'S1' as never, disk: 'lost' }));
    expect(getRowTexts(container, 'S1')).toEqual(['empty']);
  });

  test('renders nothing if no node has a log', async () => {
    expect((await mount(await createPlayer('service'))).innerHTML).toBe('');
  });

  test('updates the DOM only when the logs change', async () => {
    const run = await createPlayer('raft-three');
    act(() => run.seek(700_000));
    const container = await mount(run);
    let mutationCount = 0;
    const observer = new MutationObserver((records) => {
      mutationCount += records.length;
    });
    observer.observe(container, { childList: true, subtree: true, characterData: true, attributes: true });
    for (let i = 0; i < 12; i++) act(() => run.step());
    await Promise.resolve();
    expect(run.view().at).toBeLessThan(900_000);
    expect(mutationCount).toBe(0);
    act(() => void run.dispatch({ verb: 'crash', node: 'S1' as never, disk: 'kept' }));
    await Promise.resolve();
    expect(mutationCount).toBeGreaterThan(0);
    observer.disconnect();
  });
});

describe('log rows', () => {
  const createLog = (from: number, terms: number[], committed: number) => ({
    from,
    cells: terms.map((term, i) => ({ term, label: `w${from + i}`, committed: i < committed })),
  });
  const createNode = (id: string, nodeLog?: ReturnType<typeof createLog>) =>
    ({ id, role: 'server', ...(nodeLog && { log: nodeLog }) }) as never;

  test('aligns entries by index', () => {
    const { from, count, rows } = getLogRows(
      [createNode('a', createLog(1, [1, 1, 2], 2)), createNode('b', createLog(3, [2], 0))],
      ['server'],
    );
    expect([from, count]).toEqual([1, 3]);
    expect(rows[0]?.cells?.map((cell) => cell?.committed)).toEqual([true, true, false]);
    expect(rows[1]?.cells?.map((cell) => cell?.label ?? null)).toEqual([null, null, 'w3']);
  });

  test('leaves a row blank if all its entries precede the visible range', () => {
    const { rows } = getLogRows(
      [createNode('a', createLog(1, Array(40).fill(1), 40)), createNode('b', createLog(1, [1], 1))],
      ['server'],
    );
    expect(rows[1]).toMatchObject({ isEmpty: false, cells: Array(MAX_VISIBLE_ENTRIES).fill(null) });
    expect(getLogRows([createNode('a', createLog(1, [], 0))], ['server']).rows[0]?.isEmpty).toBe(true);
  });

  test('shows only the latest entries of a long log', () => {
    const { from, count } = getLogRows([createNode('a', createLog(1, Array(40).fill(1), 40))], ['server']);
    expect([from, count]).toEqual([40 - MAX_VISIBLE_ENTRIES + 1, MAX_VISIBLE_ENTRIES]);
  });

  test('formats a log for the inspector', () => {
    expect(formatLog(createLog(1, [1, 2], 1))).toBe(
      '1: w1 (term 1), 2: w2 (term 2); committed up to entry 1',
    );
    expect(formatLog(createLog(1, [], 0))).toBe('empty');
    expect(formatLog(createLog(4, [], 0))).toBe('nothing after entry 3');
    expect(formatLog(createLog(1, [1], 0))).toContain('none known');
    expect(formatLog(createLog(1, [1], 1), true)).toBe(
      '1: w1 (term 1); which of them are committed is not on its disk',
    );
  });
});
