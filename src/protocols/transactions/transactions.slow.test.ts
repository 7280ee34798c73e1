import { expect, it } from 'vitest';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { transactions } from '.';
import isolation from './scenarios/isolation';
import type { TransactionSetup } from './types';

it.each<[Partial<TransactionSetup>, string | undefined]>([
  [{ level: 'repeatable read' }, undefined],
  [{ fix: 'atomic' }, undefined],
  [{ fix: 'version' }, undefined],
  [{ fix: 'lock all' }, undefined],
  [{ job: 'sign off', fix: 'lock all' }, undefined],
  [{ job: 'sign off', level: 'serializable' }, undefined],
  [{ job: 'sign off', level: 'repeatable read' }, 'a cook stays on duty'],
  [{ level: 'serializable', retry: 'always' }, 'no sale commits twice'],
])('under random faults, %j violates: %s', (knobs, property) => {
  const search = fuzzScenario(schema.parse(isolation), transactions, {
    variant: { knobs },
    schedules: 300,
    properties: ['no update is lost', 'a cook stays on duty', 'no sale commits twice'],
  });
  let next = search.next();
  while (!next.done) next = search.next();
  expect(next.value.counterexample?.property).toBe(property);
});
