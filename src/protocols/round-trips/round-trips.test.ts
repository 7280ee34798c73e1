import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { bothWays, rule } from '#/engine/scenario/builders';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { cities } from './cities';
import latencyIsZeroData from './scenarios/latency-is-zero';

const module = await loadProtocol('round-trips');
const scenario = schema.parse(latencyIsZeroData);
const SYDNEY_KM = 17_000;
const getLoadTimeMs = (knobs: Variant['knobs']) => {
  const [call] = runToEnd(scenario, module, { knobs }).operations;
  return ((call?.completedAt ?? Number.NaN) - (call?.invokedAt ?? 0)) / 1000;
};

describe('a menu of twelve dishes', () => {
  it('pays the latency once per round trip', () => {
    for (let dishes = 1; dishes <= 30; dishes++) {
      expect(getLoadTimeMs({ distance: SYDNEY_KM, dishes })).toBe(dishes * 175);
      expect(getLoadTimeMs({ distance: SYDNEY_KM, dishes, strategy: 'batched' })).toBe(170 + 5 * dishes);
    }
  });

  it('repeats each late request once, and takes the first answer', () => {
    const run = runToEnd(scenario, module, { params: { batchSize: 6, hedgeUs: 50_000 } });
    expect(getResult(scenario, module, run).numbers).toMatchObject({
      dishes: 12,
      requests: 4,
      trips: 2,
      ms: 400,
    });
  });

  it.each([
    [5, 3, 195],
    [20, 1, 230],
  ])('splits into parallel batches of up to %i dishes', (batchSize, requests, ms) => {
    const run = runToEnd(scenario, module, { knobs: { strategy: 'parallel' }, params: { batchSize } });
    expect(getResult(scenario, module, run).numbers).toMatchObject({
      dishes: 12,
      requests,
      ms,
      faultFreeMs: ms,
    });
  });

  it('says how much of the wait a delay has caused', () => {
    const script = [{ at: 0, command: rule(bothWays('phone', 'server'), { delayUs: 200_000 }) }];
    const delayed = schema.parse({ ...latencyIsZeroData, script });
    expect(getResult(delayed, module, runToEnd(delayed, module, {}))).toMatchObject({
      text: 'Nora waited 6.9 s in Sydney: 12 round trips.',
      why: 'The delay added 4.8 s to her wait.',
    });
  });

  it.each(['sequential', 'parallel', 'batched'])(
    'knows the wait of %s requests without faults',
    (strategy) => {
      const { numbers } = getResult(scenario, module, runToEnd(scenario, module, { knobs: { strategy } }));
      expect(numbers.faultFreeMs).toBe(getLoadTimeMs({ strategy }));
    },
  );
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
