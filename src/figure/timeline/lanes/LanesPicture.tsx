/**
 * A lane for each node, on the time axis around it. React draws what an event adds; in between only the clip that ends at
 * the head moves, and the heads of messages on their way.
 */

import { useMemo } from 'react';
import { useRun } from '../../run';
import { useRelation } from '../tape/relation';
import { Skylines } from '../tape/Skylines';
import { useTimeAxis } from './AxisPicture';
import { Calls } from './Calls';
import { drawingOf } from './drawing';
import { Labels } from './Labels';
import { Cuts, LaneLines, Names } from './LaneLines';
import { Heads, Lines } from './Messages';
import { type LanesPictureProps, usePosition } from './position';
import { Reigns } from './Reigns';
import { rowsOf, skylineRows } from './rows';
import { TruthPicture } from './TruthPicture';

/** One client and one server are shown by what the one knows and the other did; anything else by its lanes. */
export function LanesPicture(props: LanesPictureProps) {
  const { scenario } = useRun();
  const Picture = scenario.truth && scenario.nodes.length === 2 ? TruthPicture : NodeLanes;
  return <Picture {...props} />;
}

/** Lanes with less between them have no room for the heads of arrows. */
const CLOSE = 22;

function NodeLanes({ top, bottom, overlay }: LanesPictureProps) {
  const run = useRun();
  const { scenario } = run;
  const axis = useTimeAxis();
  const { frame, past } = axis;
  const place = useMemo(
    () => ({ frame, top: top ?? axis.top, bottom: bottom ?? axis.bottom }),
    [frame, top, bottom, axis],
  );
  const position = usePosition();
  const busy = run.metered === true || position.traffic !== null;
  const rows = useMemo(
    () => (busy ? skylineRows : rowsOf)(scenario, place.top, place.bottom),
    [scenario, place, busy],
  );
  const drawing = useMemo(
    () => drawingOf(position, scenario, place, rows, { ofCalls: overlay?.wishes }),
    [position, scenario, place, rows, overlay],
  );
  const relationOf = useRelation();
  const lines = { rows, drawing, axis };
  return (
    <>
      <Cuts {...lines} top={place.top} bottom={place.bottom + 4} />
      <Names rows={rows} room={frame.left - 6} />
      <LaneLines {...lines} />
      {drawing.traffic ? (
        <Skylines
          traffic={drawing.traffic}
          frame={frame}
          lanes={{ lanes: rows, top: place.top, axis: place.bottom, height: place.bottom }}
          past={past}
        />
      ) : (
        <Lines
          arrows={drawing.arrows}
          crowded={drawing.crowded}
          frame={frame}
          past={past}
          relationOf={relationOf}
          plain={(rows[1]?.y ?? 100) - (rows[0]?.y ?? 0) < CLOSE}
        />
      )}
      <Reigns reigns={position.standing.reigns} rows={rows} frame={frame} past={past} />
      <Calls calls={drawing.calls} right={frame.right} past={past} relationOf={relationOf} />
      {overlay && <overlay.Marks calls={drawing.calls} frame={frame} past={past} />}
      <Labels drawing={drawing} relationOf={relationOf} />
      {!drawing.crowded && <Heads arrows={drawing.arrows} frame={frame} />}
    </>
  );
}
