import { describe, expect, test } from 'vitest';
import { buildConfig } from '#/scenario/build-config';
import { loadProtocol } from '#/scenario/protocol';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Command, Entry, Micros } from '#/sim';
import { nodeId, Recording } from '#/sim';
import { sampleScenario } from '../sample-scenario.fixture';
import { frame } from './frame';
import { computeLayout, wayKey } from './layout';
import { recentOf, stillSeen } from './recent-messages';
import { shareAt } from './scene';
import { distance, distanceTo } from './track';

const module = await loadProtocol('rpc');
const request = { from: 'browser', to: 'payment', kind: 'charge', nth: 1 };

/** As many milliseconds of watching as the sample's pace makes of it. */
const watched = (from: Micros, to: Micros) => ((to - from) * 1_000) / sampleScenario.playbackUsPerSecond;

function scene(changes: Partial<Scenario> = {}) {
  const scenario = { ...sampleScenario, ...changes };
  const recording = new Recording(buildConfig(scenario, module), module.protocol);
  const layout = computeLayout(scenario, 640);
  const act = (at: Micros, command: unknown) => {
    recording.advance(0, at);
    return recording.applyCommand(0, recording.indexAt(0, at), at, command as Command);
  };
  const see = (at: Micros) => {
    recording.advance(0, at);
    const index = recording.indexAt(0, at);
    const { trace, entryCounts } = recording.branch(0);
    const past = trace.slice(0, entryCounts.at(index)) as readonly Entry[];
    const recent = recentOf(past, index, at, watched);
    return {
      index,
      recent,
      view: recording.viewAt(0, index),
      at,
      picture: frame(recording.viewAt(0, index), at, layout, recent.ended, module.formatMessage),
    };
  };
  return { scenario, layout, act, see };
}

const only = <T>(list: readonly T[]): T => {
  expect(list).toHaveLength(1);
  return list[0] as T;
};

describe('a message on its way', () => {
  test('moves in a straight line, evenly in simulated time', () => {
    const { see } = scene();
    const [a, b, c] = [15_000, 25_000, 35_000].map((at) => only(see(at).picture.tokens));
    if (!a || !b || !c) throw new Error('A token is missing.');
    expect(b.x - a.x).toBeCloseTo(c.x - b.x, 6);
    expect(b.x).toBeGreaterThan(a.x);
    expect(a.y).toBeCloseTo(c.y, 6);
    expect(a).toMatchObject({
      shape: 'square',
      label: 'charge 10',
      status: 'in flight',
      copy: 0,
      thread: null,
    });
  });

  test('is where it is for a given time, however one came there', () => {
    const { see } = scene();
    const first = see(40_000).picture;
    see(200_000);
    expect(see(40_000).picture).toEqual(first);
  });

  test('keeps to the middle of its link, and to its own side where one comes towards it', () => {
    const { see, act, layout } = scene();
    const line = layout.nodes[0]?.y ?? 0;
    expect(only(see(30_000).picture.tokens).y).toBe(line);
    // A copy is still on its way to the server when the receipt sets out.
    act(12_000, { verb: 'duplicate', message: request });
    act(20_000, { verb: 'delay', message: { ...request, copy: 1 }, byUs: 30_000 });
    for (let at = 61_000; at < 92_000; at += 1_000) {
      const [one, other] = see(at).picture.tokens.filter(({ status }) => status === 'in flight');
      if (!one || !other) throw new Error('There are not two messages.');
      const beside = Math.abs(one.x - other.x) >= (one.width + other.width) / 2;
      expect(beside || Math.abs(one.y - other.y) >= 24, `at ${at}`).toBe(true);
    }
  });

  test('begins beside the node that sent it and ends beside the one it goes to, never on them', () => {
    const { see, layout } = scene();
    const [from, to] = layout.nodes;
    if (!from || !to) throw new Error('There are no nodes.');
    const [first, last] = [10_000, 59_999].map((at) => only(see(at).picture.tokens));
    if (!first || !last) throw new Error('A token is missing.');
    expect(first.x - first.width / 2).toBeGreaterThanOrEqual(from.x + from.across);
    expect(last.x + last.width / 2).toBeLessThanOrEqual(to.x - to.across);
  });

  test('that has arrived stays beside its node until something else happens', () => {
    const { see } = scene();
    const { picture, recent, index, at } = see(60_000);
    expect(picture.tokens.map(({ kind, status }) => `${kind} ${status}`)).toEqual([
      'charge arrived',
      'receipt in flight',
    ]);
    expect(stillSeen(recent, index, at + 40_000, watched).ended).toHaveLength(1);
    expect(stillSeen(recent, index + 1, at, watched).ended).toHaveLength(0);
  });

  test('leaves its line where it was too fast to be seen, and only there', () => {
    const { see } = scene();
    const { recent } = see(60_000);
    expect(recent.trails).toEqual([]);
    const { scenario } = scene();
    const recording = new Recording(buildConfig(scenario, module), module.protocol);
    recording.advance(0, 60_000);
    const { trace } = recording.branch(0);
    const fast = (from: Micros, to: Micros) => watched(from, to) / 10;
    const { trails } = recentOf(trace as readonly Entry[], recording.indexAt(0, 60_000), 60_000, fast);
    expect(trails.map(({ way }) => way)).toEqual([wayKey('browser', 'payment')]);
  });

  test('that will be lost looks like one that will not, until it is lost', () => {
    const doomed = scene({
      knobs: [],
      links: [
        {
          between: [nodeId('browser'), nodeId('payment')],
          rules: { latency: { profile: 'constant', us: 50_000 }, loss: 1 },
        },
      ],
    });
    const fine = scene({ knobs: [] });
    for (const at of [10_000, 20_000, 34_000]) {
      expect(doomed.see(at).picture.tokens).toEqual(fine.see(at).picture.tokens);
    }
    expect(doomed.see(36_000).picture.tokens).not.toEqual(fine.see(36_000).picture.tokens);
    expect(only(doomed.see(36_000).picture.tokens).status).toBe('dropped');
  });

  test('shares of a span stay between its ends', () => {
    expect(shareAt({ leftAt: 10, arrivesAt: 30 }, 0)).toBe(0);
    expect(shareAt({ leftAt: 10, arrivesAt: 30 }, 20)).toBe(0.5);
    expect(shareAt({ leftAt: 10, arrivesAt: 30 }, 99)).toBe(1);
    expect(shareAt({ leftAt: 10, arrivesAt: 10 }, 10)).toBe(1);
  });
});

