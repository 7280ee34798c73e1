/** The map behind the nodes of a scenario that has one. Only such a page fetches it, and the nodes don't wait for it. */

import type { ComponentType } from 'react';
import { clientLazy } from '../../client-lazy';
import css from './LazyLand.module.css';
import type { MapPlace } from './projection';

const land = clientLazy(() => import('./Land').then((m) => m.Land));

export const preloadLand = land.preload;

interface LazyLandProps {
  place: MapPlace;
  /** The map, for a picture that can't wait for it. */
  now?: ComponentType | undefined;
}

export function LazyLand({ place: { x, y, scale }, now }: LazyLandProps) {
  const LoadedLand = land.useComponent();
  const Land = now ?? LoadedLand;
  return (
    Land && (
      <g className={css.land} transform={`translate(${x} ${y}) scale(${scale})`}>
        <Land />
      </g>
    )
  );
}
