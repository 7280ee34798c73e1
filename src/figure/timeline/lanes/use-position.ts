/** What a picture of lanes is given: its room, and the run as it is at the cursor. */

import { useMemo, useState } from 'react';
import { useRun, useRunState } from '../../run';
import type { Overlay } from '../events/overlay';
import { TraceReader } from '../events/trace-reader';
import { useTimeAxis } from './AxisPicture';
import type { Position } from './drawing';
import { getNodeStatusHistory } from './node-status';

export interface LanesDiagramProps {
  /** Marks and labels that a consistency checker adds to the calls. */
  overlay?: Overlay | undefined;
  /** From where to where it reaches; all the room there is, if nobody says. */
  top?: number | undefined;
  bottom?: number | undefined;
}

/** The run as it is at the cursor, in the form that lanes read. */
export function usePosition(): Position {
  const run = useRun();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const { viewport } = useTimeAxis();
  const [reader] = useState(() => new TraceReader());
  const trace = run.trace();
  const view = run.view();
  return useMemo(
    () => ({
      ...reader.read(run, trace, viewport),
      standing: getNodeStatusHistory(trace, run.laneLabels ?? {}),
      callText: run.laneLabels?.call,
      ...{ trace, at: view.at, messages: view.messages, shared: Boolean(run.loadChecker) },
    }),
    [run, trace, view, viewport, reader],
  );
}
