/** Plays one trial of a defence: the solver's attack, or a bad day. */

import { useMemo } from 'react';
import { findAttack } from '#/course/puzzles/find-attack';
import { getTrialOutcome } from '#/course/puzzles/outcome';
import { getTrialResults, type LoadedPuzzle, type TrialResult } from '#/course/puzzles/solution';
import { getDayEnding } from '#/course/puzzles/timed-ending';
import type { DefendPuzzle, Trial } from '#/course/schema/puzzle';
import { createTimedPlayer } from './create-timed-player';
import type { Showing } from './defend-machine';
import { getHistory } from './history/get-history';
import type { HistorySource } from './history/HistoryView';
import type { LastFrameCache } from './last-frame-cache';
import { type Playback, useMovePlayback, useTimedPlayback } from './playback';
import { setUpTrial, toTrialStop } from './slider-stops';

function prepareTrial(
  loaded: LoadedPuzzle<DefendPuzzle>,
  { defence, part }: Showing,
  index: number,
  lastFrames: LastFrameCache,
) {
  const { puzzle, module } = loaded;
  const trial = puzzle.trials[index] as Trial;
  const setup = setUpTrial(puzzle, defence, index);
  const attack = findAttack(loaded, defence, index);
  const common = { trial, index, setup, attack };
  if (attack) {
    const outcome = part === 'problem' ? undefined : getTrialOutcome(puzzle, trial, attack.createJudge());
    return { ...common, outcome, player: null, stopUs: null, ending: null };
  }
  const choiceUs = puzzle.viewpoint?.atUs;
  if (part === 'problem' && choiceUs !== undefined)
    return {
      ...common,
      outcome: undefined,
      player: createTimedPlayer(setup, module),
      stopUs: choiceUs,
      ending: null,
    };
  const open = ({ outcome, stopUs }: NonNullable<TrialResult['ending']>) => {
    const player =
      part === 'end'
        ? lastFrames.getPlayer(toTrialStop(puzzle, defence, index, stopUs))
        : createTimedPlayer(setup, module, choiceUs);
    return { ...common, outcome, stopUs, player };
  };
  const recorded = getTrialResults(loaded.solution, defence.id)[index]?.ending;
  if (recorded) return { ...open(recorded), ending: null };
  const ending = getDayEnding(puzzle, module, defence, trial);
  return { ...open(ending), ending };
}

/** @returns Null without an index. `outcome` and `history` are set once the stage shows the trial's end. */
export function useTrial(
  { puzzle, solution, module }: LoadedPuzzle<DefendPuzzle>,
  showing: Showing,
  index: number | null,
  lastFrames: LastFrameCache,
) {
  const prepared = useMemo(
    () => (index === null ? null : prepareTrial({ puzzle, solution, module }, showing, index, lastFrames)),
    [puzzle, solution, module, showing, index, lastFrames],
  );
  const { attack = null, player = null, stopUs, ending } = prepared ?? {};
  const movePlayback = useMovePlayback(
    attack,
    ({ problem: 'paused', run: 'playing', end: 'ended' } as const)[showing.part],
  );
  const timedPlayback = useTimedPlayback(player, stopUs);
  const playback = movePlayback ?? timedPlayback;
  const hasEnded = playback?.state === 'ended';
  const needsHistory = hasEnded && showing.part !== 'problem';
  const title = prepared?.trial.title;
  const history = useMemo((): HistorySource | undefined => {
    if (!needsHistory) return undefined;
    if (attack) return { kind: 'diagram', play: attack };
    return ending ? getHistory(ending, title) : undefined;
  }, [needsHistory, attack, ending, title]);
  return (
    prepared && {
      ...prepared,
      play: movePlayback?.play,
      playback: playback as Playback,
      hasEnded,
      outcome: hasEnded ? prepared.outcome : undefined,
      history,
    }
  );
}

export type TrialRun = NonNullable<ReturnType<typeof useTrial>>;
