import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { buildConfig } from '#/scenario/build-config';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { type Entry, extractOperations, Simulation } from '#/sim';
import type { Measurement } from './stopwatch';

const scenario: Scenario = schema.parse(await scenarioLoaders.leap());
const ntp = await loadProtocol('ntp');
const simulation = new Simulation(buildConfig(scenario, ntp), ntp.protocol);
/** B's offset from true time, sampled every 100 ms from just before the leap. */
const smear: number[] = [];
for (let at = 2_900_000; at <= 14_000_000; at += 100_000) {
  while ((simulation.nextAt() ?? Number.MAX_SAFE_INTEGER) <= at) simulation.next();
  const b = simulation.view().nodes.find((n) => n.id === 'B');
  smear.push((b?.wall ?? 0) - simulation.view().at);
}
simulation.run();

const readings = (node: string): readonly number[] =>
  simulation.trace.filter((e: Entry) => e.node === node).map(({ local }) => local);
const goesBack = (values: readonly number[]): boolean =>
  values.some((value, i) => i > 0 && value < (values[i - 1] as number));
const getMeasurement = (node: string): Measurement => {
  const entry = simulation.trace.find((e) => e.type === 'completed' && e.node === node);
  return entry?.type === 'completed' ? (entry.seen.value as Measurement) : { wallUs: NaN, monotonicUs: NaN };
};

describe('a leap second', () => {
  it('moves only the stepped clocks backwards', () => {
    expect([goesBack(readings('A')), goesBack(readings('time')), goesBack(readings('B'))]).toEqual([
      true,
      true,
      false,
    ]);
  });
  it('makes a duration negative on the stepped clock and slightly short on the smeared one', () => {
    expect(getMeasurement('A')).toEqual({ wallUs: -960_000, monotonicUs: 40_000 });
    expect(getMeasurement('B')).toEqual({ wallUs: 38_000, monotonicUs: 40_000 });
    expect(
      ntp.properties['no negative duration']?.holds(simulation.view(), extractOperations(simulation.trace)),
    ).toBe(false);
    expect(
      ntp.properties['no negative monotonic duration']?.holds(
        simulation.view(),
        extractOperations(simulation.trace),
      ),
    ).toBe(true);
  });
  it('leaves all clocks one second behind after the ten-second smear', () => {
    expect(Math.max(...smear)).toBe(0);
    expect(Math.min(...smear)).toBe(-1_000_000);
    expect(goesBack(smear.map((offset) => -offset))).toBe(false);
    const offsets = simulation.view().nodes.map((n) => n.wall - simulation.view().at);
    expect(offsets).toEqual([-1_000_000, -1_000_000, -1_000_000]);
  });
});
