/**
 * A lane for each node, on the time axis around it. React draws what an event adds; in between only the clip that ends at
 * the head moves, and the heads of messages on their way.
 */

import { useMemo } from 'react';
import { cx } from '#/ui';
import { useRun } from '../../run';
import type { RelationOf } from '../events/causal-relation';
import { useRelation } from '../events/causal-relation';
import { TrafficHistograms } from '../events/TrafficHistograms';
import { textWidth } from '../events/text-width';
import { useTimeAxis } from './AxisPicture';
import { type Axis, wholeStretches } from './axis';
import { baseIn, type CallBox, SIZE } from './call-boxes';
import { drawingOf } from './drawing';
import { Labels } from './Labels';
import { Cuts, LaneLines, Names } from './LaneLines';
import styles from './Lanes.module.css';
import { Heads, Lines } from './Messages';
import type { LeaderSpan } from './node-status';
import type { Row } from './rows';
import { layoutHistogramRows, layoutRows } from './rows';
import { TruthPicture } from './TruthPicture';
import { type LanesDiagramProps, usePosition } from './use-position';

/** Who leads, and since when: a bar on the lane of the leader. */
interface LeaderBarsProps {
  reigns: readonly LeaderSpan[];
  rows: readonly Row[];
  viewport: Axis;
  elapsedClip: string;
}

/** In the first stretch between folds that has room for it. */
function placeOf(width: number, from: number, to: number, viewport: Axis): number | null {
  const stretch = wholeStretches(viewport, from, to).find(({ x1, x2 }) => x2 - x1 >= width + 12);
  return stretch ? stretch.x1 + 8 : null;
}

function LeaderBars({ reigns, rows, viewport, elapsedClip }: LeaderBarsProps) {
  const gap = (rows[1]?.y ?? 100) - (rows[0]?.y ?? 0);
  const height = Math.min(20, gap - 2);
  return reigns.map(({ entry, at, node, text, end }) => {
    const row = rows.find(({ id }) => id === node);
    const from = Math.max(viewport.left, viewport.x(at));
    const to = Math.min(viewport.right, end === null ? viewport.right : viewport.x(end));
    if (!row || to <= from) return null;
    const y = row.y - height / 2;
    const short = text.replace(/^leads /, '');
    const said = [text, short].flatMap((words) => {
      const x = placeOf(textWidth(words, SIZE), from, to, viewport);
      return x === null ? [] : [{ words, x }];
    })[0];
    return (
      <g key={entry} className={styles.reign} clipPath={elapsedClip} data-leadership={node}>
        <rect x={from} y={y} width={to - from} height={height} rx={3} />
        {said && (
          <text x={said.x} y={baseIn(y, height)}>
            {said.words}
          </text>
        )}
      </g>
    );
  });
}

/** Calls as boxes on their client's lane; open at the end for as long as nobody knows what came of them. */
interface CallsProps {
  calls: readonly CallBox[];
  right: number;
  elapsedClip: string;
  relationOf: RelationOf;
}

function Calls({ calls, right, elapsedClip, relationOf }: CallsProps) {
  return calls.map(({ entry, endEntry, x1, x2, y, height, outcome, inside }) => {
    const to = x2 ?? right + 10;
    const open = outcome === 'open' || outcome === 'unknown';
    const relation = relationOf(entry, endEntry);
    return (
      <g
        key={entry}
        className={cx(styles.call, styles[outcome], relation && styles[relation])}
        data-entry={entry}
        data-call={outcome}
        clipPath={x2 === null ? elapsedClip : undefined}
      >
        <rect className={styles.ground} x={x1} y={y} width={Math.max(1, to - x1)} height={height} rx={3} />
        <path
          className={styles.rim}
          d={
            open
              ? `M${to} ${y}H${x1}v${height}H${to}`
              : `M${x1} ${y}H${Math.max(to, x1 + 2)}v${height}H${x1}z`
          }
        />
        {inside !== null && (
          <text x={inside.x} y={baseIn(y, height)} textAnchor="middle">
            {inside.text}
          </text>
        )}
      </g>
    );
  });
}

/** One client and one server are shown by what the one knows and the other did; anything else by its lanes. */
export function LanesDiagram(props: LanesDiagramProps) {
  const { scenario } = useRun();
  const Picture = scenario.groundTruth && scenario.nodes.length === 2 ? TruthPicture : NodeLanes;
  return <Picture {...props} />;
}

/** Lanes with less between them have no room for the heads of arrows. */
const CLOSE = 22;

function NodeLanes({ top, bottom, overlay }: LanesDiagramProps) {
  const run = useRun();
  const { scenario } = run;
  const axis = useTimeAxis();
  const { viewport, elapsedClip } = axis;
  const place = useMemo(
    () => ({ viewport, top: top ?? axis.top, bottom: bottom ?? axis.bottom }),
    [viewport, top, bottom, axis],
  );
  const position = usePosition();
  const busy = run.isMetered === true || position.traffic !== null;
  const rows = useMemo(
    () => (busy ? layoutHistogramRows : layoutRows)(scenario, place.top, place.bottom),
    [scenario, place, busy],
  );
  const drawing = useMemo(
    () => drawingOf(position, scenario, place, rows, { ofCalls: overlay?.getLabelCandidates }),
    [position, scenario, place, rows, overlay],
  );
  const relationOf = useRelation();
  const lines = { rows, drawing, axis };
  return (
    <>
      <Cuts {...lines} top={place.top} bottom={place.bottom + 4} />
      <Names rows={rows} room={viewport.left - 6} />
      <LaneLines {...lines} />
      {drawing.traffic ? (
        <TrafficHistograms
          traffic={drawing.traffic}
          viewport={viewport}
          lanes={{ lanes: rows, top: place.top, axis: place.bottom, height: place.bottom }}
          elapsedClip={elapsedClip}
        />
      ) : (
        <Lines
          arrows={drawing.arrows}
          crowded={drawing.crowded}
          viewport={viewport}
          elapsedClip={elapsedClip}
          relationOf={relationOf}
          plain={(rows[1]?.y ?? 100) - (rows[0]?.y ?? 0) < CLOSE}
        />
      )}
      <LeaderBars
        reigns={position.standing.reigns}
        rows={rows}
        viewport={viewport}
        elapsedClip={elapsedClip}
      />
      <Calls calls={drawing.calls} right={viewport.right} elapsedClip={elapsedClip} relationOf={relationOf} />
      {overlay && <overlay.Marks calls={drawing.calls} viewport={viewport} elapsedClip={elapsedClip} />}
      <Labels drawing={drawing} relationOf={relationOf} />
      {!drawing.crowded && <Heads arrows={drawing.arrows} viewport={viewport} />}
    </>
  );
}
