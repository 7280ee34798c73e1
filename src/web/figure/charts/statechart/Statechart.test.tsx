// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, describe, expect, test } from 'vitest';
import type { Statechart as StatechartDefinition } from '#/engine/contracts';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import serviceData from '#/protocols/service/scenarios/service';
import { textWidth } from '#/web/drawing/text-metrics';
import { nullTicker, Player } from '#/web/player';
import { RunProvider } from '../../run';
import { getStateChanges, Statechart } from './Statechart';
import { LABEL_FONT_SIZE, LINE_HEIGHT, layoutStatechart, type StatechartLayout } from './statechart-layout';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const module = await loadProtocol('service');
const service = schema.parse(serviceData);
const [chart] = module.statecharts as [StatechartDefinition];
const createPlayer = (seed: number, knobs = {}) =>
  new Player({
    scenario: service,
    module,
    ticker: nullTicker,
    variant: { seed, knobs: { breaker: true, rate: 45, ...knobs } },
  });

let unmount = () => {};
afterEach(() => unmount());

function mount(run: Player, Component = Statechart) {
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  act(() => root.render(<RunProvider value={run}>{<Component chart={chart} />}</RunProvider>));
  unmount = () => {
    act(() => root.unmount());
    container.remove();
    unmount = () => {};
  };
  return container;
}

const getAttributes = (root: Element, selector: string, key: string) =>
  [...root.querySelectorAll(selector)].map((e) => e.getAttribute(key));

interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}
const overlaps = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const getLabelBoxes = ({ transitions }: StatechartLayout): Box[] =>
  transitions.map(({ lines, x, y }) => {
    const width = Math.max(...lines.map((text) => textWidth(text, LABEL_FONT_SIZE)));
    return { x: x - width / 2, y: y - 12, width, height: lines.length * LINE_HEIGHT };
  });

describe('layoutStatechart', () => {
  const layout = layoutStatechart(chart.graph);

  test('includes every transition once, as an arrow or inside its state', () => {
    const drawnIds = [
      ...layout.transitions.map(({ transition }) => transition.id),
      ...layout.states.flatMap(({ selfTransitions }) =>
        selfTransitions.map(({ transition }) => transition.id),
      ),
    ];
    expect(drawnIds.sort()).toEqual(chart.graph.transitions.map(({ id }) => id).sort());
    expect(layout.transitions).toHaveLength(4);
    expect(layout.states.filter(({ isInitial }) => isInitial).map(({ id }) => id)).toEqual(['closed']);
  });

  test('fits on a phone without overlapping labels or states', () => {
    expect(layout.width).toBeLessThanOrEqual(300);
    const boxes = [...layout.states, ...getLabelBoxes(layout)];
    for (const [i, a] of boxes.entries()) {
      expect(a.x).toBeGreaterThanOrEqual(0);
      expect(a.x + a.width).toBeLessThanOrEqual(layout.width);
      for (const b of boxes.slice(i + 1)) expect(overlaps(a, b)).toBe(false);
    }
  });
});

describe('Statechart', () => {
  test('follows the run’s state at every event, through all transitions', () => {
    const taken = new Set<string>();
    const run = createPlayer(4, { rate: 30 });
    act(() => run.rewind());
    const container = mount(run);
    for (let i = 0; i < 400; i++) {
      act(() => run.step());
      const [machine] = chart.getInstances(run.view());
      expect(getAttributes(container, '[data-now=true]', 'data-state')).toEqual([machine?.state]);
      const highlighted = getAttributes(container, '[data-taken=true]', 'data-transition');
      expect(highlighted).toEqual(machine?.lastTransition ? [machine.lastTransition.id] : []);
      for (const transition of highlighted) taken.add(transition ?? '');
    }
    expect([...taken].sort()).toEqual(chart.graph.transitions.map(({ id }) => id).sort());
  });

  test('describes the state in text and seeks to a state change on click', () => {
    const run = createPlayer(24);
    act(() => run.seek(7_300_000));
    const container = mount(run);
    const current = container.querySelector('[aria-current=true]')?.textContent ?? '';
    const [machine] = chart.getInstances(run.view());
    expect(current).toContain(`${machine?.state} (now): on `);
    const buttons = [...container.querySelectorAll<HTMLButtonElement>('ol button')];
    const [latest] = getStateChanges(chart, run.trace(), nodeId('client'), 1);
    expect(buttons.length).toBeGreaterThan(1);
    expect(buttons[0]?.textContent).toContain(`${latest?.from} → ${latest?.to}`);
    act(() => buttons[1]?.click());
    const [target] = getStateChanges(chart, run.trace(), nodeId('client'), 1);
    expect(run.now()).toBe(target?.at);
    expect(getAttributes(container, '[data-now=true]', 'data-state')).toEqual([target?.to]);
  });

  test('infers evicted state changes from the metrics', async () => {
    const run = createPlayer(24);
    act(() => run.seek(7_300_000));
    await run.loadMetrics();
    const [trace, node] = [run.trace(), nodeId('client')];
    const allChanges = getStateChanges(chart, trace, node, 99);
    const retained = trace.slice(trace.findIndex(({ at }) => at >= 6_000_000));
    const changes = getStateChanges(chart, retained, node, 99, run.metrics());
    expect(changes.slice(0, 2)).toEqual(allChanges.slice(0, 2));
    const inferred = changes.filter(({ entry }) => entry === null);
    expect(inferred.length).toBeGreaterThan(0);
    for (const { at, to } of inferred) {
      expect(
        allChanges.some((change) => change.to === to && change.at <= at && change.at >= at - 200_000),
      ).toBe(true);
    }
    // Without metrics, the state before the first retained change is unknown.
    expect(getStateChanges(chart, retained, node, 99).at(-1)?.from).toBeNull();
  });

  test('renders nothing if the breaker is disabled', () => {
    expect(mount(createPlayer(24, { breaker: false })).textContent).toBe('');
  });
});
