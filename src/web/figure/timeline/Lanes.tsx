/** Draws a space-time diagram in two layers: the marks of the whole run, and the labels up to the cursor. */

import { memo } from 'react';
import { Arrow, HaloText, Lane } from '#/web/drawing/lanes';
import { polylinePath } from '#/web/drawing/shapes';
import { toneClass } from '#/web/drawing/tones';
import type { CausalCones, PlayerState } from '#/web/player';
import { cx } from '#/web/ui';
import { type Run, useStateOfRun } from '../run';
import type { HarmMarks, HarmPoint } from './harm-marks';
import { getOperationTone, type LaneLabel } from './lane-labels';
import type { LaneLayout } from './lane-layout';
import styles from './Timeline.module.css';
import type { Viewport } from './viewport';

/** With more arrows than this, they are drawn thinner. */
const MAX_BOLD_ARROWS = 40;

type Relation = 'selected' | 'past' | 'future' | 'concurrent';

function getRelation(selected: number, cones: CausalCones, start: number, end = start): Relation {
  if (start === selected || end === selected) return 'selected';
  if (cones.past.has(end)) return 'past';
  return cones.future.has(start) ? 'future' : 'concurrent';
}

/** Returns a function that relates a mark, given its first and last entry, to the selected entry. */
function useRelation(run: Run): (start: number, end: number | undefined) => Relation | undefined {
  const selected = useStateOfRun(run, (s) => s.selectedEntryId);
  const cones = useStateOfRun(run, () => (selected === null ? null : run.causalCones()));
  return (start, end) => (selected === null || !cones ? undefined : getRelation(selected, cones, start, end));
}

interface LaneMarksProps {
  run: Run;
  layout: LaneLayout;
  viewport: Viewport;
  harm: HarmMarks;
  /** Clips the marks to the visible time range. */
  clipPath: string;
}

export const LaneMarks = memo(function LaneMarks({ run, layout, viewport, harm, clipPath }: LaneMarksProps) {
  const relate = useRelation(run);
  const arrows = layout.arrows.filter(({ flight }) => !flight.isRoutine);
  const routineLines = layout.arrows.filter(({ flight }) => flight.isRoutine).map(({ line }) => line);
  const isDense = arrows.length > MAX_BOLD_ARROWS;
  return (
    <>
      {layout.lanes.map(({ id, name, y }) => (
        <g key={id}>
          <HaloText at={[0, y]} align="start" className={styles.name}>
            {name}
          </HaloText>
          <Lane
            segment={[
              [viewport.left, y],
              [viewport.right, y],
            ]}
          />
        </g>
      ))}
      <g clipPath={clipPath} className={cx(isDense && styles.dense)}>
        {layout.bands.map(({ partition, text, ...box }) => (
          <rect
            key={`${partition.start.id} ${box.y}`}
            className={styles.partition}
            data-partition=""
            {...box}
          />
        ))}
        {routineLines.length > 0 && (
          <path className={styles.routine} d={routineLines.map(polylinePath).join('')} />
        )}
        {layout.bars.map(({ operation, ...box }) => {
          const { start, end } = operation;
          return (
            <g
              key={start.id}
              className={cx(styles.mark, toneClass(getOperationTone(operation, harm)))}
              data-entry={start.id}
              data-call={end?.outcome ?? 'open'}
              data-relation={relate(start.id, end?.id)}
            >
              <rect className={styles.bar} rx={3} {...box} />
            </g>
          );
        })}
        {arrows.map(({ flight: { start, end, isReply, tone, progress }, line }) => {
          const isLost = end?.type === 'dropped';
          const direction = isReply ? 'reply' : 'request';
          const delivery = progress < 1 ? 'in flight' : 'delivered';
          return (
            <g
              key={start.id}
              className={cx(styles.mark, toneClass(isLost ? 'plain' : tone))}
              data-entry={start.id}
              data-message={isLost ? 'lost' : direction}
              data-relation={relate(start.id, end?.id)}
            >
              <path className={styles.hitArea} d={polylinePath(line)} />
              <Arrow segment={line} fate={isLost ? 'lost' : delivery} isSmall />
            </g>
          );
        })}
        {layout.spans.map(({ span, ...box }) => (
          <rect
            key={span.start.id}
            className={cx(styles.span, toneClass(span.tone))}
            data-span={span.kind}
            rx={4}
            {...box}
          />
        ))}
      </g>
    </>
  );
});

/** Draws the shape of a violated result on each harmed operation and effect. */
export function HarmPoints({ run, points }: { run: Run; points: readonly HarmPoint[] }) {
  const getReached = ({ at, index }: PlayerState) =>
    points.filter((point) => point.at <= at && point.event <= index);
  useStateOfRun(run, (state) => getReached(state).length);
  return getReached(run.store.getState()).map(({ x, y }) => (
    <g key={`${x} ${y}`} className={toneClass('harm')} data-harmed="">
      <path className={styles.dot} d={`M${x} ${y - 7}l7 7l-7 7l-7 -7z`} />
      <path className={styles.harmGlyph} d={`M${x} ${y}m-2.2 -2.2l4.4 4.4m0 -4.4l-4.4 4.4`} />
    </g>
  ));
}

/** Shows the labels that the cursor has reached. Re-renders only when one appears or disappears. */
export function LaneLabels({ run, labels }: { run: Run; labels: readonly LaneLabel[] }) {
  const lastEvent = useStateOfRun(run, ({ index }) =>
    labels.reduce((last, { entry: { event } }) => (event <= index ? Math.max(last, event) : last), -1),
  );
  return labels.map(
    ({ entry, dot, isInBox, isTimestamp, text, x, y, anchor, tone }) =>
      entry.event <= lastEvent && (
        <g
          key={`${x} ${y} ${anchor}`}
          className={toneClass(tone)}
          data-entry={entry.id}
          data-timestamp={isTimestamp ? text : undefined}
        >
          {dot && <circle className={styles.dot} cx={dot.x} cy={dot.y} r={3.5} />}
          <HaloText at={[x, y]} align={anchor} className={cx(isInBox && styles.inBox)}>
            {text}
          </HaloText>
        </g>
      ),
  );
}
