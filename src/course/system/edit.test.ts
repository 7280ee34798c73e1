import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  addCall,
  addKind,
  addPart,
  canRemovePart,
  changeCall,
  changeKind,
  changePart,
  divideSystem,
  getDivisor,
  listCallees,
  moveCallUp,
  removeCall,
  removeKind,
  removePart,
} from './edit';
import { EXAMPLES, STARTER } from './examples';
import { parseSystem } from './parse-system';
import {
  createPart,
  getTotalPerSecond,
  isService,
  listCallsFrom,
  MAX_CALLS,
  MAX_KINDS,
  MAX_PARTS,
  MAX_SIMULATED_PER_SECOND,
  mayCall,
  PART_TYPES,
  RANGES,
  type System,
} from './system';

/** Lists the edits that the page offers, grouped by their type. */
function listEdits(system: System): System[][] {
  const { parts, calls, kinds } = system;
  const hasRoom = parts.length < MAX_PARTS && calls.length < MAX_CALLS;
  return [
    parts.flatMap((from) =>
      PART_TYPES.filter((type) => hasRoom && mayCall(from, createPart('', '', { type }))).map((type) =>
        addPart(system, type, from.id),
      ),
    ),
    parts.flatMap((from) => listCallees(system, from).map((to) => addCall(system, from.id, to.id))),
    kinds.length < MAX_KINDS ? [addKind(system)] : [],
    parts.filter(({ id }) => canRemovePart(system, id)).map(({ id }) => removePart(system, id)),
    calls.map(({ id }) => removeCall(system, id)),
    kinds.length > 1 ? kinds.map(({ id }) => removeKind(system, id)) : [],
    calls.map(({ id }) => moveCallUp(system, id)),
    calls.flatMap(({ id }) => kinds.map((kind) => changeCall(system, id, { skips: [kind.id] }))),
    kinds.flatMap(({ id }) =>
      parts.filter(isService).map((part) => changeKind(system, id, { entry: part.id })),
    ),
    [divideSystem(system, 7).system],
  ].filter((group) => group.length > 0);
}

it('leaves a valid system after any sequence of edits', () => {
  const choices = fc.array(fc.tuple(fc.nat(), fc.nat()), { maxLength: 40, size: 'max' });
  fc.assert(
    fc.property(fc.constantFrom(STARTER, ...Object.values(EXAMPLES)), choices, (start, steps) => {
      let system = start;
      for (const [groupIndex, editIndex] of steps) {
        const groups = listEdits(system);
        const group = groups[groupIndex % groups.length] as System[];
        system = group[editIndex % group.length] as System;
        expect(parseSystem(system)).toEqual(system);
        // A new kind may get the id of a removed one, and must not inherit its skipped calls.
        const kindIds = system.kinds.map(({ id }) => id);
        expect(kindIds).toEqual(expect.arrayContaining(system.calls.flatMap(({ skips }) => skips)));
      }
    }),
    { numRuns: 50 },
  );
});

it('offers calls up to the limit, and no further', () => {
  let system = STARTER;
  const listOffers = () =>
    system.parts.flatMap((from) => listCallees(system, from).map((to) => addCall(system, from.id, to.id)));
  for (let i = STARTER.calls.length; i < MAX_CALLS; i++) system = parseSystem(listOffers()[0]);
  expect(listOffers()).toEqual([]);
});

it('moves a call up among those of its caller only', () => {
  const listTargets = (system: System) => listCallsFrom(system, 'orders').map(({ to }) => to);
  expect(listTargets(moveCallUp(EXAMPLES.shop, 'orders-email'))).toEqual(['db', 'email', 'pay']);
  expect(moveCallUp(EXAMPLES.shop, 'orders-db')).toEqual(EXAMPLES.shop);
});

it('divides any load down to what can be simulated', () => {
  const [min, max] = RANGES.perSecond;
  // Small rates are rounded up, which matters most just below a multiple of the limit.
  const rate = fc.oneof(
    fc.double({ min, max, noNaN: true }),
    fc.constant(min),
    fc.integer({ min: 1, max: 300 }).map((factor) => factor * MAX_SIMULATED_PER_SECOND - 1),
  );
  fc.assert(
    fc.property(fc.array(rate, { minLength: 1, maxLength: MAX_KINDS }), (rates) => {
      const kinds = rates.map((perSecond, i) => ({ id: `k${i}`, name: 'Request', perSecond, entry: 'p1' }));
      const large = { ...STARTER, kinds };
      const { system } = divideSystem(large, getDivisor(large));
      expect(getTotalPerSecond(parseSystem(system))).toBeLessThanOrEqual(MAX_SIMULATED_PER_SECOND);
    }),
    { numRuns: 500 },
  );
});

it('names the parts that gain room by dividing, and keeps a bulkhead on or off', () => {
  const large = changeCall(changePart(EXAMPLES.shop, 'app', { workers: 14 }), 'app-recs', { bulkhead: 1 });
  const { system, roomier } = divideSystem(large, 3);
  expect(system.parts[0]).toMatchObject({ workers: 4, queueLimit: 66 });
  expect(system.calls.slice(0, 2).map(({ bulkhead }) => bulkhead)).toEqual([0, 1]);
  expect(roomier.map(({ id }) => id)).toEqual(['email']);
});
