import { describe, expect, it } from 'vitest';
import { formatStatus } from '#/engine/results/format-result';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { formatResult, getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getActionCommands } from '#/engine/scenario/action-commands';
import { getFaultCommands, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { second } from '#/engine/units';
import { cascade } from '.';
import fourTiers from './scenarios/cascading';
import shortSlowdown from './scenarios/short-slowdown';
import chainOfServices from './scenarios/timeouts';

const [users, web] = [nodeId('users'), nodeId('web')];

const createScenario = (fields: object) =>
  schema.parse({
    ...fields,
    faultDefaults: { atUs: 10 * second, downtimeUs: 2 * second, delayUs: second },
  }) as Scenario;

function describeRun(scenario: Scenario, variant: Variant, commands: readonly TimedCommand[] = []): string {
  const run = simulateFullRun(scenario, cascade, variant, commands);
  const result = getResult(scenario, cascade, run);
  return `${formatStatus(result)}: ${formatResult(result)}`;
}

describe('goodput', () => {
  // The database is slow from 2 s to 5 s.
  const scenario = createScenario({
    ...fourTiers,
    script: [{ ...fourTiers.script?.[0], at: 2 * second, durationUs: 3 * second }],
    stop: { atUs: 16 * second },
    runLength: 'fixed',
  });
  const neverSlow = { knobs: { slowdown: 1 } };
  const fault = (node: string, kind: NodeFault, at?: number) =>
    getFaultCommands(scenario, nodeId(node), kind, at);
  const pause: TimedCommand[] = [
    { at: second, command: { verb: 'pause', node: users } },
    { at: 4 * second, command: { verb: 'resume', node: users } },
  ];

  it.each<[string, Variant, readonly TimedCommand[], RegExp]>([
    ['a healthy run', neverSlow, [], /^ok: Everybody gets an answer\./],
    ['a lasting overload', {}, [], /^violated: stuck: The overload keeps itself going\. Every call fails\./],
    ['a retry budget', { knobs: { budget: true } }, [], /^degraded: The database is fast again\. Everybody/],
    [
      'a recovery beside the earlier failures',
      { knobs: { retries: 0 } },
      [],
      /^degraded: The database is fast again\. Everybody gets an answer\. \d+ calls failed earlier/,
    ],
    [
      'a crashed database',
      { knobs: { retries: 0 } },
      fault('database', 'crash'),
      /^degraded: Every call now fails/,
    ],
    [
      'nothing about the slowdown after a later restart',
      { knobs: { retries: 0 } },
      fault('database', 'restart'),
      /^degraded: Everybody gets an answer again\./,
    ],
    [
      'a restarted tier',
      neverSlow,
      fault('web', 'restart', 5 * second),
      /^degraded: Everybody gets an answer again\./,
    ],
    ['calls that hang', neverSlow, fault('web', 'crash', 15 * second), /^degraded: \d+ calls are waiting\./],
    [
      'calls that hang within their deadline',
      { knobs: { slowdown: 1, rate: 10, 'user-retries': 4 } },
      fault('web', 'crash'),
      /^degraded: Nobody gets an answer\./,
    ],
    ['crashed users', neverSlow, fault('users', 'crash'), /^ok: \d+ calls were answered/],
    ['restarted users', neverSlow, fault('users', 'restart'), /^ok: /],
    ['slowed users', neverSlow, [{ at: 0, command: { verb: 'slow', node: users, factor: 4 } }], /^ok: /],
    ['paused users', neverSlow, pause, /^ok: /],
  ])('reports %s', (_, variant, commands, expected) => {
    expect(describeRun(scenario, variant, commands)).toMatch(expected);
  });

  it.each<[string, number, Variant, readonly TimedCommand[], string | null]>([
    ['nothing while all is well', 1.5, {}, [], null],
    ['the retries', 14, {}, [], 'Retries keep the queue full, so answers come after the caller gave up.'],
    [
      'the queue if nothing retries',
      4.9,
      { knobs: { retries: 0 } },
      [],
      'Requests wait so long in the queue that answers come after the caller gave up.',
    ],
    ['a crash', 14, {}, fault('stock', 'crash'), 'Stock is down, and every call needs it.'],
  ])('blames %s before the end of a run', (_, seconds, variant, commands, why) => {
    const shortened = { ...scenario, stop: { atUs: seconds * second }, gracePeriodUs: 0 };
    const run = simulateFullRun(shortened, cascade, variant, commands);
    expect(getResult(shortened, cascade, run, false).why).toBe(why);
  });

  it.each([
    ['database', 'crash'],
    ['orders', 'partition'],
  ] as const)('shows that an overload outlasts a fault (%s, %s) only in the repaired run', (node, kind) => {
    const commands = fault(node, kind, 3 * second);
    expect(describeRun(scenario, {}, commands)).toMatch(/^degraded: Every call now fails.* and see\.$/);
    expect(judgeWithRepair({ ...scenario, runLength: undefined }, cascade, {}, commands)).toMatchObject({
      isRepaired: true,
      result: { harm: 'stuck' },
    });
  });

  it.each([
    [59, /^violated: stuck/, /Every call fails/],
    [60, /^degraded: .*Every call now fails/, /Everybody gets an answer/],
  ])(
    'foretells whether a storm ends, if the database handles %i requests per second',
    (rate, early, late) => {
      const shop = { arrivals: 'open', callsPerSecond: 30, workers: 24, queueCapacity: 30 };
      const variant = { params: { ...shop, databaseWorkUs: Math.round(second / rate) } };
      const stopAt = (seconds: number) =>
        createScenario({ ...shortSlowdown, stop: { atUs: seconds * second } });
      expect(describeRun(stopAt(12), variant)).toMatch(early);
      expect(describeRun(stopAt(40), variant)).toMatch(late);
    },
  );

  it('counts shed calls as failed, and keeps the rate of calls', () => {
    const commands = scenario.actions
      .flatMap((action) => getActionCommands(action))
      .map(({ afterUs, command }) => ({ at: second + afterUs, command }));
    const run = simulateFullRun(scenario, cascade, { knobs: { slowdown: 1, rate: 20 } }, commands);
    expect(run.view.params.callsPerSecond).toBe(20);
    expect(getResult(scenario, cascade, run).requests.failed).toBeGreaterThan(70);
  });

  it('counts a single call once, and tells its error from a timeout', () => {
    const oneCall: Variant = {
      knobs: { rate: 0, slowdown: 1 },
      workload: [{ at: second, node: users, op: { f: 'call' } }],
    };
    expect(describeRun(scenario, oneCall, fault('database', 'partition', 0))).toMatch(
      /^degraded: 1 call, and 27 requests to the database\. Database is cut off/,
    );
    const count = (commands: readonly TimedCommand[]) =>
      getResult(scenario, cascade, simulateFullRun(scenario, cascade, oneCall, commands)).requests;
    expect(count(fault('database', 'partition', 0))).toMatchObject({ total: 1, failed: 1 });
    expect(count(fault(web, 'crash', 0))).toMatchObject({ total: 1, unanswered: 1 });
  });
});

describe('utilization', () => {
  const scenario = createScenario({ ...chainOfServices, spec: 'utilization' });

  it.each<[Variant['knobs'], RegExp]>([
    [{ slowdown: 1 }, /^ok: Last 2 s: database [4-7]\d % busy, every user got an answer\./],
    [{}, /^degraded: \d+ calls failed\. Now: database 100 % busy, 0 % served\./],
    [{ 'propagate-deadline': true }, /^degraded: .* busy, [45]\d % served\./],
  ])('reports how busy the database is with %j', (knobs = {}, expected) => {
    expect(describeRun(scenario, { knobs })).toMatch(expected);
  });
});
