/**
 * Where a place on earth is in the drawn map, in the map's own units. The map is an equal-area view of the globe from above
 * India, turned so that the way from London to Sydney lies across it: Europe and Australia then fit a low, wide picture.
 */

import type { Point } from '../track';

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
