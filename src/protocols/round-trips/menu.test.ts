import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { places } from './places';

const module = await loadProtocol('menu');
const scenario = schema.parse(await scenarioLoaders['pizza-menu']()) as Scenario;
const SYDNEY = 17_000;
const says = (knobs: Variant['knobs'] = {}) =>
  resultAt(scenario, module, { ...finish(scenario, module, { knobs }), metrics: null })?.says;
const tookMs = (knobs: Variant['knobs']) => {
  const [call] = finish(scenario, module, { knobs }).operations;
  return ((call?.completedAt ?? Number.NaN) - (call?.invokedAt ?? 0)) / 1000;
};

it('is well formed', () => expect(scenarioProblems(scenario, module)).toEqual([]));

describe('a menu of twelve dishes', () => {
  it('is there at once next door, and takes two seconds to Sydney, however fast the server is', () => {
    expect(says()).toBe('12 dishes, 12 round trips: 61 ms.');
    expect(says({ distance: SYDNEY })).toBe('12 dishes, 12 round trips: 2.1 s.');
    expect(says({ distance: SYDNEY, work: 0.5 })).toBe('12 dishes, 12 round trips: 2.05 s.');
    expect(says({ distance: SYDNEY, way: 'in one request' })).toBe('12 dishes, 1 round trip: 230 ms.');
    expect(says({ distance: SYDNEY, way: 'together' })).toBe('12 dishes, 1 round trip: 175 ms.');
  });
  it('knows how far away Nora is, and where that may be', () => {
    const read = (distance: number) => {
      const { view, operations } = finish(scenario, module, { knobs: { distance } });
      return module.tellers?.loaded?.read({ view, operations, load: null }).numbers;
    };
    expect(read(10)).toMatchObject({ km: 10, where: 'in London' });
    expect(read(7000)).toMatchObject({ km: 7000, where: 'near Mumbai' });
    expect(read(SYDNEY)).toMatchObject({ km: SYDNEY, where: 'in Sydney' });
  });
  it('pays for the distance once for each round trip', () => {
    for (let dishes = 1; dishes <= 30; dishes++) {
      expect(tookMs({ distance: SYDNEY, dishes })).toBe(dishes * 175);
      expect(tookMs({ distance: SYDNEY, dishes, way: 'in one request' })).toBe(170 + 5 * dishes);
    }
  });
});

it('each place of the map is as far from London as it says, within 1 %', () => {
  const rad = (degrees: number) => (degrees * Math.PI) / 180;
  const [london] = places as [(typeof places)[number]];
  for (const { name, km, latitude, longitude } of places) {
    const [a, b] = [rad(latitude - london.latitude), rad(longitude - london.longitude)];
    const half = Math.sin(a / 2) ** 2 + Math.cos(rad(latitude)) * Math.cos(rad(51.51)) * Math.sin(b / 2) ** 2;
    const far = 2 * 6371 * Math.asin(Math.sqrt(half));
    expect({ name, isFar: Math.abs(far - km) <= 0.01 * km + 1, far }).toMatchObject({ name, isFar: true });
  }
});
