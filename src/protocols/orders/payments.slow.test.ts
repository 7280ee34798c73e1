import { expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import idempotencyKeysData from './scenarios/idempotency-keys';

const module = await loadProtocol('payments');
const scenario = schema.parse(idempotencyKeysData);

/** The service crashes after this many of the writes that end its first request. */
const crashAfter = (afterEffect: number): Variant['script'] => [
  { at: 0, command: { verb: 'crash', node: nodeId('till'), disk: 'kept', afterEffect, on: 'bake 1' } },
  { at: 250_000, command: { verb: 'restart', node: nodeId('till') } },
];
const getResultText = (knobs: Variant['knobs'], script: Variant['script'] = []) => {
  const run = runToEnd(scenario, module, {
    knobs: { crashes: false, ...knobs },
    ...(script ? { script } : {}),
  });
  return getResult(scenario, module, { ...run, metrics: null })?.text;
};

it('charges again after a lost receipt, unless the key is saved', () => {
  expect(getResultText({ 'saves-key': 'never', 'no-receipts': 0.3 })).toBe('Nora paid $20 for a $10 pizza.');
  expect(getResultText({ 'saves-key': 'never', 'no-receipts': 0.5 })).toBe('Nora paid $30 for a $10 pizza.');
  for (const deduplication of ['after the work', 'before the work', 'with the work'])
    expect(getResultText({ 'saves-key': deduplication, 'no-receipts': 0.3 })).toBe(
      'Nora paid $10 for a $10 pizza.',
    );
});

it('charges twice or not at all if it crashes between two writes', () => {
  expect(getResultText({ 'saves-key': 'after the work' }, crashAfter(1))).toBe(
    'Nora paid $20 for a $10 pizza.',
  );
  expect(getResultText({ 'saves-key': 'before the work' }, crashAfter(0))).toBe(
    'Nora has a receipt, but she paid nothing.',
  );
  for (const writes of [0, 1])
    expect(getResultText({ 'saves-key': 'with the work' }, crashAfter(writes))).toBe(
      'Nora paid $10 for a $10 pizza.',
    );
});

it('satisfies both properties in every schedule only if the key is saved atomically with the charge', () => {
  const findViolations = (deduplication: string) => {
    const bounds = { ...scenario.explore, params: { ...scenario.explore?.params, deduplication } };
    const result = exploreScenario({ ...scenario, explore: bounds as Scenario['explore'] }, module, {
      properties: ['charged at most once', 'a receipt means a charge'],
    });
    expect(result.complete).toBe(true);
    return Object.keys(result.violations).sort();
  };
  const [receiptImpliesCharge, atMostOnce] = ['a receipt means a charge', 'charged at most once'];
  expect(findViolations('never')).toEqual([atMostOnce]);
  expect(findViolations('after the work')).toEqual([atMostOnce]);
  expect(findViolations('before the work')).toEqual([receiptImpliesCharge]);
  expect(findViolations('with the work')).toEqual([]);
});
