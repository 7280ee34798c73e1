/**
 * How the map lies in a picture, and where on it two nodes are: one in the first place of a scenario's map, the other as
 * far from it as a knob says. Each stands a little beside its place, so that there is room for messages next door too. Pure.
 */

import type { Scenario } from '#/scenario/schema/scenario';
import type { NodeId } from '#/sim';
import { ARC, type Placed, type Size } from '../node-placement';
import type { Point } from '../track';

/**
 * Where a place on earth is in the drawn map, in the map's own units. The map is an equal-area view of the globe from above
 * India, turned so that the way from London to Sydney lies across it: Europe and Australia then fit a low, wide picture.
 */
export interface OnEarth {
  readonly latitude: number;
  readonly longitude: number;
}

const rad = (degrees: number): number => (degrees * Math.PI) / 180;
const ABOVE: OnEarth = { latitude: 15, longitude: 80 };
const TURNED = rad(31);
const RADIUS = 250;
const MIDDLE: Point = { x: 400, y: 300 };

/** Whole units, since a browser and the build may differ in the last digits of a sine. */
export function onGlobe({ latitude, longitude }: OnEarth): Point {
  const [north, east, tilt] = [rad(latitude), rad(longitude - ABOVE.longitude), rad(ABOVE.latitude)];
  // The place on a ball of radius 1: towards the eye, to the right, and up; then the same as seen from above India.
  const [near, right, up] = [
    Math.cos(north) * Math.cos(east),
    Math.cos(north) * Math.sin(east),
    Math.sin(north),
  ];
  const nearer = near * Math.cos(tilt) + up * Math.sin(tilt);
  const higher = up * Math.cos(tilt) - near * Math.sin(tilt);
  const spread = RADIUS * Math.sqrt(2 / (1 + nearer));
  return {
    x: Math.round(MIDDLE.x + spread * (right * Math.cos(TURNED) - higher * Math.sin(TURNED))),
    y: Math.round(MIDDLE.y - spread * (higher * Math.cos(TURNED) + right * Math.sin(TURNED))),
  };
}

type Places = NonNullable<Scenario['map']>['places'];

/** Where the drawing of the map begins in a picture, and how large one of its units is. */
export interface MapPlace extends Point {
  readonly scale: number;
}

export interface OnMap {
  readonly place: MapPlace;
  readonly places: (nodes: Scenario['nodes']) => readonly Placed[];
}

/** From a disc to its place on the map. */
const LEAD = 24;

/** A slider in steps of 10 km can't hit a city more closely. */
const AT_KM = 20;
const NEAR_KM = 500;

/** The place that one is in, or near. */
function cityAt(places: Places, km: number): string {
  const off = (place: Places[number]) => Math.abs(place.km - km);
  const nearest = places.reduce((best, place) => (off(place) < off(best) ? place : best));
  if (off(nearest) > NEAR_KM) return `${km < nearest.km ? 'before' : 'past'} ${nearest.name}`;
  return off(nearest) <= AT_KM ? nearest.name : `near ${nearest.name}`;
}

/** Straight from each place to the next, and no further than the last. */
function along(places: Places, km: number): Point {
  const next = places.find((place) => place.km >= km) ?? (places.at(-1) as Places[number]);
  const before = places[places.indexOf(next) - 1] ?? next;
  const share = Math.min(1, (km - before.km) / (next.km - before.km || 1));
  const [from, to] = [onGlobe(before), onGlobe(next)];
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** The map as large as the picture allows when the moving node is at any of its places. */
export function onMap(
  { node, places }: NonNullable<Scenario['map']>,
  km: number,
  { width, height }: Size,
  radius: number,
): OnMap {
  const spots = places.map(onGlobe);
  const [xs, ys] = [spots.map(({ x }) => x), spots.map(({ y }) => y)];
  const [left, right, top, bottom] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)];
  const [side, edge] = [2 * radius + LEAD + ARC + 3, radius + ARC + 3];
  const scale = Math.min((width - 2 * side) / (right - left), (height - 2 * edge) / (bottom - top));
  const place = {
    x: (width - scale * (left + right)) / 2,
    y: (height - scale * (top + bottom)) / 2,
    scale,
  };
  return {
    place,
    places: (nodes) =>
      nodes.map(({ id }) => {
        const moves = id === node;
        const far = moves ? km : 0;
        const { x, y } = along(places, far);
        const spot = { x: place.x + x * scale, y: place.y + y * scale };
        return {
          ...{ id: id as NodeId, form: 'disc', across: radius, up: radius, spot },
          ...{ x: spot.x + (moves ? 1 : -1) * (radius + LEAD), y: spot.y },
          city: cityAt(places, far),
        };
      }),
  };
}
