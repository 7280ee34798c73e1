/** Tests runs that have more events than one frame can simulate. */

import { beforeAll, describe, expect, it } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import serviceData from '#/protocols/service/scenarios/service';
import { nullTicker, Player, type Ticker } from './index';
import { ManualTicker } from './manual-ticker.fixture';
import { createMinimalModule } from './minimal-module.fixture';

const [a, b] = [nodeId('a'), nodeId('b')];

/** Sends a message every 100 µs in each direction, which makes over 40,000 entries per second. */
const module: ProtocolModule = createMinimalModule(
  {
    name: 'pulse',
    assumes: [],
    params: {},
    roles: {
      peer: {
        init(ctx) {
          ctx.after('beat', 100);
          return { received: 0 };
        },
        onTimer(ctx) {
          ctx.send(ctx.self === a ? b : a, 'beat', null);
          ctx.after('beat', 100);
        },
        onMessage(_, state: { received: number }) {
          state.received++;
        },
      },
    },
  },
  { messages: { beat: 'beat' }, operations: {}, timers: { beat: 'beat timer' } },
);
const scenario: Scenario = {
  name: 'pulse',
  title: 'A pulse',
  summary: 'Two nodes that send messages continuously.',
  protocol: 'pulse',
  seed: 1,
  nodes: [
    { id: a, role: 'peer' },
    { id: b, role: 'peer' },
  ],
  links: [{ between: [a, b], rules: { latency: { profile: 'constant', us: 1_000 } } }],
  stop: { atUs: 2_000_000 },
  playbackUsPerSecond: 1_000_000,
  knobs: [],
  actions: [],
};
const createPlayer = (
  ticker: Ticker,
  options: { traceWindow?: number; overrides?: Partial<Scenario> } = {},
) =>
  new Player({
    scenario: { ...scenario, ...options.overrides },
    module,
    ticker,
    ...(options.traceWindow ? { traceWindow: options.traceWindow } : {}),
  });

describe('a long seek', () => {
  it('simulates one slice per frame until it reaches the target', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.seek(1_500_000);
    expect(player.store.getState()).toMatchObject({ mode: 'seeking', seekTarget: 1_500_000 });
    expect(player.now()).toBeLessThan(1_500_000);
    const positions: number[] = [];
    for (let i = 0; i < 200 && player.store.getState().seekTarget !== null; i++) {
      ticker.next(16);
      positions.push(player.now());
    }
    expect(positions.length).toBeGreaterThan(3);
    expect(positions).toEqual([...positions].sort((x, y) => x - y));
    expect(player.store.getState()).toMatchObject({ mode: 'paused', seekTarget: null, at: 1_500_000 });
    expect(ticker.isPending).toBe(false);
    const reference = createPlayer(nullTicker);
    reference.recording.advance(1_500_000);
    expect(player.view().digest).toBe(reference.recording.viewAt(reference.recording.frontier()).digest);
  });

  it('stops at its current position on pause or a command', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.seek(1_900_000);
    ticker.next(16);
    ticker.next(16);
    player.pause();
    expect(player.store.getState()).toMatchObject({ mode: 'paused', seekTarget: null });
    expect(ticker.isPending).toBe(false);
    const { index, at, frontier } = player.store.getState();
    expect(player.now()).toBe(at);
    expect(index).toBe(frontier);
    player.seek(1_900_000);
    ticker.next(16);
    player.toggle();
    expect(player.store.getState()).toMatchObject({ mode: 'paused', seekTarget: null });
    player.seek(1_900_000);
    ticker.next(16);
    expect(player.dispatch({ verb: 'pause', node: b })).toBeNull();
    expect(player.store.getState()).toMatchObject({ seekTarget: null });
    expect(player.view().nodes[1]?.status).toBe('paused');
  });

  it('is suspended while off screen', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.seek(1_900_000);
    player.setVisible(false);
    expect(ticker.isPending).toBe(false);
    expect(player.store.getState().seekTarget).toBe(1_900_000);
    player.setVisible(true);
    expect(ticker.isPending).toBe(true);
  });

  it('stays in seeking mode until the playhead is released', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.seek(1_000_000, true);
    player.endSeek();
    expect(player.store.getState().mode).toBe('seeking');
    for (let i = 0; i < 100; i++) ticker.next(16);
    expect(player.store.getState().mode).toBe('paused');
    player.seek(1_900_000, true);
    for (let i = 0; i < 100; i++) ticker.next(16);
    expect(player.store.getState()).toMatchObject({ mode: 'seeking', seekTarget: null });
    player.endSeek();
    expect(player.store.getState().mode).toBe('paused');
  });
});

