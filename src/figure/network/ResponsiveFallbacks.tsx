/**
 * The drawing again, for windows in which it is narrower or lower. A server doesn't know the window, so it draws the picture
 * in each size, and the style sheet shows the one that fits. They go as soon as scripts have measured, and browsers have no
 * code for them.
 */

import { useState } from 'react';
import type { Scenario } from '#/scenario/schema/scenario';
import { ElementRegistry } from './element-registry';
import { layoutHitTargets } from './hit-target-layout';
import { computeLayout, type LayoutInputs, SLIM_WIDTH } from './layout';
import css from './Network.module.css';
import { NetworkDiagram, type NetworkDiagramProps } from './NetworkDiagram';

/** What the window makes of a height that a picture would like to have. */
export interface ResponsiveHeights {
  readonly phone: number;
  readonly shortWindow: number;
}

export interface ResponsiveFallbacksProps
  extends Omit<NetworkDiagramProps, 'layout' | 'linkHitTargets' | 'registry'> {
  scenario: Scenario;
  seen: LayoutInputs;
  height: number | undefined;
  fallbackHeights: ResponsiveHeights | undefined;
  /** Whether links can be taken hold of. */
  handled: boolean;
}

export function ResponsiveFallbacks({ fallbackHeights, height, ...rest }: ResponsiveFallbacksProps) {
  return (
    <>
      <EarlyPicture
        {...rest}
        className={css.slim}
        width={SLIM_WIDTH}
        height={fallbackHeights?.phone ?? height}
      />
      {fallbackHeights && (
        <EarlyPicture {...rest} className={css.low} width={undefined} height={fallbackHeights.shortWindow} />
      )}
    </>
  );
}

interface EarlyPictureProps extends Omit<ResponsiveFallbacksProps, 'fallbackHeights'> {
  width: number | undefined;
}

function EarlyPicture({ scenario, width, height, seen, handled, ...rest }: EarlyPictureProps) {
  const [pieces] = useState(() => new ElementRegistry());
  const layout = computeLayout(scenario, width, height, seen);
  const handles = handled ? layoutHitTargets(layout, []).links : [];
  return <NetworkDiagram {...rest} registry={pieces} layout={layout} linkHitTargets={handles} />;
}
