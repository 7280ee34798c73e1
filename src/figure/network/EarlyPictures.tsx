/**
 * The drawing again, for windows in which it is narrower or lower. A server doesn't know the window, so it draws the picture
 * in each size, and the style sheet shows the one that fits. They go as soon as scripts have measured, and browsers have no
 * code for them.
 */

import { useState } from 'react';
import type { Scenario } from '#/scenario/schema/scenario';
import { layoutOf, type Seen, SLIM_WIDTH } from './layout';
import css from './Network.module.css';
import { Picture, type PictureProps } from './Picture';
import { Pieces } from './pieces';
import { spotPlaces } from './spot-places';

/** What the window makes of a height that a picture would like to have. */
export interface EarlyHeights {
  readonly phone: number;
  readonly low: number;
}

export interface EarlyPicturesProps extends Omit<PictureProps, 'layout' | 'handles' | 'pieces'> {
  scenario: Scenario;
  seen: Seen;
  height: number | undefined;
  early: EarlyHeights | undefined;
  /** Whether links can be taken hold of. */
  handled: boolean;
}

export function EarlyPictures({ early, height, ...rest }: EarlyPicturesProps) {
  return (
    <>
      <EarlyPicture {...rest} className={css.slim} width={SLIM_WIDTH} height={early?.phone ?? height} />
      {early && <EarlyPicture {...rest} className={css.low} width={undefined} height={early.low} />}
    </>
  );
}

interface EarlyPictureProps extends Omit<EarlyPicturesProps, 'early'> {
  width: number | undefined;
}

function EarlyPicture({ scenario, width, height, seen, handled, ...rest }: EarlyPictureProps) {
  const [pieces] = useState(() => new Pieces());
  const layout = layoutOf(scenario, width, height, seen);
  const handles = handled ? spotPlaces(layout, []).links : [];
  return <Picture {...rest} pieces={pieces} layout={layout} handles={handles} />;
}
