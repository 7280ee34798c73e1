// @vitest-environment happy-dom
/** Counts the DOM writes per frame. They dominate frame time and, unlike timings, don't depend on the machine. */

import { act, Profiler, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test, vi } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { Player } from '#/player';
import { ManualTicker } from '#/player/manual-ticker.fixture';
import type { ProtocolModule } from '#/protocols';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { busyScenario, createBusyModule } from './busy-scenario.fixture';
import { useCursorSelector } from './cursor-hooks';
import { Figure } from './Figure';
import { Network } from './network/Network';
import { RunProvider } from './run';
import { sampleScenario } from './sample-scenario.fixture';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

let unmount = () => {};
afterEach(() => {
  unmount();
  vi.restoreAllMocks();
});

interface PlayOptions {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly startUs: number;
  /** Defaults to the network diagram. */
  readonly render?: ((run: Player) => ReactNode) | undefined;
}

async function startPlaying({ scenario, module, startUs, render = () => <Network /> }: PlayOptions) {
  const ticker = new ManualTicker();
  const run = new Player({ scenario, module, ticker });
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  let renders = 0;
  await act(async () =>
    root.render(
      <Profiler id="figure" onRender={() => renders++}>
        <RunProvider value={run}>{render(run)}</RunProvider>
      </Profiler>,
    ),
  );
  unmount = () => {
    act(() => root.unmount());
    container.remove();
    unmount = () => {};
  };
  act(() => run.seek(startUs));
  act(() => run.play());
  act(() => ticker.next());
  const observer = new MutationObserver(() => {});
  observer.observe(container, { attributes: true, characterData: true, childList: true, subtree: true });
  const matchMedia = vi.spyOn(globalThis, 'matchMedia');
  /** Advances `count` frames and returns the DOM writes, renders, media queries and events of each. */
  const measureFrames = (count: number) =>
    Array.from({ length: count }, () => {
      const before = { index: run.view().index, renders, mediaQueries: matchMedia.mock.calls.length };
      act(() => ticker.next());
      return {
        writes: observer.takeRecords().length,
        renders: renders - before.renders,
        mediaQueries: matchMedia.mock.calls.length - before.mediaQueries,
        eventCount: run.view().index - before.index,
        inFlight: run.view().messages.length,
      };
    });
  return { run, container, measureFrames };
}

const rpc = await loadProtocol('rpc');

test('an idle frame writes one position per message and one arc per timer', async () => {
  const { run, measureFrames } = await startPlaying({
    scenario: sampleScenario,
    module: rpc,
    startUs: 12_000,
  });
  const idleFrames = measureFrames(60).filter(({ eventCount }) => eventCount === 0);
  expect(idleFrames.length).toBeGreaterThan(30);
  for (const frame of idleFrames) expect(frame.writes).toBeLessThanOrEqual(2);
  // Guards against a vacuous pass: the message does move.
  expect(idleFrames.reduce((sum, frame) => sum + frame.writes, 0)).toBeGreaterThan(30);
  expect(run.view().messages).toHaveLength(1);
});

test('an idle frame in a busy cluster writes only message positions and timer arcs', async () => {
  const scenario = schema.parse(await scenarioLoaders.raft?.());
  const module = await loadProtocol(scenario.protocol);
  const { container, measureFrames } = await startPlaying({ scenario, module, startUs: 700_000 });
  // One arc per running timer, and one link that fades after its last message.
  const maxOtherWrites = container.querySelectorAll('circle[class*=timer]').length + 1;
  const frameStats = measureFrames(240);
  for (const { writes, eventCount, inFlight } of frameStats) {
    if (eventCount === 0) expect(writes).toBeLessThanOrEqual(inFlight + maxOtherWrites);
  }
  const events = frameStats.reduce((sum, { eventCount }) => sum + eventCount, 0);
  expect(events).toBeGreaterThan(8);
  // Adding or removing a message takes about ten writes: its shape, its label and its link's highlight.
  const eventWrites = frameStats
    .filter(({ eventCount }) => eventCount > 0)
    .reduce((sum, frame) => sum + frame.writes, 0);
  expect(eventWrites / events).toBeLessThan(40);
});

/** Writes other than message positions: the playhead, its track, the time readout and the ends of the lanes. */
const FIXED_WRITES = 5;
/** An event redraws the message that arrived, the one that was sent, and their labels. */
const WRITES_PER_EVENT = 60;

const playFortyMessages = (render: PlayOptions['render']) =>
  startPlaying({ scenario: busyScenario, module: createBusyModule(8), startUs: 40_000, render });

test('a figure with forty messages in flight writes little more than their positions', async () => {
  const { measureFrames } = await playFortyMessages((run) => <Figure run={run} />);
  const frameStats = measureFrames(120);
  expect(Math.min(...frameStats.map(({ inFlight }) => inFlight))).toBe(40);
  const idleFrames = frameStats.filter(({ eventCount }) => eventCount === 0);
  expect(idleFrames.length).toBeGreaterThan(60);
  for (const frame of idleFrames) {
    expect(frame.renders).toBe(0);
    expect(frame.mediaQueries).toBe(0);
    expect(frame.writes).toBeLessThanOrEqual(frame.inFlight + FIXED_WRITES);
  }
  for (const { eventCount, inFlight, writes } of frameStats) {
    expect(writes).toBeLessThanOrEqual(inFlight + FIXED_WRITES + eventCount * WRITES_PER_EVENT);
  }
});

function RendersEveryFrame() {
  return <p>{useCursorSelector((run) => run.now())}</p>;
}

test('the harness detects a component that re-renders on every frame', async () => {
  const { measureFrames } = await playFortyMessages(() => <RendersEveryFrame />);
  expect(measureFrames(10).every(({ renders }) => renders > 0)).toBe(true);
});

test('the harness detects extra DOM writes', async () => {
  const { container, measureFrames } = await startPlaying({
    scenario: sampleScenario,
    module: rpc,
    startUs: 12_000,
  });
  const [line] = container.querySelectorAll('[data-tokens] path');
  const [frame] = measureFrames(1);
  for (let i = 0; i < 12; i++) line?.setAttribute('d', `M${i} 0`);
  expect((measureFrames(1)[0]?.writes ?? 0) - (frame?.writes ?? 0)).toBeGreaterThanOrEqual(12);
});
