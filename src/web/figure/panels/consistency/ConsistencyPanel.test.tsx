// @vitest-environment happy-dom
import { act, Profiler } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { type CheckVerdict, type ModelName, modelNames } from '#/engine/checkers';
import { buildHistory } from '#/engine/scenario/build-operation-history';
import { nullTicker, Player, type Verdicts } from '#/web/player';
import { selectMenuItem } from '../../controls/menu.fixture';
import { preloadDetails } from '../../details/LazyDetails';
import { preloadConsistency } from '../../details/sections';
import { Figure } from '../../Figure';
import type { Run } from '../../run';
import { boxesOverlap, getLabelBox } from '../../timeline/place-labels';
import { module, twoClients } from './two-clients.fixture';
import type { ModelVerdict, VerdictSource } from './use-verdicts';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

/** A checker whose state is set by the test. */
class FakeChecker implements VerdictSource {
  private listeners = new Set<() => void>();
  private state: ReturnType<VerdictSource['getState']> = { verdicts: null, isStale: false };
  getState = () => this.state;
  subscribe = (listener: () => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };
  setState(state: ReturnType<VerdictSource['getState']>): void {
    this.state = state;
    act(() => {
      for (const listener of this.listeners) listener();
    });
  }
}

/** Creates verdicts for the run's history. Models without an override are `ok`. */
function createVerdicts(run: Player, overrides: Partial<Record<ModelName, Partial<ModelVerdict>>>): Verdicts {
  const operations = run.operations();
  const { at, branch, recordingId } = run.store.getState();
  const history = buildHistory('test', operations, module);
  if (!history) throw new Error('There is no history.');
  const models = modelNames.map((model): ModelVerdict => {
    const verdict: CheckVerdict = 'ok';
    return {
      model,
      verdict,
      reason: 'Because.',
      operations: [],
      steps: 1,
      ...overrides[model],
    };
  });
  return { recordingId, branch, at, history, operations, models };
}
const staleRead = { verdict: 'violated', reason: 'Bob reads what is gone.', operations: [0, 1] } as const;

await preloadDetails();

let unmount = () => {};
afterEach(() => unmount());

function mount(at = 700_000) {
  const player = new Player({ scenario: twoClients, module, ticker: nullTicker });
  player.seek(at);
  const checker = new FakeChecker();
  const run: Run = Object.defineProperty(player, 'loadChecker', { value: async () => checker });
  let renders = 0;
  const page = (
    <Profiler id="figure" onRender={() => renders++}>
      {/* The stage renders on every frame, which would hide the panel's renders. */}
      <Figure run={run} hide={['network']} />
    </Profiler>
  );
  const container = document.createElement('div');
  const html = renderToString(page);
  container.innerHTML = html;
  document.body.append(container);
  const hydrationErrors: unknown[] = [];
  let root: ReturnType<typeof hydrateRoot> | undefined;
  act(() => {
    root = hydrateRoot(container, page, { onRecoverableError: (error) => hydrationErrors.push(error) });
  });
  unmount = () => {
    act(() => root?.unmount());
    container.remove();
    unmount = () => {};
  };
  // The panel renders only while it is selected in Details.
  const press = (name: string) =>
    act(() => [...container.querySelectorAll('button')].find((b) => b.textContent === name)?.click());
  selectMenuItem(container, 'Details');
  press('Checks');
  act(() => container.querySelector<HTMLElement>('input[value=Consistency]')?.click());
  const getModelButton = (name: ModelName) =>
    container.querySelector(`[data-model=${name}]`) as HTMLButtonElement;
  const getPart = (name: string) => container.querySelector(`[data-part=${name}]`);
  const getText = (name: string) => getPart(name)?.textContent ?? '';
  const getNotes = () =>
    [...container.querySelectorAll('[data-note]')].map((g) => g.getAttribute('data-note'));
  const getLabels = () =>
    [...container.querySelectorAll('[data-part=timeline] text')].map((t) => t.textContent);
  return {
    html,
    container,
    player,
    checker,
    hydrationErrors,
    closeDetails: () => press('Details'),
    getModelButton,
    getPart,
    getText,
    getNotes,
    getLabels,
    getRenderCount: () => renders,
  };
}

async function mountLoaded(at?: number) {
  const page = mount(at);
  await act(preloadConsistency);
  return page;
}

describe('a figure with operations', () => {
  test('hydrates without errors', async () => {
    await preloadConsistency();
    // A second figure may hydrate after the first has already loaded the panel.
    const { hydrationErrors, getModelButton } = mount();
    expect(hydrationErrors).toEqual([]);
    expect(getModelButton('linearizable').textContent).toBe('linearizable: not checked yet');
  });

  test('labels each bar with its operation and result', async () => {
    const { getLabels, closeDetails } = await mountLoaded();
    closeDetails();
    expect(getLabels()).toContain('write 1');
    expect(getLabels()).toContain('read → 0');
  });
});

