import { describe, expect, it } from 'vitest';
import pizzaLogs from '#/catalogue/logical-clocks/scenarios/pizza-logs';
import { scenarioProblems } from '#/course/catalogue/sense';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('relay');
const logs = schema.parse(pizzaLogs) as Scenario;

const end = (knobs: Variant['knobs'] = {}, more: Variant = {}) => {
  const run = finish(logs, module, { ...more, knobs });
  const merged = module.merged?.(run.view);
  return {
    log: merged?.lines.map(({ words, early }) => `${early ? '! ' : ''}${words}`),
    stamps: merged?.lines.map(({ stamps }) => stamps[1]).join(' '),
    says: resultAt(logs, module, { ...run, metrics: null })?.says,
  };
};

it('is well formed', () => {
  expect(scenarioProblems(logs, module)).toEqual([]);
});

describe('the merged log', () => {
  it('sorted by clock, shows effects above their causes if a clock is off by more than a message takes', () => {
    expect(end()).toEqual({
      log: [
        ...['! pizza 1 paid', 'pizza 1 ordered', 'pizza 1 in the oven'],
        ...['! pizza 2 paid', 'pizza 2 ordered', 'pizza 2 in the oven', 'door opened'],
      ],
      stamps: '2 1 3 3 2 4 1',
      says: 'The log says: pizza 1 paid, then pizza 1 ordered.',
    });
    expect(end({ 'payment-clock': 200 }).says).toBe('The log says: pizza 1 in the oven, then pizza 1 paid.');
    expect(end({ 'payment-clock': -40 }).says).toBe('Every line stands below its cause.');
  });

  it('sorted by Lamport number, never does, and says nothing of what no message connects', () => {
    expect(end({ sort: 'number' })).toEqual({
      log: [
        ...['pizza 1 ordered', 'door opened', 'pizza 2 ordered', 'pizza 1 paid'],
        ...['pizza 2 paid', 'pizza 1 in the oven', 'pizza 2 in the oven'],
      ],
      stamps: '1 1 2 2 3 3 4',
      says: 'Every line stands below its cause.',
    });
  });

  it('a message makes the door count on from what the kitchen knows', () => {
    const command = { verb: 'invoke', node: 'kitchen', op: { f: 'tell', value: 'door' } } as const;
    const called = end({ sort: 'number' }, { script: [{ at: 1_300_000, command }] } as never);
    expect(called.stamps).toBe('1 2 2 3 3 4 5');
  });
});

describe('a backup as of 1,000 ms, sorted by timestamp', () => {
  const taken = (timestamps: string, clock = -200) => {
    const params = { sort: 'timestamp', timestamps, backupUs: 1_000_000 };
    const shop = { ...logs, teller: 'backup' };
    const run = finish(shop, module, { knobs: { 'payment-clock': clock }, params });
    const { lines = [], cut } = module.merged?.(run.view) ?? {};
    return {
      saved: lines.slice(0, cut?.after).map(({ words, stamps }) => `${words}, ${stamps[1]}`),
      says: resultAt(shop, module, { ...run, metrics: null })?.says,
    };
  };
  it('has a payment without its order, if a slow clock stamps it', () => {
    expect(taken('clock')).toEqual({
      saved: [
        'pizza 1 paid, 440 ms',
        'pizza 1 ordered, 600 ms',
        'pizza 1 in the oven, 680 ms',
        'pizza 2 paid, 940 ms',
      ],
      says: 'In the backup, pizza 2 is paid, but not ordered.',
    });
  });
  it('has each effect with its cause, if timestamps are hybrid', () => {
    expect(taken('hybrid')).toEqual({
      saved: ['pizza 1 ordered, 600 ms', 'pizza 1 paid, 600 ms + 1', 'pizza 1 in the oven, 680 ms'],
      says: 'The backup makes sense.',
    });
  });
  it('misses what a fast clock has pulled ahead', () => {
    expect(taken('hybrid', 400).saved).toEqual(['pizza 1 ordered, 600 ms']);
  });
});

it('a copy of a message writes no second line', () => {
  const command = {
    verb: 'duplicate',
    message: { from: 'shop', to: 'payment', kind: 'job', nth: 1 },
  } as const;
  const copied = { script: [{ when: { type: 'sent', kind: 'job' }, afterUs: 1000, command }] };
  expect(end({}, copied as never).log).toEqual(end().log);
});
