/**
 * The message ledger (sent + duplicated = delivered + inFlight + held + dropped) must balance at every
 * position, under any commands.
 */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyInterventions, type Intervention } from '../testing/interventions.fixture';
import { ring, ringConfig } from '../testing/ring-protocol.fixture';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import { isBalanced, type MessageLedger } from '../view';
import { computeLedger } from './create-view';
import { Simulation } from './simulation';

// Property tests are slow on a busy machine.
const interventions = fc.array(
  fc.record({ events: fc.nat(12), verb: fc.nat(999), detail: fc.nat(1 << 30) }),
  {
    maxLength: 25,
  },
);
const seeds = fc.integer();

const factories = {
  ring: (seed: number) => new Simulation(ringConfig(seed), ring),
  shop: (seed: number) => new Simulation(shopConfig(seed), shop),
};

function ledgerProperty(create: (seed: number) => Simulation, predicate: (ledger: MessageLedger) => boolean) {
  return fc.property(seeds, interventions, (seed, interventionList: Intervention[]) => {
    let holds = true;
    applyInterventions(create(seed), interventionList, (simulation) => {
      holds &&= predicate(computeLedger(simulation.core.state));
    });
    return holds;
  });
}

it.each(Object.entries(factories))('the ledger balances at every position of any %s run', (_, create) => {
  fc.assert(ledgerProperty(create, isBalanced), { numRuns: 300 });
});

it.each(['held', 'duplicated', 'dropped', 'inFlight'] as const)(
  'the balance test fails if %s is omitted',
  (column) => {
    const isBalancedWithoutColumn = (ledger: MessageLedger) => isBalanced({ ...ledger, [column]: 0 });
    const result = fc.check(ledgerProperty(factories.ring, isBalancedWithoutColumn), { numRuns: 300 });
    expect(result.failed).toBe(true);
  },
);

/** Derives the undelivered and held messages from the trace. */
function trackMessages(simulation: Simulation): { undelivered: Set<string>; held: Set<string> } {
  const undelivered = new Set<string>();
  const held = new Set<string>();
  for (const entry of simulation.trace) {
    if (!('from' in entry)) continue;
    const name = `${entry.kind} ${entry.nth}/${entry.copy} ${entry.from}>${entry.to}`;
    if (entry.type === 'sent' || entry.type === 'duplicated') {
      expect(undelivered, 'no two messages share a name').not.toContain(name);
      undelivered.add(name);
    } else if (entry.type === 'held') held.add(name);
    else if (entry.type === 'released') expect(held.delete(name)).toBe(true);
    else if (entry.type === 'delivered' || entry.type === 'dropped') {
      expect(undelivered.delete(name), `${name} ends once`).toBe(true);
      held.delete(name);
    }
  }
  return { undelivered, held };
}

it('the view lists exactly the messages that are undelivered in the trace', () => {
  fc.assert(
    fc.property(seeds, interventions, (seed, interventionList) => {
      const simulation = factories.ring(seed);
      applyInterventions(simulation, interventionList);
      const messages = simulation.view().messages;
      const getName = (m: (typeof messages)[number]) => `${m.kind} ${m.nth}/${m.copy} ${m.from}>${m.to}`;
      const { undelivered, held } = trackMessages(simulation);
      expect(new Set(messages.map(getName))).toEqual(undelivered);
      expect(new Set(messages.filter((m) => m.status === 'held').map(getName))).toEqual(held);
    }),
    { numRuns: 300 },
  );
});
