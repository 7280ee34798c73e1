import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import type { Order } from './roles';
import { decide } from './roles';
import byzantineData from './scenarios/byzantine';

const module = await loadProtocol('generals');
const scenario = schema.parse(byzantineData);

const getResultText = (knobs: Variant['knobs'] = {}, base = scenario) =>
  getResult(base, module, { ...runToEnd(base, module, { knobs }), metrics: null })?.text;

it('summarizes in at most 60 characters throughout the run', () => {
  const stopTimes = [0, 5_000, 12_000, 18_000, 25_000, 28_000];
  for (const hasFourthServer of [false, true]) {
    const summaries = stopTimes.map((atUs) =>
      getResultText({ 'fourth-server': hasFourthServer }, { ...scenario, stop: { atUs } }),
    );
    expect(summaries.filter((text = '') => text.length > 60 || /[{}]|undefined/.test(text))).toEqual([]);
  }
});

describe('a lying commander', () => {
  it('splits two lieutenants, but not three, and not with signatures', () => {
    expect(getResultText()).toBe('B pays, and C doesn’t pay.');
    expect(getResultText({ 'fourth-server': true })).toBe('B, C and D pay. They agree, although A lied.');
    expect(getResultText({ 'fourth-server': true, 'a-lies': 'D' })).toBe(
      'B, C and D pay. They agree, although A lied.',
    );
    expect(getResultText({ signed: true })).toBe('B and C don’t pay. They agree, although A lied.');
  });
});

describe('a lying lieutenant', () => {
  const lyingLieutenantKnobs = { 'a-lies': 'nobody', 'c-lies': 'C to B' };
  it('has no effect unless ties default to not paying', () => {
    expect(getResultText(lyingLieutenantKnobs)).toBe('B pays, as A said.');
    expect(getResultText({ ...lyingLieutenantKnobs, signed: true, 'tie-break': 'don’t pay' })).toBe(
      'B pays, as A said.',
    );
    expect(getResultText({ ...lyingLieutenantKnobs, 'tie-break': 'don’t pay' })).toBe(
      'Server A said “pay”, but B doesn’t pay.',
    );
    expect(getResultText({ ...lyingLieutenantKnobs, 'fourth-server': true })).toBe('B and D pay, as A said.');
  });
  it('can split four servers together with a lying commander', () => {
    expect(getResultText({ ...lyingLieutenantKnobs, 'fourth-server': true, 'a-lies': 'D' })).toBe(
      'D pays, and B doesn’t pay.',
    );
  });
});

it('has no decision rule that works for three servers', () => {
  const booleans = [false, true];
  // A rule maps the received order and the peer's report to a decision. There are 16, one per truth table.
  const rules = Array.from({ length: 16 }, (_, bits) => (received: boolean, reported: boolean): boolean => {
    const bitIndex = (received ? 2 : 0) + (reported ? 1 : 0);
    return Math.floor(bits / 2 ** bitIndex) % 2 === 1;
  });
  const validRules = rules.flatMap((ruleOfB) =>
    rules.filter((ruleOfC) => {
      const hasAgreement = booleans.every((orderToB) =>
        booleans.every((orderToC) => ruleOfB(orderToB, orderToC) === ruleOfC(orderToC, orderToB)),
      );
      const hasValidity = booleans.every((order) =>
        booleans.every((lie) => ruleOfB(order, lie) === order && ruleOfC(order, lie) === order),
      );
      return hasAgreement && hasValidity;
    }),
  );
  expect(validRules).toEqual([]);
});

it('outvotes a single lie with three votes', () => {
  const order = (pays: boolean): Order => ({ pays, signature: 'none' });
  const params = { signed: false, tieBreak: 'follow the commander' } as const;
  for (const pays of [false, true])
    for (const lie of [false, true])
      expect(decide(order(pays), [order(pays), order(lie)], params)).toBe(pays);
});
