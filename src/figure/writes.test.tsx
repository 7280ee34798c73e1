// @vitest-environment happy-dom
/** What a frame writes to the page: counted, since that is what made frames slow, and time says more about a machine. */

import { act, Profiler, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test, vi } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { Player } from '#/player';
import type { ProtocolModule } from '#/protocols';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { busy, busyModule } from './busy.fixture';
import { Figure } from './Figure';
import { Frames } from './frames.fixture';
import { Network } from './network/Network';
import { RunProvider } from './run';
import { sample } from './sample.fixture';
import { usePainted } from './timeline/tape/use-painted';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

let unmount = () => {};
afterEach(() => {
  unmount();
  vi.restoreAllMocks();
});

interface Wanted {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly from: number;
  /** What is drawn of the run; the network alone where absent. */
  readonly picture?: ((run: Player) => ReactNode) | undefined;
}

async function playing({ scenario, module, from, picture = () => <Network /> }: Wanted) {
  const frames = new Frames();
  const run = new Player({ scenario, module, ticker: frames });
  const container = document.createElement('div');
  document.body.append(container);
  const root = createRoot(container);
  let renders = 0;
  await act(async () =>
    root.render(
      <Profiler id="picture" onRender={() => renders++}>
        <RunProvider value={run}>{picture(run)}</RunProvider>
      </Profiler>,
    ),
  );
  unmount = () => {
    act(() => root.unmount());
    container.remove();
    unmount = () => {};
  };
  act(() => run.seek(from));
  act(() => run.play());
  act(() => frames.next());
  const watch = new MutationObserver(() => {});
  watch.observe(container, { attributes: true, characterData: true, childList: true, subtree: true });
  const ask = vi.spyOn(globalThis, 'matchMedia');
  /** What each of so many frames wrote and asked of the page, and how many messages were on their way. */
  const writes = (count: number) =>
    Array.from({ length: count }, () => {
      const before = { index: run.view().index, renders, asked: ask.mock.calls.length };
      act(() => frames.next());
      return {
        writes: watch.takeRecords().length,
        renders: renders - before.renders,
        asked: ask.mock.calls.length - before.asked,
        passed: run.view().index - before.index,
        inFlight: run.view().messages.length,
      };
    });
  return { run, container, writes };
}

const rpc = await loadProtocol('rpc');

test('a frame in which nothing happens writes one place for each message and one arc for each timer', async () => {
  const { run, writes } = await playing({ scenario: sample, module: rpc, from: 12_000 });
  const quiet = writes(60).filter(({ passed }) => passed === 0);
  expect(quiet.length).toBeGreaterThan(30);
  for (const frame of quiet) expect(frame.writes).toBeLessThanOrEqual(2);
  // It does move.
  expect(quiet.reduce((sum, frame) => sum + frame.writes, 0)).toBeGreaterThan(30);
  expect(run.view().messages).toHaveLength(1);
});

test('in a busy cluster it stays with that: nothing is drawn anew because messages pass by', async () => {
  const scenario = schema.parse(await scenarioLoaders.raft?.());
  const module = await loadProtocol(scenario.protocol);
  const { container, writes } = await playing({ scenario, module, from: 700_000 });
  // An arc for each timer that runs, and a link that fades after its last message.
  const others = container.querySelectorAll('circle[class*=timer]').length + 1;
  const frames = writes(240);
  for (const { writes: written, passed, inFlight } of frames) {
    if (passed === 0) expect(written).toBeLessThanOrEqual(inFlight + others);
  }
  const events = frames.reduce((sum, { passed }) => sum + passed, 0);
  expect(events).toBeGreaterThan(8);
  // A token that comes or goes is some ten writes: its shape, its words, the link that it lights.
  const eventful = frames.filter(({ passed }) => passed > 0).reduce((sum, frame) => sum + frame.writes, 0);
  expect(eventful / events).toBeLessThan(40);
});

/** Beside the places of messages: the head of time, what it has passed, its digits, and the heads on the lanes. */
const OTHERS = 5;
/** What an event draws: a message that came, one that set out, and the words on both. */
const OF_AN_EVENT = 60;

const fortyInFlight = (picture: Wanted['picture']) =>
  playing({ scenario: busy, module: busyModule(8), from: 40_000, picture });

test('a whole figure with forty messages on their way writes their places and little else', async () => {
  const { writes } = await fortyInFlight((run) => <Figure run={run} />);
  const frames = writes(120);
  expect(Math.min(...frames.map(({ inFlight }) => inFlight))).toBe(40);
  const quiet = frames.filter(({ passed }) => passed === 0);
  expect(quiet.length).toBeGreaterThan(60);
  for (const frame of quiet) {
    expect(frame.renders).toBe(0);
    expect(frame.asked).toBe(0);
    expect(frame.writes).toBeLessThanOrEqual(frame.inFlight + OTHERS);
  }
  for (const { passed, inFlight, writes: written } of frames) {
    expect(written).toBeLessThanOrEqual(inFlight + OTHERS + passed * OF_AN_EVENT);
  }
});

/** Asks React for each frame. */
function Restless() {
  return <p>{usePainted((run) => run.now())}</p>;
}

test('a part that React draws anew with every frame would be found out', async () => {
  const { writes } = await fortyInFlight(() => <Restless />);
  expect(writes(10).every(({ renders }) => renders > 0)).toBe(true);
});

test('a picture that is written anew with every frame would be found out', async () => {
  const { container, writes } = await playing({ scenario: sample, module: rpc, from: 12_000 });
  const [line] = container.querySelectorAll('[data-tokens] path');
  const [frame] = writes(1);
  for (let i = 0; i < 12; i++) line?.setAttribute('d', `M${i} 0`);
  expect((writes(1)[0]?.writes ?? 0) - (frame?.writes ?? 0)).toBeGreaterThanOrEqual(12);
});
