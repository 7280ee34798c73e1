/** The map behind the nodes of a scenario that has one. Only such a page fetches it, and the nodes don't wait for it. */

import type { ComponentType } from 'react';
import { later } from '../../later';
import type { MapPlace } from './fitted';
import css from './LaterLand.module.css';

const land = later(() => import('./Land').then((m) => m.Land));

export const fetchLand = land.fetch;

interface LaterLandProps {
  place: MapPlace;
  /** The map, for a picture that can't wait for it. */
  now?: ComponentType | undefined;
}

export function LaterLand({ place: { x, y, scale }, now }: LaterLandProps) {
  const later = land.useIt();
  const Land = now ?? later;
  return (
    Land && (
      <g className={css.land} transform={`translate(${x} ${y}) scale(${scale})`}>
        <Land />
      </g>
    )
  );
}
