/** The timeline of the trial on a Defend's stage. An attack has no durations, so its axis counts moves. */

import { useMemo, useRef } from 'react';
import { listScriptedBars } from '#/course/puzzles/fault-bars';
import { getStartUs } from '#/course/puzzles/fault-spans';
import { Judge } from '#/course/puzzles/judge';
import { readLaneDiagram } from '#/course/puzzles/lane-diagram';
import type { Play } from '#/course/puzzles/play';
import type { TimelineSpec } from '#/course/schema/puzzle';
import type { Entry } from '#/engine/sim';
import type { Player } from '#/web/player';
import { RunProvider } from '#/web/stage/run';
import { type Playhead, Timeline, type TimelineProps } from '#/web/timeline/Timeline';
import { RunChart } from '../chart/RunChart';
import type { MovePlayback } from '../playback/playback';
import { useAxisEnd, usePlayhead } from '../playback/use-playhead';
import type { DefendState } from './use-defend';

interface CommonProps extends Pick<TimelineProps, 'extent'> {
  spec: TimelineSpec | undefined;
}

/** Returns a play's trace with move numbers for times. The events of a move share the step that leads to its number. */
function countSteps({ trace, path }: Play): readonly Entry[] {
  const ends = path.map(({ view }) => view.index);
  return trace.map((entry) => {
    const move = ends.findIndex((end) => entry.event <= end);
    const [before = 0, last = 0] = [ends[move - 1], ends[move]];
    return { ...entry, at: move === 0 ? 0 : move - (last - entry.event) / (last - before) };
  });
}

function AttackTimeline({
  attack,
  playback,
  spec,
  extent,
}: CommonProps & { attack: Play; playback: MovePlayback }) {
  const { diagram, faults } = useMemo(() => {
    const { module } = attack.network;
    const scenario = { ...attack.network.scenario, tryStartUs: 0 };
    const trace = countSteps(attack);
    const source = { scenario, module, trace, view: attack.view, judge: attack.createJudge() };
    return {
      diagram: spec && readLaneDiagram(spec, source),
      faults: listScriptedBars(scenario, module, trace),
    };
  }, [attack, spec]);
  const latest = useRef(playback);
  // Each move renders the timeline again, so there are no frames to subscribe to.
  latest.current = playback;
  const playhead = useMemo(
    (): Playhead => ({
      end: attack.moves.length,
      get: () => latest.current.play.moves.length,
      subscribe: () => () => {},
      seek: (value) => latest.current.seek(Math.round(value)),
    }),
    [attack],
  );
  const axis = { from: 0, to: Math.max(1, attack.moves.length), unit: 'steps' } as const;
  // Before the learner has chosen, the attack would give the answer away.
  return (
    <Timeline
      axis={axis}
      playhead={playhead}
      extent={extent === 'faint' ? 'played' : extent}
      diagram={diagram}
      faults={faults}
    />
  );
}

function DayTimeline({ state, player, spec, extent }: CommonProps & { state: DefendState; player: Player }) {
  const { puzzle, flow, runs } = state;
  const [{ setup, stopUs, trial, index }, other] = runs;
  const isSliding = flow.matches('sliding');
  const { history, diagram, faults } = useMemo(() => {
    const { scenario } = setup;
    const { module } = player;
    const run = player.finishedRun();
    const judge = new Judge(scenario, module, run, true);
    return {
      history: run.history,
      diagram: spec && readLaneDiagram(spec, { scenario, module, judge, trace: run.trace, view: run.view }),
      // The faults of two worlds differ, and one bar can't stand for both.
      faults: puzzle.viewpoint ? [] : listScriptedBars(scenario, module, run.trace),
    };
  }, [puzzle, player, setup, spec]);
  const playhead = usePlayhead(player, stopUs, other?.player);
  const endUs = puzzle.chart ? setup.scenario.stop.atUs : Math.max(playhead.end, spec?.untilUs ?? 0);
  const to = useAxisEnd(endUs, isSliding);
  const chart = puzzle.chart && (
    <RunChart
      chart={puzzle.chart}
      limits={trial.limits}
      trialIndex={index}
      untilUs={to}
      history={extent === 'whole' || runs[0].hasEnded ? history : undefined}
      isPreview={isSliding}
    />
  );
  return (
    <RunProvider value={player}>
      <Timeline
        axis={{ from: getStartUs(setup.scenario), to, unit: 'time' }}
        playhead={playhead}
        extent={extent}
        diagram={diagram}
        chart={chart}
        keyMomentAt={state.keyMoment?.atUs}
        reservesFaultRows={puzzle.trials.length > 1 && !puzzle.viewpoint && !puzzle.chart}
        faults={faults}
      />
    </RunProvider>
  );
}

/** @param isSlim Leaves out the lanes. Two worlds never have any. */
export function TrialTimeline({ state, isSlim }: { state: DefendState; isSlim: boolean | undefined }) {
  const { puzzle, flow, runs } = state;
  const { attack, movePlayback, player } = runs[0];
  const spec = isSlim || puzzle.viewpoint ? undefined : puzzle.timeline;
  const ownExtent = flow.matches('testing') ? 'played' : 'whole';
  const extent = flow.matches('choosing') ? 'faint' : ownExtent;
  if (attack && movePlayback)
    return <AttackTimeline attack={attack} playback={movePlayback} spec={spec} extent={extent} />;
  return player && <DayTimeline state={state} player={player} spec={spec} extent={extent} />;
}