describe('a message that hands were laid on', () => {
  test('lies in the tray while held, tied to its place, and stays there as time passes', () => {
    const { act, see, layout } = scene();
    expect(act(34_000, { verb: 'hold', message: request }).rejection).toBeNull();
    const held = only(see(34_000).picture.tokens);
    const way = layout.ways.get(wayKey('browser', 'payment'));
    if (!way) throw new Error('There is no way from browser to payment.');
    expect(held.status).toBe('held');
    expect(distance(held, way.tray)).toBeLessThan(1);
    expect(held.thread && distanceTo(way.link.line.points, held.thread)).toBeLessThan(0.5);
    expect(only(see(90_000).picture.tokens)).toEqual(held);
  });

  test('trails as a copy, tied to the original for as long as that is in flight', () => {
    const { act, see } = scene();
    act(30_000, { verb: 'duplicate', message: request });
    const [original, copy] = see(45_000).picture.tokens;
    if (!original || !copy) throw new Error('A token is missing.');
    expect([original.copy, copy.copy]).toEqual([0, 1]);
    expect(copy.x).toBeLessThan(original.x);
    expect(copy.thread).toEqual({ x: original.x, y: original.y });
    const alone = see(65_000).picture.tokens.find((t) => t.kind === 'charge' && t.status === 'in flight');
    expect(alone?.copy).toBe(1);
    expect(alone?.thread).toBeNull();
  });

  test('queues at the door of a paused node', () => {
    const { act, see, layout } = scene();
    act(12_000, { verb: 'duplicate', message: request });
    act(15_000, { verb: 'pause', node: 'payment' });
    const [first, second] = see(150_000).picture.tokens;
    if (!first || !second) throw new Error('A token is missing.');
    expect([first.status, second.status]).toEqual(['waiting', 'waiting']);
    expect(first.x).toBeGreaterThan(second.x);
    expect(first.x).toBeLessThan((layout.nodes[1]?.x ?? 0) - layout.radius);
  });

  test('leaves a ghost where it was lost, which goes after a while', () => {
    const { act, see, scenario } = scene();
    act(30_000, { verb: 'drop', message: request });
    const ghost = only(see(30_000).picture.tokens);
    expect(ghost.status).toBe('dropped');
    const later = see(30_000 + scenario.playbackUsPerSecond);
    expect(later.recent.ended).toHaveLength(1);
    // It is the latest event still; once another has passed and time with it, the ghost is gone.
    expect(stillSeen(later.recent, later.index + 1, later.at, watched).ended).toHaveLength(0);
  });
});

test('a timer runs from whole to nothing', () => {
  const { see } = scene();
  const left = (at: Micros) => see(at).picture.timers.find((t) => t.node === 'browser')?.left;
  expect(left(10_000)).toBe(1);
  expect(left(110_000)).toBe(undefined);
  const { act, see: lost } = scene();
  act(30_000, { verb: 'drop', message: request });
  expect(lost(110_000).picture.timers[0]?.left).toBeCloseTo(0.5, 6);
});