describe('playback of a busy run', () => {
  it('throttles store updates, paints every frame and catches up on pause', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    let [notifications, paints] = [0, 0];
    player.store.subscribe((state, before) => {
      if (state.index !== before.index) notifications++;
    });
    player.onPaint(() => paints++);
    player.play();
    for (let i = 0; i < 60; i++) ticker.next(16);
    expect(paints).toBeGreaterThanOrEqual(60);
    expect(notifications).toBeGreaterThan(5);
    expect(notifications).toBeLessThan(20);
    player.pause();
    const { index, at } = player.store.getState();
    expect(at).toBe(Math.round(player.now()));
    expect(index).toBe(player.recording.indexAt(at));
    expect(player.dispatch({ verb: 'pause', node: b })).toBeNull();
    expect(player.userCommands()).toMatchObject([{ index, at }]);
  });

  it('never moves the cursor past the simulated frontier', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker, {
      overrides: { playbackUsPerSecond: 40_000_000, stop: { atUs: 4_000_000 } },
    });
    player.play();
    ticker.next(16);
    ticker.next(50);
    const { recording } = player;
    expect(player.now()).toBeLessThanOrEqual(recording.nextAt() ?? 0);
    expect(player.now()).toBeLessThan(2_000_000);
  });
});

describe('a truncated trace', () => {
  it('matches the end of the full trace at any position', () => {
    const full = createPlayer(nullTicker, { overrides: { stop: { atUs: 300_000 } } });
    const truncated = createPlayer(nullTicker, { traceWindow: 500, overrides: { stop: { atUs: 300_000 } } });
    full.recording.advance();
    truncated.recording.advance();
    for (const at of [250_000, 299_000, 100, 40_000, 250_000, 251_000, 0]) {
      full.seek(at);
      truncated.seek(at);
      const [fullTrace, tail] = [full.trace(), truncated.trace()];
      expect(tail.length).toBeGreaterThanOrEqual(Math.min(500, fullTrace.length));
      expect(tail.length).toBeLessThanOrEqual(4_000);
      expect(tail).toEqual(fullTrace.slice(fullTrace.length - tail.length));
      expect(truncated.view()).toEqual(full.view());
    }
    expect(truncated.recording.trace.length).toBeLessThanOrEqual(1_000);
  });

  it('can go to an evicted entry', () => {
    const player = createPlayer(nullTicker, { traceWindow: 500, overrides: { stop: { atUs: 300_000 } } });
    player.recording.advance();
    player.seek(300_000);
    player.goToEntry(1_234);
    expect(player.trace().at(-1)?.event).toBe(player.store.getState().index);
    expect(player.trace().some(({ id }) => id === 1_234)).toBe(true);
    expect(player.causalCones()?.past.size).toBeGreaterThan(0);
    const before = player.store.getState();
    player.goToEntry(9_999_999);
    expect(player.store.getState()).toEqual(before);
  });

  it('can run to a pattern in the evicted part', () => {
    const player = createPlayer(nullTicker, { traceWindow: 500, overrides: { stop: { atUs: 300_000 } } });
    player.recording.advance();
    player.seek(20_000);
    const match = player.recording.advanceToMatch({ type: 'delivered', node: b, nth: 30 }, 0);
    player.goTo(match?.event ?? 0);
    expect(player.trace().filter((entry) => entry.type === 'delivered' && entry.node === b)).toHaveLength(30);
  });
});

describe('metrics', () => {
  let service: { scenario: Scenario; module: ProtocolModule };
  beforeAll(async () => {
    service = { scenario: schema.parse(serviceData) as Scenario, module: await loadProtocol('service') };
  });

  it('are null until loaded, then cover the buckets completed at the cursor', async () => {
    const player = new Player({ ...service, ticker: nullTicker, opening: { atUs: 3_000_000 } });
    expect(player.metrics()).toBeNull();
    const { computeMeasure } = await player.loadMetrics();
    expect(player.store.getState().hasMetrics).toBe(true);
    const initialMetrics = player.metrics();
    expect(initialMetrics?.buckets.at(-1)?.toUs).toBe(3_000_000);
    expect(initialMetrics && computeMeasure(initialMetrics, 'rate', 0, 3_000_000)).toBeGreaterThan(0);
    player.seek(6_000_000);
    const laterMetrics = player.metrics();
    expect(laterMetrics?.buckets.at(-1)?.toUs).toBe(6_000_000);
    player.seek(6_000_001);
    expect(player.metrics()).toBe(laterMetrics);
    player.seek(3_000_000);
    expect(player.metrics()).toEqual(initialMetrics);
  });

  it('follow a command in the past and are reloaded after a reset', async () => {
    const player = new Player({ ...service, ticker: nullTicker, opening: { atUs: 3_000_000 } });
    await player.loadMetrics();
    player.seek(6_000_000);
    const originalMetrics = player.metrics();
    player.seek(3_000_000);
    const server = player.scenario.nodes.find((node) => node.role !== 'client')?.id as typeof a;
    expect(player.dispatch({ verb: 'crash', node: server, disk: 'kept' })).toBeNull();
    player.seek(6_000_000);
    expect(player.store.getState().revision).toBe(1);
    expect(player.metrics()).not.toEqual(originalMetrics);
    player.reset();
    expect(player.metrics()).toBeNull();
    await player.loadMetrics();
    expect(player.metrics()?.buckets.at(-1)?.toUs).toBe(3_000_000);
  });

  it('are null for a protocol without a meter', async () => {
    const player = createPlayer(nullTicker);
    await player.loadMetrics();
    expect(player.metrics()).toBeNull();
  });
});
