/** Shows one trial of a design: the solver's attack, or a bad day. */

import { type ReactNode, useMemo, useState } from 'react';
import { type Design, getTrialVariant, isAttack, listDesigns, startAttack } from '#/course/puzzles/defend';
import { describeOutcome } from '#/course/puzzles/describe-play';
import type { Play } from '#/course/puzzles/play';
import { getTrialResults, type LoadedPuzzle } from '#/course/puzzles/solution';
import type { DefendPuzzle, Trial } from '#/course/schema/puzzle';
import { RunProvider } from '#/web/figure/run';
import { Stage } from '#/web/figure/stage/Stage';
import { animationTicker, Player } from '#/web/player';
import { attachUnits } from '#/web/ui';
import { PlayStage } from './PlayStage';
import { RunProgress, useMovePlayback, useTimedPlayback } from './playback';

const MAX_DRAIN_MOVES = 4;

/** Delivers what still waits, oldest first, so that a failed attack doesn't end in mid-request. */
function drain(play: Play, maxMoves = MAX_DRAIN_MOVES): Play {
  const delivery = play.listMoves().find(({ type }) => type === 'deliver');
  return delivery && maxMoves > 0 ? drain(play.after(delivery), maxMoves - 1) : play;
}

/** Returns the attack on a design. If none succeeds, it is the one on another design that gets furthest here. */
function findAttack(
  { puzzle, solution }: LoadedPuzzle<DefendPuzzle>,
  start: Play,
  design: Design,
  trial: number,
): Play {
  const getMoves = ({ id }: Design) => getTrialResults(solution, id)[trial]?.moves;
  const own = getMoves(design);
  if (own) return start.replay(own);
  const furthest = listDesigns(puzzle)
    .map((other) => (getMoves(other) ?? []).reduce((play, id) => play.tryReplay([id]) ?? play, start))
    .reduce((longest, play) => (play.moves.length >= longest.moves.length ? play : longest));
  return drain(furthest);
}

/**
 * @param moment Whether the trial stands at its start, plays, or stands at its end.
 * @returns `playback` is null unless it plays. `caption` says what is happening meanwhile.
 */
export function useTrial(
  { puzzle, solution, module }: LoadedPuzzle<DefendPuzzle>,
  design: Design,
  index: number,
  moment: 'start' | 'playing' | 'end',
) {
  const trial = puzzle.trials[index] as Trial;
  const attack = useMemo(
    () =>
      isAttack(trial)
        ? findAttack({ puzzle, solution, module }, startAttack(puzzle, module, design, trial), design, index)
        : null,
    [puzzle, solution, module, design, trial, index],
  );
  const player = useMemo(() => {
    if (isAttack(trial)) return null;
    const scenario = { ...puzzle.scenario, runLength: 'fixed' } as const;
    const atUs = moment === 'end' ? scenario.stop.atUs : (scenario.tryStartUs ?? 0);
    const variant = getTrialVariant(puzzle, design, trial);
    return new Player({ scenario, module, variant, opening: { atUs }, ticker: animationTicker });
  }, [puzzle, module, design, trial, moment]);
  const movePlayback = useMovePlayback(moment === 'playing' ? attack : null);
  const timedPlayback = useTimedPlayback(moment === 'playing' ? player : null);
  const [shown, setShown] = useState<Play | null>(null);

  if (attack) {
    const play = movePlayback?.play ?? (moment === 'end' ? attack : (attack.path[0] as Play));
    const caption: ReactNode = (
      <p>{attachUnits((shown && describeOutcome(shown)) || 'The attack begins.')}</p>
    );
    return { playback: movePlayback, caption, stage: <PlayStage play={play} onShown={setShown} /> };
  }
  return {
    playback: timedPlayback,
    caption: (
      <RunProvider value={player}>
        <p>{trial.title}…</p>
        <RunProgress />
      </RunProvider>
    ),
    stage: (
      <RunProvider value={player}>
        <Stage />
      </RunProvider>
    ),
  };
}
