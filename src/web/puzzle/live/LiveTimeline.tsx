/** The timeline of a system that takes faults, on which the learner moves them. */

import { max } from 'd3-array';
import { useMemo } from 'react';
import { type FaultBar, listMoveBars } from '#/course/puzzles/fault-bars';
import { getLatestEdgeUs, getStartUs, placeFaults } from '#/course/puzzles/fault-spans';
import type { LaneDiagram } from '#/course/puzzles/lane-diagram';
import { readTryDiagram } from '#/course/puzzles/live';
import { type FaultSpan, isLasting, type LiveMove } from '#/course/puzzles/live-moves';
import { RunProvider } from '#/web/stage/run';
import type { SpanEditor } from '#/web/timeline/FaultTracks';
import { type Playhead, Timeline } from '#/web/timeline/Timeline';
import { RunChart } from '../chart/RunChart';
import { useAxisEnd, usePlayhead } from '../playback/use-playhead';
import type { LiveRun } from './use-live-run';

/** The share of the axis that stays free after the last end of a fault, so that it can be dragged later, and for the last labels. */
const ROOM_AFTER_FAULTS = 0.12;

interface LiveTimelineProps {
  run: LiveRun;
  /** Leaves out the lanes. */
  isSlim?: boolean | undefined;
  /** Draws attention to the ends of the faults. */
  isAboutTiming?: boolean | undefined;
  /** Leaves the faults where they are. */
  isReadOnly?: boolean | undefined;
  /** Take the place of the system's own lanes, and of the bars of its moves. */
  diagram?: LaneDiagram | undefined;
  faults?: readonly FaultBar[] | undefined;
}

const formatSpans = (moves: readonly LiveMove[]) =>
  JSON.stringify(moves.filter(isLasting).flatMap(({ span }) => span ?? []));

function createSpanEditor(run: LiveRun, isSuggested: boolean): SpanEditor {
  const { system, committedMoves: moves } = run;
  const withSpan = (bar: FaultBar, span: FaultSpan) =>
    placeFaults(system, moves, bar.moves.filter(isLasting), span);
  return {
    latestUs: getLatestEdgeUs(system),
    isSuggested,
    isDragging: run.isPreview && formatSpans(run.moves) !== formatSpans(moves),
    preview: (bar, span) => run.preview(span && withSpan(bar, span)),
    change(bar, span) {
      const movedUs = span.fromUs === bar.span.fromUs ? (span.toUs ?? span.fromUs) : span.fromUs;
      run.change(withSpan(bar, span), { ...run.resumeAt(movedUs), isKnown: true });
    },
    remove: (bars) =>
      run.change(
        moves.filter((move) => !bars.some((bar) => bar.moves.some((own) => own === move))),
        run.resumeAt(Math.round(run.player.now())),
      ),
  };
}

export function LiveTimeline({
  run,
  isSlim,
  isAboutTiming = false,
  isReadOnly,
  ...props
}: LiveTimelineProps) {
  const { system, player, setup, moves, committedMoves, ending, judge, isPreview, send } = run;
  const { module } = player;
  const spec = isSlim ? undefined : system.timeline;
  const diagram = useMemo(
    () => (spec && ending ? readTryDiagram(system, module, moves, ending.finished) : undefined),
    [spec, system, module, moves, ending],
  );
  const isTilted = isPreview && moves.some(({ type }) => type === 'slider' || type === 'delay');
  const baseline = useMemo(() => {
    const switchedOff = committedMoves.filter(({ type }) => type === 'off');
    return spec && isTilted ? readTryDiagram(system, module, switchedOff) : undefined;
  }, [spec, isTilted, system, module, committedMoves]);
  const faults = props.faults ?? listMoveBars(system, module, committedMoves, player.recording.trace);
  const own = usePlayhead(player, run.stopUs);
  const playhead = useMemo(
    (): Playhead => ({
      ...own,
      seek(atUs, isDragging) {
        own.seek(atUs, isDragging);
        if (!isDragging) send({ type: 'hold', atUs: atUs < own.end ? Math.round(atUs) : null });
      },
    }),
    [own, send],
  );
  const from = getStartUs(system.scenario);
  const lastEdgeUs =
    max(faults, ({ span, editing }) => (editing === 'none' ? from : (span.toUs ?? span.fromUs))) ?? from;
  const addRoom = (atUs: number) => Math.round(from + (atUs - from) / (1 - ROOM_AFTER_FAULTS));
  const wantedUs = Math.max(
    system.chart ? setup.scenario.stop.atUs : playhead.end,
    spec?.untilUs ?? (props.diagram ? addRoom(playhead.end) : 0),
    addRoom(lastEdgeUs),
  );
  const to = useAxisEnd(wantedUs, isPreview);
  const extent = judge ? 'whole' : 'played';
  return (
    <RunProvider value={player}>
      <Timeline
        axis={{ from, to, unit: 'time' }}
        playhead={playhead}
        extent={run.isUntouched ? 'faint' : extent}
        diagram={props.diagram ?? diagram}
        baseline={baseline}
        chart={
          system.chart &&
          !(isSlim && system.lab) && (
            <RunChart
              chart={system.chart}
              untilUs={to}
              history={judge ? ending?.finished.history : undefined}
              isPreview={isPreview}
            />
          )
        }
        faults={faults}
        editor={isReadOnly ? undefined : createSpanEditor(run, isAboutTiming && run.hasEnded && !isPreview)}
        moments={system.moments?.map(({ atUs }) => atUs)}
        needsStage={run.isAiming}
      />
    </RunProvider>
  );
}
