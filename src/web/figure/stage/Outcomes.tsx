/** What has come out so far: the previous try, or the strip of a steady run. */

import { memo } from 'react';
import type { Strip } from '#/engine/contracts';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import { boxPath, group, path, type Shape } from '#/web/drawing/shapes';
import { attachUnits, RestartIcon } from '#/web/ui';
import { focusPlay } from '../figure-props';
import { useRun, useRunState } from '../run';
import { drawToken, measureToken } from './draw-marks';
import { formatPreviousTry } from './format-previous-try';
import styles from './Outcomes.module.css';
import { usePosition } from './use-position';

export function PreviousTry() {
  const run = useRun();
  useRunState((s) => s.revision);
  useRunState((s) => s.tries);
  const previous = run.tries?.previous;
  const text = formatPreviousTry(run);
  if (!previous || !text) return null;
  return (
    <button
      type="button"
      className={styles.previous}
      title="Play that try again"
      data-part="previous-try"
      onClick={({ currentTarget }) => {
        focusPlay(currentTarget);
        run.tries?.play(previous);
      }}
    >
      <RestartIcon size={14} />
      <span>{attachUnits(text)}</span>
    </button>
  );
}

const STRIP_HEIGHT = 30;
const BAR_WIDTH = 7;
const GAP = 3;

function drawStrip({ items }: Strip): { readonly shapes: readonly Shape[]; readonly width: number } {
  const [ok, failed, empty] = [[], [], []] as [string[], string[], string[]];
  const tokens: Shape[] = [];
  let x = 0;
  for (const item of items) {
    const width = 'okShare' in item ? BAR_WIDTH : measureToken(item).width + GAP;
    const centre = x + width / 2;
    x += width + GAP;
    if (!('okShare' in item)) tokens.push(group([centre, STRIP_HEIGHT / 2], drawToken(item)));
    else if (item.okShare === null) empty.push(boxPath([centre, STRIP_HEIGHT - 1], width, 2, 0));
    else {
      const height = Math.round(item.okShare * STRIP_HEIGHT);
      ok.push(boxPath([centre, STRIP_HEIGHT - height / 2], width, height, 0));
      // Only a stub, so that the height of a bar is what was served.
      if (height < STRIP_HEIGHT)
        failed.push(boxPath([centre, Math.max(2, STRIP_HEIGHT - height - 2)], width, 4, 0));
    }
  }
  const bars = [
    path(ok.join(''), { fill: '--teal' }),
    path(failed.join(''), { fill: '--amber' }),
    path(empty.join(''), { fill: '--edge' }),
  ];
  return { shapes: [...bars, ...tokens], width: x };
}

export const OutcomeStrip = memo(function OutcomeStrip() {
  const run = useRun();
  usePosition();
  const strip = run.scene.drawStrip?.(run.sceneRun('wide'));
  if (!strip) return null;
  const { shapes, width } = drawStrip(strip);
  return (
    <div className={styles.strip} data-part="strip">
      <span>{strip.label}</span>
      <div>
        <svg role="img" aria-label={strip.alt} width={Math.ceil(width)} height={STRIP_HEIGHT}>
          <SvgShapes shapes={shapes} />
        </svg>
      </div>
    </div>
  );
});
