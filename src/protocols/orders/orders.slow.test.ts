import { describe, expect, it } from 'vitest';
import { getMessageText } from '#/engine/contracts/labels';
import { evaluateCheck } from '#/engine/results/evaluate-check';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

const module = await loadProtocol('orders');
const SCENARIO_NAMES = [
  'network-is-reliable',
  'network-is-secure',
  'topology-does-not-change',
  'one-administrator',
  'network-is-homogeneous',
] as const;
const [lossScenario, attackScenario, moveScenario, renameScenario, timeoutScenario] = (await Promise.all(
  SCENARIO_NAMES.map(loadScenario),
)) as [Scenario, Scenario, Scenario, Scenario, Scenario];

const runScenario = (scenario: Scenario, variant: Variant = {}) => {
  const run = runToEnd(scenario, module, variant);
  const { metrics: _, ...rest } = run;
  return { run, ...getResult(scenario, module, { ...rest, metrics: null }) };
};
const getResultText = (scenario: Scenario, knobs: Variant['knobs'] = {}, variant: Variant = {}) =>
  runScenario(scenario, { ...variant, knobs }).text;

describe('a lossy link', () => {
  it('bakes too many with retries, too few without, and the right number with deduplication', () => {
    expect(getResultText(lossScenario)).toBe('6 orders, 8 pizzas. 2 are duplicates.');
    // 'with the work' stores the idempotency key atomically with the order.
    expect(getResultText(lossScenario, { deduplication: 'with the work' })).toBe(
      '6 orders, 6 pizzas. Every customer got one.',
    );
    expect(getResultText(lossScenario, { sends: 'once' })).toBe(
      '6 orders, 5 pizzas. 1 customer stays hungry.',
    );
  });
  it('gives the same outcomes for 100 seeds', () => {
    for (let seed = 1; seed <= 100; seed++) {
      const getOutcome = (knobs: Variant['knobs']) =>
        runScenario(lossScenario, { seed, knobs, params: { orders: 20 } }).status;
      expect(getOutcome({ deduplication: 'with the work' })).toBe('ok');
      expect(getOutcome({})).toBe('violated');
    }
  });
  it('matches the expected numbers of sends and pizzas per order', () => {
    const longScenario = {
      ...lossScenario,
      params: { ...lossScenario.params, orders: 2000 },
      stop: { atUs: 600_000_000 },
    };
    const { trace } = runToEnd(longScenario, module);
    const countPerOrder = (predicate: (entry: (typeof trace)[number]) => boolean) =>
      trace.filter(predicate).length / 2000;
    const sendsPerOrder = countPerOrder((entry) => entry.type === 'sent' && entry.kind === 'order');
    const pizzasPerOrder = countPerOrder((entry) => entry.type === 'persisted' && entry.key === 'ledger');
    expect(Math.abs(sendsPerOrder * 0.7 * 0.7 - 1)).toBeLessThan(0.05);
    expect(Math.abs(pizzasPerOrder * 0.7 - 1)).toBeLessThan(0.05);
  });
  it('lets checks refer to the spec’s numbers', () => {
    const { run } = runScenario(lossScenario);
    const check = (number: string, range: object) =>
      evaluateCheck({ number, ...range }, run, lossScenario, module).holds;
    expect([check('pizzas', { is: 8 }), check('pizzas', { atMost: 7 })]).toEqual([true, false]);
    expect(() => check('burgers', { is: 1 })).toThrow(/There are: .*pizzas/);
  });
});

