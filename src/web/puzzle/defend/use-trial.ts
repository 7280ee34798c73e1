/** Plays one trial of a defence: the solver's attack, or a bad day. */

import { useMemo } from 'react';
import { getTrialVariant } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import { getTrialOutcome } from '#/course/puzzles/outcome';
import { getTrialResults, type LoadedPuzzle } from '#/course/puzzles/solution';
import { getDayEnding } from '#/course/puzzles/timed-ending';
import type { DefendPuzzle, Trial } from '#/course/schema/puzzle';
import type { RunSetup } from '#/engine/runs/record-run';
import { cacheRuns } from '../playback/cache-runs';
import { createTimedPlayer } from '../playback/create-timed-player';
import { type Playback, useMovePlayback, useTimedPlayback } from '../playback/playback';
import type { Showing } from './defend-machine';

function prepareTrial(loaded: LoadedPuzzle<DefendPuzzle>, { defence, part }: Showing, index: number) {
  const { puzzle, module } = loaded;
  const trial = puzzle.trials[index] as Trial;
  const setup: RunSetup = {
    scenario: { ...puzzle.scenario, runLength: 'fixed' },
    variant: getTrialVariant(puzzle, defence, trial),
    commands: [],
  };
  const attack = findAttack(loaded, defence, index);
  const common = { trial, index, setup, attack };
  if (attack) {
    const outcome = part === 'problem' ? undefined : getTrialOutcome(puzzle, trial, attack.createJudge());
    return { ...common, outcome, player: null, stopUs: null };
  }
  const choiceUs = puzzle.viewpoint?.atUs;
  if (part === 'problem' && choiceUs !== undefined)
    return {
      ...common,
      outcome: undefined,
      player: createTimedPlayer(setup, module),
      stopUs: choiceUs,
    };
  const { outcome, stopUs } =
    getTrialResults(loaded.solution, defence.id)[index]?.ending ??
    getDayEnding(puzzle, module, defence, trial);
  const player = createTimedPlayer(setup, module, part === 'end' ? (stopUs ?? Infinity) : choiceUs);
  return { ...common, outcome, stopUs, player };
}

/** @returns Null without an index. `outcome` is set once the stage shows the trial's end. */
export function useTrial(
  { puzzle, solution, module }: LoadedPuzzle<DefendPuzzle>,
  showing: Showing,
  index: number | null,
  isSliding: boolean,
) {
  const prepare = useMemo(() => {
    const simulate = (showing: Showing, index: number) =>
      prepareTrial({ puzzle, solution, module }, showing, index);
    return isSliding ? cacheRuns(simulate, ({ defence }) => defence.id) : simulate;
  }, [puzzle, solution, module, isSliding]);
  const prepared = useMemo(
    () => (index === null ? null : prepare(showing, index)),
    [prepare, showing, index],
  );
  const { attack = null, player = null, stopUs } = prepared ?? {};
  const movePlayback = useMovePlayback(
    attack,
    ({ problem: 'paused', run: 'playing', end: 'ended' } as const)[showing.part],
  );
  const timedPlayback = useTimedPlayback(player, stopUs);
  const playback = movePlayback ?? timedPlayback;
  const hasEnded = playback?.state === 'ended';
  return (
    prepared && {
      ...prepared,
      play: movePlayback?.play,
      playback: playback as Playback,
      hasEnded,
      outcome: hasEnded ? prepared.outcome : undefined,
      movePlayback,
    }
  );
}

export type TrialRun = NonNullable<ReturnType<typeof useTrial>>;