describe('ConsistencyPanel', () => {
  test('shows an icon and a label for each model, strongest first', async () => {
    const { container, player, checker, getModelButton } = await mountLoaded();
    checker.setState({
      verdicts: createVerdicts(player, {
        linearizable: staleRead,
        causal: { verdict: 'unknown' },
        'monotonic-writes': { verdict: 'not-applicable' },
      }),
      isStale: false,
    });
    const buttons = [...container.querySelectorAll('[data-model]')].map((b) => b.textContent);
    expect(buttons).toEqual([
      'linearizable: violated',
      'sequential: ok',
      'causal: unknown',
      'PRAM: ok',
      'read your writes: ok',
      'monotonic reads: ok',
      'writes follow reads: ok',
    ]);
    // Models that don't apply are listed in a sentence instead.
    expect(container.textContent).toContain('plain reads and writes: monotonic writes.');
    const shapes = (['linearizable', 'sequential', 'causal'] as const).map(
      (name) => getModelButton(name).querySelector('svg')?.innerHTML,
    );
    expect(new Set(shapes).size).toBe(3);
  });

  test('keeps the previous verdict and shows its time while the next check runs', async () => {
    const { player, checker, getText, getModelButton } = await mountLoaded();
    const verdicts = createVerdicts(player, {});
    checker.setState({ verdicts, isStale: false });
    expect(getText('consistency')).toContain('2 operations');
    expect(getText('consistency')).not.toContain('as of');
    checker.setState({ verdicts, isStale: true });
    expect(getText('consistency')).toContain('2 operations, as of 410 ms; still checking');
    expect(getModelButton('linearizable').dataset.verdict).toBe('ok');
  });

  test('explains a violation and marks the blamed operations on the timeline', async () => {
    const { player, checker, getModelButton, getPart, getText, getNotes, getLabels, closeDetails } =
      await mountLoaded();
    checker.setState({ verdicts: createVerdicts(player, { linearizable: staleRead }), isStale: false });
    act(() => getModelButton('linearizable').click());
    expect(getModelButton('linearizable').getAttribute('aria-expanded')).toBe('true');
    expect(getPart('reason')?.id).toBe(getModelButton('linearizable').getAttribute('aria-controls'));
    expect(getText('reason')).toContain('Violated. Bob reads what is gone.');
    expect(getText('reason')).toContain('read → 0 by bob at 300 ms: stale by 1 write');
    act(() => getPart('reason')?.querySelector('button')?.click());
    expect(player.store.getState().selection).toEqual({
      on: 'entry',
      id: player.operations()[0]?.invokedEntry,
    });
    closeDetails();
    expect(getNotes()).toEqual(['blamed', 'stale']);
    expect(getLabels()).toContain('stale by 1 write');
  });

  test('removes the explanation and the notes when the model is clicked again', async () => {
    const { player, checker, getModelButton, getPart, getNotes, closeDetails } = await mountLoaded();
    checker.setState({ verdicts: createVerdicts(player, { linearizable: staleRead }), isStale: false });
    act(() => getModelButton('linearizable').click());
    act(() => getModelButton('linearizable').click());
    expect(getPart('reason')).toBeNull();
    closeDetails();
    expect(getNotes()).toEqual([]);
  });

  test('shows the witness order of the selected client', async () => {
    const { container, player, checker, getModelButton, getPart, getText, getNotes, closeDetails } =
      await mountLoaded();
    const witness = [
      { process: 'alice', order: [0] },
      { process: 'bob', order: [1, 0] },
    ];
    checker.setState({ verdicts: createVerdicts(player, { causal: { witness } }), isStale: false });
    act(() => getModelButton('causal').click());
    const getListedOperations = () =>
      [...container.querySelectorAll('[data-part=reason] ol li')].map((li) => li.textContent);
    expect(getListedOperations()).toEqual(['write 1 by alice at 100 ms']);
    const bobButton = [...(getPart('reason')?.querySelectorAll('fieldset button') ?? [])].find(
      (b) => b.textContent === 'for bob',
    );
    act(() => (bobButton as HTMLElement).click());
    expect(getListedOperations()).toEqual(['read → 0 by bob at 300 ms', 'write 1 by alice at 100 ms']);
    expect(getText('reason')).toContain('say the same here');
    closeDetails();
    expect(getNotes()).toEqual(['ordered', 'ordered']);
  });

  test('draws linearization points within their bars', async () => {
    const { container, player, checker, getModelButton, closeDetails } = await mountLoaded();
    const witness = [{ process: null, order: [0, 1] }];
    checker.setState({ verdicts: createVerdicts(player, { linearizable: { witness } }), isStale: false });
    act(() => getModelButton('linearizable').click());
    closeDetails();
    const entries = player.operations().map((op) => op.invokedEntry);
    const points = [...container.querySelectorAll('[data-note=ordered] path')].map((path) =>
      Number(path.getAttribute('d')?.match(/^M([\d.]+)/)?.[1]),
    );
    const bars = entries.map((entry) => {
      const bar = container.querySelector(
        `[data-part=timeline] [data-entry="${entry}"] rect`,
      ) as SVGRectElement;
      const [x, width] = ['x', 'width'].map((name) => Number(bar.getAttribute(name)));
      return [x as number, (x as number) + (width as number)] as const;
    });
    expect(points).toHaveLength(2);
    points.forEach((x, i) => {
      expect(x).toBeGreaterThan(bars[i]?.[0] ?? Number.NaN);
      expect(x).toBeLessThan(bars[i]?.[1] ?? Number.NaN);
    });
  });

  test('reports when the definitions of causal consistency disagree', async () => {
    const { player, checker, getModelButton, getText } = await mountLoaded();
    checker.setState({
      verdicts: createVerdicts(player, { 'causal-convergence': { verdict: 'violated' } }),
      isStale: false,
    });
    act(() => getModelButton('causal').click());
    expect(getText('reason')).toContain('Causal convergence: violated. The definitions');
  });

  test('hides the notes after switching to another branch', async () => {
    const { player, checker, getModelButton, getNotes, closeDetails } = await mountLoaded();
    checker.setState({ verdicts: createVerdicts(player, { linearizable: staleRead }), isStale: false });
    act(() => getModelButton('linearizable').click());
    closeDetails();
    expect(getNotes()).toHaveLength(2);
    act(() => player.seek(200_000));
    act(() => void player.dispatch({ verb: 'pause', node: 'bob' } as never));
    act(() => player.seek(700_000));
    expect(getNotes()).toEqual([]);
  });

  test('announces a changed verdict once, and only after the cursor has moved', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    try {
      const { player, checker, getText } = await mountLoaded(250_000);
      checker.setState({ verdicts: createVerdicts(player, {}), isStale: false });
      act(() => void vi.advanceTimersByTime(5_000));
      expect(getText('announcer')).toBe('');
      act(() => player.seek(700_000));
      act(() => void vi.advanceTimersByTime(200));
      expect(getText('announcer')).toContain('bob’s read');
      checker.setState({ verdicts: createVerdicts(player, { linearizable: staleRead }), isStale: false });
      act(() => void vi.advanceTimersByTime(200));
      expect(getText('announcer')).toBe('Linearizable: violated.');
      checker.setState({ verdicts: createVerdicts(player, { linearizable: staleRead }), isStale: true });
      act(() => void vi.advanceTimersByTime(200));
      expect(getText('announcer')).toBe('Linearizable: violated.');
    } finally {
      vi.useRealTimers();
    }
  });

  test('re-renders when the verdicts change, but not on every frame', async () => {
    const { player, checker, getRenderCount } = await mountLoaded(250_000);
    checker.setState({ verdicts: createVerdicts(player, {}), isStale: false });
    const before = getRenderCount();
    for (let at = 251_000; at < 299_000; at += 3_000) act(() => player.follow(at));
    expect(getRenderCount()).toBe(before);
    checker.setState({ verdicts: createVerdicts(player, {}), isStale: true });
    expect(getRenderCount()).toBeGreaterThan(before);
  });
});

test('labels on the lanes don’t overlap, even with notes', async () => {
  const { container, player, checker, getModelButton, closeDetails } = await mountLoaded();
  checker.setState({ verdicts: createVerdicts(player, { linearizable: staleRead }), isStale: false });
  act(() => getModelButton('linearizable').click());
  closeDetails();
  const boxes = [...container.querySelectorAll('[data-part=timeline] text')].map((t) =>
    getLabelBox({
      text: t.textContent ?? '',
      x: Number(t.getAttribute('x')),
      y: Number(t.getAttribute('y')),
      anchor: (t.getAttribute('text-anchor') ?? 'start') as 'start',
    }),
  );
  expect(boxes.length).toBeGreaterThan(4);
  boxes.forEach((box, i) => {
    expect(boxes.slice(i + 1).some((other) => boxesOverlap(box, other))).toBe(false);
  });
});