describe('a man in the middle', () => {
  const protectionSets = [false, true].flatMap((encrypt) =>
    [false, true].flatMap((mac) => [false, true].map((certificate) => ({ encrypt, mac, certificate }))),
  );
  const attacks = ['read', 'flip', 'impersonate', 'copy', 'copy with another number'];
  const runAttack = (knobs: Variant['knobs']) => {
    const { run, status } = runScenario(attackScenario, { knobs });
    return { status, pizzas: run.view.nodes.find(({ id }) => id === 'kitchen')?.label };
  };
  it('turns one pizza into nine by flipping a bit of the ciphertext', () => {
    expect(runAttack({ encrypt: true, attack: 'flip' })).toEqual({ status: 'violated', pizzas: '9 pizzas' });
    expect(runAttack({ encrypt: true, attack: 'flip', mac: true })).toEqual({
      status: 'degraded',
      pizzas: '0 pizzas',
    });
  });
  it('is stopped only by all three protections together', () => {
    const isSafe = (knobs: (typeof protectionSets)[number]) =>
      attacks.every((attack) => runAttack({ ...knobs, attack }).status !== 'violated');
    expect(protectionSets.filter(isSafe)).toEqual([{ encrypt: true, mac: true, certificate: true }]);
    expect(runAttack({ encrypt: true, mac: true, attack: 'each in turn' }).status).toBe('ok');
  });
  const listFlippedLabels = (encrypt: boolean) =>
    runScenario(attackScenario, { knobs: { encrypt, attack: 'flip' } }).run.trace.flatMap((entry) =>
      entry.type === 'sent' && entry.kind === 'order'
        ? [getMessageText(module.labels, entry, { params: {}, getName: String })]
        : [],
    );
  it('labels an unencrypted order with its own bytes, so a flip adds no plural', () => {
    expect(listFlippedLabels(false)).toEqual(['1 pizza', '9 pizza']);
  });
  it('shows the flipped byte in the message label', () => {
    const [original, changed] = listFlippedLabels(true).map((label) => Number.parseInt(label ?? '', 16));
    expect((original ?? 0) ^ (changed ?? 0)).toBe(8);
  });
  it('counts the enabled protections', () => {
    const { run } = runScenario(attackScenario, { knobs: { encrypt: true, mac: true } });
    expect(evaluateCheck({ number: 'protections', is: 2 }, run, attackScenario, module).holds).toBe(true);
  });
  it('deduplicates an exact replay, but not a replay with another order number', () => {
    expect(runAttack({ encrypt: true, attack: 'copy' }).pizzas).toBe('1 pizza');
    expect(runAttack({ encrypt: true, attack: 'copy with another number' }).pizzas).toBe('2 pizzas');
  });
});

describe('a kitchen that moves', () => {
  const getMoveStats = (knobs: Variant['knobs'], variant: Variant = {}) => {
    const { numbers } = runScenario(moveScenario, { ...variant, knobs });
    return [numbers.misdirected, numbers.lastMisdirectedSeconds, numbers.lookups];
  };
  it('misdirects orders for as long as apps cache the old address', () => {
    expect([10, 5, 0].map((ttl) => getMoveStats({ 'address-ttl': ttl }))).toEqual([
      [11, 8, 9],
      [5, 4, 12],
      [3, 1, 43],
    ]);
  });
  it('misdirects no orders if the old kitchen stays open for the TTL', () => {
    expect(getMoveStats({ 'grace-period': 10 })).toEqual([0, 0, 9]);
    expect(getMoveStats({ 'grace-period': 5 })[0]).toBe(3);
    expect(getMoveStats({ 'repeat-lookup': true })[0]).toBe(4);
  });
  it('behaves the same for random start times', () => {
    const params = { initialDelayUs: 0, staggerUs: 0, spreadUs: 7_900_000 };
    for (let seed = 1; seed <= 50; seed++) {
      const [misdirectedCount, lastMisdirectedSeconds] = getMoveStats({}, { seed, params }) as [
        number,
        number,
      ];
      expect(misdirectedCount).toBeGreaterThan(0);
      expect(lastMisdirectedSeconds).toBeLessThanOrEqual(11);
      expect(getMoveStats({ 'grace-period': 12 }, { seed, params })[0]).toBe(0);
    }
  });
});

