/** Draws a history with the articles' lanes or charts, as high as its parent. */

import { useMemo, useRef } from 'react';
import type { LaneSource } from '#/course/pictures/timeline/lanes';
import type { Play } from '#/course/puzzles/play';
import type { FinishedRun } from '#/engine/runs/finished-run';
import { Charts } from '#/web/pictures/timeline/Charts';
import { Lanes } from '#/web/pictures/timeline/Lanes';
import { useElementSize } from '#/web/ui/use-element-size';
import { drawLoad } from './draw-load';
import { drawExcerpt, drawMoves, type Excerpt } from './draw-messages';
import styles from './HistoryView.module.css';

export type HistorySource =
  | { readonly kind: 'diagram'; readonly play: Play }
  | (LaneSource & { readonly kind: 'diagram'; readonly decidingEvent: number })
  | { readonly kind: 'chart'; readonly finished: FinishedRun };

/** In pixels. */
const MIN_CHART_HEIGHT = 110;
const MAX_CHART_HEIGHT = 220;
const LANE_NAMES_HEIGHT = 54;

export function HistoryView({ source }: { source: HistorySource }) {
  const ref = useRef<HTMLElement>(null);
  const room = useElementSize(ref, 'clientHeight', MIN_CHART_HEIGHT) || MIN_CHART_HEIGHT;
  const chartCount = room < 2 * MIN_CHART_HEIGHT ? 1 : 2;
  const { note, ...drawing } = useMemo((): Excerpt => {
    if ('play' in source) return drawMoves(source.play);
    return source.kind === 'chart'
      ? drawLoad(source.finished, chartCount)
      : drawExcerpt(source, source.decidingEvent);
  }, [source, chartCount]);
  const { length } = drawing.layout;
  const hasWaiting = drawing.run.messages.some(({ fate }) => fate === 'in flight');
  return (
    <div className={styles.view} data-part={source.kind}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable. */}
      <section ref={ref} className={styles.scroller} tabIndex={0} aria-label="The run over time">
        {source.kind === 'chart' ? (
          <Charts {...drawing} isNarrow height={Math.min(room, chartCount * MAX_CHART_HEIGHT)} />
        ) : (
          <Lanes
            {...drawing}
            isNarrow
            height={Math.max(LANE_NAMES_HEIGHT + length, Math.min(room, LANE_NAMES_HEIGHT + 3 * length))}
          />
        )}
      </section>
      {source.kind === 'diagram' && (
        <small>
          {note && `${note} `}
          {LANE_NAMES_HEIGHT + length > room ? 'Scroll down for more.' : 'Time runs downwards.'}
          {hasWaiting && ' Dashed: not delivered.'}
        </small>
      )}
    </div>
  );
}
