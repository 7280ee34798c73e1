import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { validateScenario } from '#/course/validate';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { cities } from './cities';

const module = await loadProtocol('round-trips');
const scenario = schema.parse(await scenarioLoaders['pizza-menu']()) as Scenario;
const SYDNEY_KM = 17_000;
const getResultText = (knobs: Variant['knobs'] = {}) =>
  getResult(scenario, module, { ...runToEnd(scenario, module, { knobs }), metrics: null })?.text;
const getLoadTimeMs = (knobs: Variant['knobs']) => {
  const [call] = runToEnd(scenario, module, { knobs }).operations;
  return ((call?.completedAt ?? Number.NaN) - (call?.invokedAt ?? 0)) / 1000;
};

it('has a valid scenario', () => expect(validateScenario(scenario, module)).toEqual([]));

describe('a menu of twelve dishes', () => {
  it('loads quickly nearby, but takes two seconds from Sydney even with a faster server', () => {
    expect(getResultText()).toBe('12 dishes, 12 round trips: 61 ms.');
    expect(getResultText({ distance: SYDNEY_KM })).toBe('12 dishes, 12 round trips: 2.1 s.');
    expect(getResultText({ distance: SYDNEY_KM, work: 0.5 })).toBe('12 dishes, 12 round trips: 2.05 s.');
    expect(getResultText({ distance: SYDNEY_KM, strategy: 'batched' })).toBe(
      '12 dishes, 1 round trip: 230 ms.',
    );
    expect(getResultText({ distance: SYDNEY_KM, strategy: 'parallel' })).toBe(
      '12 dishes, 1 round trip: 175 ms.',
    );
  });
  it('reports the distance and the nearest city', () => {
    const getSummaryValues = (distance: number) => {
      const { view, operations } = runToEnd(scenario, module, { knobs: { distance } });
      return module.summarizers?.loaded?.summarize({ view, operations, load: null }).values;
    };
    expect(getSummaryValues(10)).toMatchObject({ km: 10, where: 'in London' });
    expect(getSummaryValues(7000)).toMatchObject({ km: 7000, where: 'near Mumbai' });
    expect(getSummaryValues(SYDNEY_KM)).toMatchObject({ km: SYDNEY_KM, where: 'in Sydney' });
  });
  it('pays the latency once per round trip', () => {
    for (let dishes = 1; dishes <= 30; dishes++) {
      expect(getLoadTimeMs({ distance: SYDNEY_KM, dishes })).toBe(dishes * 175);
      expect(getLoadTimeMs({ distance: SYDNEY_KM, dishes, strategy: 'batched' })).toBe(170 + 5 * dishes);
    }
  });
});

it('lists each city’s distance from London to within 1 %', () => {
  const toRadians = (degrees: number) => (degrees * Math.PI) / 180;
  const [london] = cities as [(typeof cities)[number]];
  for (const { name, km, latitude, longitude } of cities) {
    const [latitudeDelta, longitudeDelta] = [
      toRadians(latitude - london.latitude),
      toRadians(longitude - london.longitude),
    ];
    const haversine =
      Math.sin(latitudeDelta / 2) ** 2 +
      Math.cos(toRadians(latitude)) * Math.cos(toRadians(51.51)) * Math.sin(longitudeDelta / 2) ** 2;
    const distanceKm = 2 * 6371 * Math.asin(Math.sqrt(haversine));
    expect({ name, isAccurate: Math.abs(distanceKm - km) <= 0.01 * km + 1, distanceKm }).toMatchObject({
      name,
      isAccurate: true,
    });
  }
});
