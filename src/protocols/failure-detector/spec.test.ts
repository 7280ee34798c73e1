import { expect, it } from 'vitest';
import { message } from '#/engine/scenario/builders';
import { nodeId } from '#/engine/sim';
import { testSpecCases } from '../spec-cases.fixture';
import { apply, runWithFaults } from '../time/run-faults.fixture';
import home from './scenarios/home';
import heartbeats from './scenarios/partial-failure';

const SILENCE = 'degraded: Server A hears nothing. Is B down?';
const answer = message('B', 'A', 'answer');

await testSpecCases(home, [
  ['reports an answer', {}, [], 'ok: B answered, so A knows it’s running.'],
  ['reports a cut link as silence', {}, [[40, 'partition', 'B']], SILENCE],
  ['reports a crash as silence', {}, [[40, 'crash', 'B']], SILENCE],
  ['reports a slow server as silence', {}, [[40, { verb: 'slow', node: 'B', factor: 100 }]], SILENCE],
  ['doesn’t blame B for A’s own crash', {}, [[40, 'crash', 'A']], 'untested: '],
  ['reports a late answer', { timeout: 50 }, [], 'degraded: B answered after A had stopped waiting.'],
  ['doesn’t call a crashed server running', {}, [[100, 'crash', 'B']], 'ok: B answered in time.'],
  [
    'ignores an answer from before the monitor’s restart',
    {},
    [
      [90, { verb: 'delay', message: answer, byUs: 100_000 }],
      [90, 'crash', 'B'],
      [90, 'wipe', 'A'],
    ],
    SILENCE,
  ],
]);

const onlyCrash = { frozen: 0, unplugged: 0 };
const noFaults = { ...onlyCrash, down: 0 };

await testSpecCases({ ...heartbeats, runLength: 'fixed' }, [
  ['counts false alarms', {}, [], 'degraded: 3 servers were declared dead. 2 of them were alive.'],
  [
    'finds only the crash with a high limit',
    { limit: 10 },
    [],
    'ok: Right: server A was declared dead after 4.9 s of silence.',
  ],
  [
    'keeps a verdict right after the server restarts',
    { ...onlyCrash, down: 4 },
    [],
    'ok: Right: server A was declared dead after 1.9 s',
  ],
  [
    'keeps a verdict wrong after the server crashes',
    noFaults,
    [
      [1000, 'partition', 'B'],
      [6000, 'crash', 'B'],
    ],
    'degraded: Server B was declared dead while it was alive.',
  ],
  [
    'keeps false alarms that the monitor’s disk lost',
    {},
    [[6500, 'wipe', 'monitor']],
    'degraded: 3 servers were declared dead. 2 of them were alive.',
  ],
  [
    'reports a crash that is not noticed',
    onlyCrash,
    [[6500, 'crash', 'C']],
    'degraded: The monitor hasn’t noticed that C crashed.',
  ],
  [
    'reports a monitor that stays down',
    noFaults,
    [[2000, 'crash', 'monitor']],
    'degraded: The monitor has stopped asking the servers.',
  ],
  [
    'reports the monitor’s downtime',
    noFaults,
    [[2000, 'restart', 'monitor']],
    'degraded: The monitor asked no server for 3.5 s.',
  ],
  [
    'doesn’t repeat a verdict after a monitor restart',
    onlyCrash,
    [
      [4000, 'crash', 'monitor'],
      [4000, { verb: 'restart', node: 'monitor' }],
    ],
    'ok: Right: server A was declared dead after 1.9 s',
  ],
]);

const slowLink = apply(0, {
  verb: 'rule',
  links: [{ from: nodeId('B'), to: nodeId('monitor') }],
  rules: { delayUs: 200_000 },
});

it.each([
  ['Server B was paused and server C was cut off, which looks like a crash.', {}, []],
  ['Server B answered too late, which looks like a crash.', noFaults, [slowLink]],
  ['The monitor missed an answer, and can’t see why.', { lost: 60, down: 0, limit: 1 }, []],
  ['No other server missed 10 answers in a row.', { limit: 10 }, []],
  ['Server A crashed and restarted, and the monitor never reported it.', { ...noFaults, down: 1 }, []],
] as const)('explains: %s', async (why, knobs, faults) => {
  expect((await runWithFaults(heartbeats, knobs, faults)).why).toBe(why);
});

it.each([
  [0, 0],
  [2, 3],
  [6, 7],
])('with a readiness limit of %i, sends a crashed server %i orders', async (readinessLimit, stuckOrders) => {
  const scenario = { ...heartbeats, params: { ...heartbeats.params, readinessLimit } };
  expect((await runWithFaults(scenario, { ...onlyCrash, limit: 10 }, [])).numbers).toMatchObject({
    stuckOrders,
  });
});
