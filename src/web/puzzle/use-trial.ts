/** Plays one trial of a defence: the solver's attack, or a bad day. */

import { useMemo } from 'react';
import { getTrialVariant } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import type { RunSetup } from '#/course/puzzles/live';
import { getTrialOutcome } from '#/course/puzzles/outcome';
import { getTrialResults, type LoadedPuzzle, type TrialResult } from '#/course/puzzles/solution';
import { getDayEnding } from '#/course/puzzles/timed-ending';
import type { DefendPuzzle, Trial } from '#/course/schema/puzzle';
import { createTimedPlayer } from './create-timed-player';
import type { Showing } from './defend-machine';
import { getHistory } from './history/get-history';
import type { HistorySource } from './history/HistoryView';
import { type Playback, useMovePlayback, useTimedPlayback } from './playback';

function prepareTrial(loaded: LoadedPuzzle<DefendPuzzle>, { defence, part }: Showing, index: number) {
  const { puzzle, module } = loaded;
  const trial = puzzle.trials[index] as Trial;
  const scenario = { ...puzzle.scenario, runLength: 'fixed' } as const;
  const setup: RunSetup = { scenario, variant: getTrialVariant(puzzle, defence, trial), commands: [] };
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
    const atUs = part === 'end' ? (stopUs ?? scenario.stop.atUs) : choiceUs;
    return { ...common, outcome, stopUs, player: createTimedPlayer(setup, module, atUs) };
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
) {
  const prepared = useMemo(
    () => (index === null ? null : prepareTrial({ puzzle, solution, module }, showing, index)),
    [puzzle, solution, module, showing, index],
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
