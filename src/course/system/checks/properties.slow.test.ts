/** What must hold for any system. */

import { expect, it } from 'vitest';
import { testSeed } from '#/engine/sim/testing/sample.fixture';
import { compareTables } from '../compare';
import { changeCall } from '../edit';
import { measureRun } from '../run/measure';
import { type FaultRun, runFault } from '../run/run-fault';
import { getPart, listCallsFrom, type Part, type System } from '../system';
import { computeHealthy, computeRow, computeTable, type FaultRow } from '../table';
import { judge } from '../verdict';
import {
  createPicker,
  createRandomSystem,
  listSeeds,
  pickFault,
  pickPolicies,
} from './random-system.fixture';

const TONES = ['fine', 'unknown', 'warning', 'harm'];

it.each(listSeeds(25))('is no better for users if the fault lasts longer: %i', (seed) => {
  const system = createRandomSystem(seed);
  const fault = pickFault(createPicker(-seed), system);
  const { baseline } = computeHealthy(system);
  const { measures, verdict, seed: runSeed } = computeRow(system, fault, baseline);
  const longer = measureRun(
    runFault(system, fault, runSeed, baseline, { minFaultS: (measures?.faultS ?? 0) + 120 }) as FaultRun,
    baseline,
  );
  const { tone } = judge(system, fault, longer);
  // Other requests are counted, so chance may move a verdict that is near a threshold.
  if (verdict.tone === 'fine') expect(tone).not.toBe('harm');
  for (const { failed, slow } of measures?.shares ?? []) {
    if (failed + slow > 0.3) expect(tone).not.toBe('fine');
    if (failed > 0.9) expect(tone).toBe('harm');
  }
});

/** Whether a kind's requests to a part can't be answered without another. A cache or a queue answers by itself. */
const isNeeded = (system: System, kindId: string, partId: string, neededId: string): boolean =>
  partId === neededId ||
  (!['cache', 'queue'].includes(getPart(system, partId).type) &&
    listCallsFrom(system, partId).some(
      ({ to, isOptional, skips }) =>
        !isOptional && !skips.includes(kindId) && isNeeded(system, kindId, to, neededId),
    ));

it.each(listSeeds(15))(
  'serves no request that needs a dead part, however often it is retried: %i',
  (seed) => {
    const random = createRandomSystem(seed);
    const calls = random.calls.map((call) => ({ ...call, retries: 3 }));
    const system = { ...random, calls, users: { ...random.users, retries: 3 } };
    const listKinds = ({ id }: Part) =>
      system.kinds.filter((kind) => isNeeded(system, kind.id, kind.entry, id));
    const dead = system.parts.findLast((part) => listKinds(part).length > 0) as Part;
    const fault = { type: createPicker(-seed)('hangs', 'refuses'), part: dead.id } as const;
    const { shares } = measureRun(runFault(system, fault, 1, null) as FaultRun, null);
    for (const kind of listKinds(dead)) expect(shares[system.kinds.indexOf(kind)]?.failed).toBe(1);
  },
);

/** Whether users would clearly prefer the old row. */
function isClearlyWorse(old: FaultRow, row: FaultRow): boolean {
  const hasMoreFailures = row.measures?.shares.some(
    ({ failed }, kind) => failed > (old.measures?.shares[kind]?.failed ?? 1) + 0.1,
  );
  const hasNewDamage = row.measures?.damage.some(
    ({ type, kind, count, total }) =>
      count > total / 10 && !old.measures?.damage.some((d) => d.type === type && d.kind === kind),
  );
  return (
    Boolean(hasMoreFailures || hasNewDamage) ||
    TONES.indexOf(row.verdict.tone) > TONES.indexOf(old.verdict.tone)
  );
}

it.each(listSeeds(5))('mentions every row that an edit makes worse: %i', (seed) => {
  const system = createRandomSystem(seed);
  const pick = createPicker(-seed);
  const edited = changeCall(system, pick(...system.calls).id, { ...pickPolicies(pick), effect: 'changes' });
  const one = { system, rows: [...computeTable(system)] };
  const other = { system: edited, rows: [...computeTable(edited)] };
  for (const [before, after] of [
    [one, other],
    [other, one],
  ] as const) {
    const worse = after.rows.filter((row, index) => isClearlyWorse(before.rows[index] as FaultRow, row));
    const mentioned = compareTables(before, after).worse.map(({ fault }) => fault);
    expect(mentioned).toEqual(expect.arrayContaining(worse.map(({ fault }) => fault)));
  }
  expect(compareTables(one, one)).toEqual({ better: [], worse: [] });
});

it('gives the same table for the same system', () => {
  const computeRows = () => [...computeTable(createRandomSystem(testSeed))];
  expect(computeRows()).toEqual(computeRows());
});
