/** Shows one trial of a design: the solver's attack, or a bad day. */

import { type ReactNode, useMemo } from 'react';
import { type Design, getTrialVariant, isAttack } from '#/course/puzzles/defend';
import { describeOutcome } from '#/course/puzzles/describe-play';
import { findAttack } from '#/course/puzzles/find-attack';
import { getTrialOutcome } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { getDayEnding } from '#/course/puzzles/timed-ending';
import type { DefendPuzzle, Trial } from '#/course/schema/puzzle';
import { RunProvider } from '#/web/figure/run';
import { animationTicker, Player } from '#/web/player';
import { attachUnits } from '#/web/ui';
import { getHistory } from './history/get-history';
import type { HistorySource } from './history/HistoryView';
import { PlayStage } from './PlayStage';
import { RunProgress, useMovePlayback, useTimedPlayback } from './playback';
import { RunStage } from './RunStage';

/**
 * @param moment Whether the trial stands at its start, plays, or stands at its end.
 * @returns `playback` is null unless it plays. `caption` says what is happening meanwhile, and `outcome` how it ended.
 */
export function useTrial(
  { puzzle, solution, module }: LoadedPuzzle<DefendPuzzle>,
  design: Design,
  index: number,
  moment: 'start' | 'playing' | 'end',
) {
  const trial = puzzle.trials[index] as Trial;
  const attack = useMemo(
    () => findAttack({ puzzle, solution, module }, design, index),
    [puzzle, solution, module, design, index],
  );
  const viewpoint = moment === 'start' ? puzzle.viewpoint : undefined;
  const player = useMemo(() => {
    if (isAttack(trial)) return null;
    const scenario = { ...puzzle.scenario, runLength: 'fixed' } as const;
    const atUs = moment === 'end' ? scenario.stop.atUs : (viewpoint?.atUs ?? scenario.tryStartUs ?? 0);
    // The first world has already happened out of sight, and its colours would give that away.
    const shownTrial = viewpoint ? (puzzle.trials.at(-1) as typeof trial) : trial;
    const variant = getTrialVariant(puzzle, design, shownTrial);
    return new Player({ scenario, module, variant, opening: { atUs }, ticker: animationTicker });
  }, [puzzle, module, design, trial, moment, viewpoint]);
  const needsEnding = !attack && moment !== 'start';
  const ending = useMemo(
    () => (needsEnding ? getDayEnding(puzzle, module, design, trial) : null),
    [needsEnding, puzzle, module, design, trial],
  );
  const movePlayback = useMovePlayback(moment === 'playing' ? attack : null);
  const timedPlayback = useTimedPlayback(moment === 'playing' ? player : null, ending?.stopUs);
  const hasEnded = moment === 'end' || (movePlayback ?? timedPlayback)?.state === 'ended';
  const outcome = useMemo(() => {
    if (!hasEnded) return undefined;
    return attack ? getTrialOutcome(puzzle, trial, attack.createJudge()) : ending?.outcome;
  }, [hasEnded, attack, ending, puzzle, trial]);
  const timed = useMemo(
    () => (hasEnded && ending ? getHistory(ending, trial.title) : undefined),
    [hasEnded, ending, trial],
  );
  const history = useMemo((): HistorySource | undefined => {
    if (!hasEnded) return undefined;
    return attack ? { kind: 'diagram', play: attack } : timed;
  }, [hasEnded, attack, timed]);

  if (attack) {
    const play = movePlayback?.play ?? (moment === 'end' ? attack : (attack.path[0] as Play));
    const caption: ReactNode = <p>{attachUnits(describeOutcome(play) || 'The attack begins.')}</p>;
    return {
      playback: movePlayback,
      outcome,
      history,
      caption,
      stage: <PlayStage play={play} outcome={outcome} />,
    };
  }
  return {
    playback: timedPlayback,
    outcome,
    history,
    caption: (
      <RunProvider value={player}>
        <p>{trial.title}…</p>
        <RunProgress />
      </RunProvider>
    ),
    stage: (
      <RunProvider value={player}>
        <RunStage hasEnded={hasEnded} reaction={outcome?.reaction} visibleNodes={viewpoint?.nodes} />
      </RunProvider>
    ),
  };
}
