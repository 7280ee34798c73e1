/** The timeline of the trial on a Defend's stage. */

import { cross } from 'd3-array';
import { useMemo } from 'react';
import { getInitialDefence, listDefences } from '#/course/puzzles/defend';
import { listScriptedBars } from '#/course/puzzles/fault-bars';
import { getStartUs } from '#/course/puzzles/fault-spans';
import { findAttack } from '#/course/puzzles/find-attack';
import { Judge } from '#/course/puzzles/judge';
import { readLaneDiagram } from '#/course/puzzles/lane-diagram';
import { mergeVariants } from '#/course/puzzles/merge-variants';
import { judgeDay } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import { getStepTrace, readPlayDiagram } from '#/course/puzzles/play-diagram';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { DefendPuzzle, TimelineSpec } from '#/course/schema/puzzle';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Player } from '#/web/player';
import { PlayerProvider } from '#/web/stage/player-context';
import { Timeline, type TimelineProps } from '#/web/timeline/Timeline';
import { fitAxisEnd } from '#/web/timeline/timeline-range';
import { RunChart } from '../chart/RunChart';
import type { MovePlayback } from '../playback/playback';
import { StepTimeline } from '../playback/StepTimeline';
import { useAxisEnd, usePlayhead } from '../playback/use-playhead';
import type { DefendState } from './use-defend';

interface CommonProps extends Pick<TimelineProps, 'extent' | 'reservedRows'> {
  spec: TimelineSpec | undefined;
}

function AttackTimeline({
  attack,
  playback,
  spec,
  extent,
  reservedRows,
}: CommonProps & { attack: Play; playback: MovePlayback }) {
  const { diagram, faults } = useMemo(() => {
    const { scenario, module } = attack.network;
    return {
      diagram: spec && readPlayDiagram(attack, spec),
      faults: listScriptedBars(scenario, module, getStepTrace(attack)),
    };
  }, [attack, spec]);
  // Before the learner has chosen, the attack would give the answer away.
  return (
    <StepTimeline
      play={attack}
      playback={playback}
      extent={extent === 'faint' ? 'played' : extent}
      diagram={diagram}
      faults={faults}
      reservedRows={reservedRows}
    />
  );
}

function DayTimeline({
  state,
  player,
  spec,
  extent,
  reservedRows,
}: CommonProps & { state: DefendState; player: Player }) {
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
  const from = getStartUs(setup.scenario);
  const wantedUs = spec?.untilUs ?? 0;
  const endUs = puzzle.chart ? setup.scenario.stop.atUs : fitAxisEnd(from, playhead.end, wantedUs);
  // The runs under a held slider share one axis.
  const to = Math.max(useAxisEnd(endUs, isSliding), isSliding ? wantedUs : 0);
  const chart = puzzle.chart && (
    <RunChart
      chart={puzzle.chart}
      limits={trial.limits}
      trialIndex={index}
      untilUs={to}
      history={extent !== 'played' || runs[0].hasEnded ? history : undefined}
      isPreview={isSliding}
    />
  );
  return (
    <PlayerProvider value={player}>
      <Timeline
        axis={{ from, to, unit: 'time' }}
        playhead={playhead}
        extent={extent}
        diagram={diagram}
        chart={chart}
        keyMomentAt={state.keyMoment?.atUs}
        reservedRows={reservedRows}
        faults={faults}
      />
    </PlayerProvider>
  );
}

/** Returns the most rows of faults that a trial has, before the fix or with it. */
function countFaultRows(loaded: LoadedPuzzle<DefendPuzzle>): number {
  const { puzzle, module, solution } = loaded;
  if (puzzle.viewpoint) return 0;
  // Runs under load are too slow to simulate for this. They have at most one fault, and a setting gets no row.
  if (puzzle.chart || module.meter) {
    const scripts = puzzle.trials.flatMap(
      ({ variant }) =>
        buildConfig(puzzle.scenario, module, mergeVariants(puzzle.variant, variant)).script ?? [],
    );
    return scripts.some(({ command: { verb } }) => verb !== 'set' && verb !== 'invoke') ? 1 : 0;
  }
  const defences = [
    getInitialDefence(puzzle),
    ...listDefences(puzzle).filter(({ id }) => id === solution.moves[0]),
  ];
  const counts = cross(defences, puzzle.trials, (defence, trial) => {
    const { trace } =
      findAttack(loaded, defence, puzzle.trials.indexOf(trial)) ??
      judgeDay(puzzle, module, defence, trial).run;
    return new Set(listScriptedBars(puzzle.scenario, module, trace).map(({ label }) => label)).size;
  });
  return Math.max(...counts);
}

/** @param isSlim Leaves out the lanes. Two worlds never have any. */
export function TrialTimeline({ state, isSlim }: { state: DefendState; isSlim: boolean | undefined }) {
  const { puzzle, flow, runs } = state;
  const { attack, movePlayback, player } = runs[0];
  const spec = isSlim || puzzle.viewpoint ? undefined : puzzle.timeline;
  const ownExtent = flow.matches('testing') ? 'played' : 'whole';
  const extent = flow.matches('choosing') || flow.matches('concluded') ? 'faint' : ownExtent;
  const { module, solution } = state.loaded;
  const reservedRows = useMemo(
    () => countFaultRows({ puzzle, module, solution }),
    [puzzle, module, solution],
  );
  const common: CommonProps = { spec, extent, reservedRows };
  if (attack && movePlayback) return <AttackTimeline attack={attack} playback={movePlayback} {...common} />;
  return player && <DayTimeline state={state} player={player} {...common} />;
}
