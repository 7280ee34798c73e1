import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { computeLayout, type NodePlace } from '../layout';
import { distance, type Point } from '../track';
import { land } from './Land';
import { onGlobe } from './projection';

const scenario = schema.parse(await scenarioLoaders['pizza-menu']()) as Scenario;
const places = scenario.map?.places ?? [];

const shores: readonly (readonly Point[])[] = land
  .split('Z')
  .filter(Boolean)
  .map((ring) =>
    ring
      .slice(1)
      .split('L')
      .map((pair) => {
        const [x = 0, y = 0] = pair.split(',').map(Number);
        return { x, y };
      }),
  );

/** Whether a line from here to the right crosses the shores an odd number of times. */
const onLand = ({ x, y }: Point): boolean =>
  shores
    .flatMap((ring) => ring.map((a, i) => [a, ring[(i + 1) % ring.length] as Point] as const))
    .filter(([a, b]) => a.y > y !== b.y > y && x < a.x + ((y - a.y) / (b.y - a.y)) * (b.x - a.x)).length %
    2 ===
  1;

describe('the map', () => {
  it('has its places where d3-geo draws them', () => {
    const at = Object.fromEntries(places.map((place) => [place.name, onGlobe(place)]));
    expect(at).toMatchObject({
      London: { x: 121, y: 205 },
      Singapore: { x: 517, y: 294 },
      Auckland: { x: 789, y: 328 },
    });
  });

  it('has land where there is land, and sea where there is sea', () => {
    const [moscow, nairobi, alice] = [
      { latitude: 55.8, longitude: 37.6 },
      { latitude: -1.3, longitude: 36.8 },
      { latitude: -23.7, longitude: 133.9 },
    ];
    for (const place of [moscow, nairobi, alice]) expect(onLand(onGlobe(place))).toBe(true);
    const [atlantic, indianOcean] = [
      { latitude: 45, longitude: -20 },
      { latitude: -20, longitude: 80 },
    ];
    for (const place of [atlantic, indianOcean]) expect(onLand(onGlobe(place))).toBe(false);
  });
});

describe.each([
  [358, 116],
  [358, 190],
  [672, 150],
  [672, 206],
  [1200, 420],
])('nodes on the map, %i by %i', (width, height) => {
  const at = (km: number) => {
    const { nodes, links } = computeLayout(scenario, width, height, { km });
    const [phone, server] = nodes as [NodePlace, NodePlace];
    return { phone, server, line: links[0]?.line.points ?? [] };
  };

  it('go with the distance, and only the one that the scenario names', () => {
    const all = [0, 10, 344, 5_000, 10_850, 17_000, 18_340].map(at);
    all.forEach(({ phone, server }, i) => {
      expect(server).toEqual(all[0]?.server);
      if (i > 0) expect(phone.x).toBeGreaterThan(all[i - 1]?.phone.x ?? 0);
    });
    expect(at(20_000).phone.x).toBe(at(18_340).phone.x);
  });

  it('stand in the picture, with room for a message next door too', () => {
    for (const km of [0, 3_512, 17_000, 20_000]) {
      const { phone, server, line } = at(km);
      for (const { x, y, up } of [phone, server]) {
        expect(Math.min(x, y, width - x, height - y)).toBeGreaterThan(up);
      }
      expect(distance(phone, server) - phone.up - server.up).toBeGreaterThan(40);
      expect(line).toContainEqual(phone.spot);
      expect(line).toContainEqual(server.spot);
    }
  });
});

it('says which city the one that moves is in, or near', () => {
  const cityAt = (km: number) => computeLayout(scenario, 672, 206, { km }).nodes[0]?.city;
  expect([0, 17_000, 7_000, 1_660].map(cityAt)).toEqual(['London', 'Sydney', 'near Mumbai', 'past Paris']);
});
