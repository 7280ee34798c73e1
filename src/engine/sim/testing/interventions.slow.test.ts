/** The property tests are meaningful only if interventions cover every verb, and include invalid commands. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Simulation } from '../runtime/simulation';
import { applyInterventions, INTERVENTION_VERBS } from './interventions.fixture';
import { ring, ringConfig } from './ring-protocol.fixture';
import { shop, shopConfig } from './shop-protocol.fixture';

// Property tests are slow on a busy machine.
const interventions = fc.array(
  fc.record({ events: fc.nat(12), verb: fc.nat(999), detail: fc.nat(1 << 30) }),
  {
    maxLength: 25,
  },
);

it.each([
  ['ring', (seed: number) => new Simulation(ringConfig(seed), ring)],
  ['shop', (seed: number) => new Simulation(shopConfig(seed), shop)],
] as const)('random interventions in a %s run apply every verb and include rejections', (_, create) => {
  const appliedCounts = new Map<string, number>();
  const rejectedVerbs = new Set<string>();
  fc.assert(
    fc.property(fc.integer(), interventions, (seed, interventionList) => {
      const simulation = create(seed);
      applyInterventions(simulation, interventionList);
      for (const entry of simulation.trace) {
        if (entry.type !== 'command') continue;
        const { verb } = entry.command;
        if (entry.rejection === null) appliedCounts.set(verb, (appliedCounts.get(verb) ?? 0) + 1);
        else rejectedVerbs.add(verb);
      }
    }),
    { numRuns: 400, seed: 1 },
  );
  for (const verb of INTERVENTION_VERBS) expect(appliedCounts.get(verb) ?? 0, verb).toBeGreaterThan(5);
  expect(rejectedVerbs.size).toBeGreaterThan(8);
});
