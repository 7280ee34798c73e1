/** What a picture of lanes is given: its room, and the run as it is at the cursor. */

import { useMemo, useState } from 'react';
import { useRun, useRunState } from '../../run';
import type { Overlay } from '../tape/overlay';
import { Reader } from '../tape/reading';
import { useTimeAxis } from './AxisPicture';
import type { Position } from './drawing';
import { standingOf } from './standing';

export interface LanesPictureProps {
  /** What somebody who judges the calls draws over them, and says beside them. */
  overlay?: Overlay | undefined;
  /** From where to where it reaches; all the room there is, if nobody says. */
  top?: number | undefined;
  bottom?: number | undefined;
}

/** The run as it is at the cursor, in the form that lanes read. */
export function usePosition(): Position {
  const run = useRun();
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const { frame } = useTimeAxis();
  const [reader] = useState(() => new Reader());
  const trace = run.trace();
  const view = run.view();
  return useMemo(
    () => ({
      ...reader.read(run, trace, frame),
      standing: standingOf(trace, run.laneWords ?? {}),
      callText: run.laneWords?.call,
      ...{ trace, at: view.at, messages: view.messages, shared: Boolean(run.judges) },
    }),
    [run, trace, view, frame, reader],
  );
}