describe('renaming a field', () => {
  const countLostAddresses = (knobs: Variant['knobs']) => runScenario(renameScenario, { knobs }).numbers.lost;
  const deployTimes = (kitchen: number, apps: number) => ({
    'kitchen-deploys': kitchen,
    'phone-deploys': apps,
    'web-deploys': apps,
  });
  it('loses addresses whichever side deploys first, or if all deploy at once', () => {
    expect([countLostAddresses({}), countLostAddresses(deployTimes(7, 3))]).toEqual([8, 6]);
    for (let timeSeconds = 2; timeSeconds < 8; timeSeconds += 0.5)
      expect(countLostAddresses(deployTimes(timeSeconds, timeSeconds))).toBeGreaterThan(0);
  });
  it('shows the number of lost pizzas at the kitchen', () => {
    const { run } = runScenario(renameScenario);
    expect(run.view.nodes.find(({ id }) => id === 'kitchen')?.label).toBe('8 lost pizzas');
  });
  it('loses some addresses in every deployment order', () => {
    const times = [2, 5, 8];
    const losses = times.flatMap((kitchen) =>
      times.flatMap((phone) =>
        times.map((web) =>
          countLostAddresses({ 'kitchen-deploys': kitchen, 'phone-deploys': phone, 'web-deploys': web }),
        ),
      ),
    );
    expect(losses).toHaveLength(27);
    expect(losses).not.toContain(0);
  });
  it('loses none if the kitchen reads both names until the last old order has arrived', () => {
    expect([countLostAddresses({ 'dual-read': 4 }), countLostAddresses({ 'dual-read': 4.5 })]).toEqual([
      1, 0,
    ]);
    expect(countLostAddresses({ ...deployTimes(7, 3), 'dual-read': 8 })).toBe(6);
  });
});

describe('one timeout for links with three different latencies', () => {
  it('is either too short for the slowest link or too long for the fastest', () => {
    expect(getResultText(timeoutScenario)).toBe('3 false alarms. After the crash, the office waited 500 ms.');
    for (const ms of [10, 20, 40, 50, 60, 100, 300, 600, 700, 2000]) {
      const { run } = runScenario(timeoutScenario, { knobs: { timeout: ms } });
      const goals = [{ number: 'alarms', is: 0 } as const, { number: 'detectionMs', atMost: 50 } as const];
      expect(goals.every((goal) => evaluateCheck(goal, run, timeoutScenario, module).holds)).toBe(false);
    }
  });
  it('avoids false alarms and detects the crash quickly if adaptive', () => {
    expect(getResultText(timeoutScenario, { 'timeout-mode': 'adaptive' })).toMatch(
      /^No false alarm. After the crash, the office waited 2\d ms.$/,
    );
  });
  it('shows the number of timed-out orders at each app', () => {
    const { view } = runToEnd({ ...timeoutScenario, stop: { atUs: 2_190_000 } }, module, {});
    const labels = view.nodes.map(({ role, state, durable }) =>
      state === null ? null : module.protocol.roles[role]?.describe?.(state, durable).label,
    );
    expect(labels).toEqual(['3 orders', '3 orders', '3 given up', '9 pizzas']);
  });
  it('satisfies both properties if adaptive, and at most one if fixed', () => {
    const checkProperties = (knobs: Variant['knobs']) => {
      const { properties } = runScenario(timeoutScenario, { knobs });
      return properties
        .filter(({ property }) => ['no false alarm', 'a crash is noticed within 50 ms'].includes(property))
        .map(({ verdict }) => verdict === 'ok');
    };
    expect([
      checkProperties({ timeout: 40 }),
      checkProperties({ timeout: 700 }),
      checkProperties({ timeout: 500 }),
    ]).toEqual([
      [false, true],
      [true, false],
      [false, false],
    ]);
    expect(checkProperties({ 'timeout-mode': 'adaptive' })).toEqual([true, true]);
  });
});
