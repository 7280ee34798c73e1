/** Derives all that a Defend shows from the saved play, the recorded verdicts and the state of its flow. */

import { useMachine } from '@xstate/react';
import { useEffect, useMemo } from 'react';
import { type Design, getInitialDesign, listDesigns } from '#/course/puzzles/defend';
import { getTrialResults, isSolvedBy, isSoundDesign } from '#/course/puzzles/solution';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { defendMachine } from './defend-machine';
import type { PuzzlePanelProps } from './puzzle-panel-props';
import { usePendingResult } from './use-pending-result';
import { useTrial } from './use-trial';

export function useDefend({ loaded, saved, onChange, onPendingChange }: PuzzlePanelProps<DefendPuzzle>) {
  const { puzzle, solution } = loaded;
  const designs = useMemo(() => listDesigns(puzzle), [puzzle]);
  const initialDesign = useMemo(() => getInitialDesign(puzzle), [puzzle]);
  const tried = saved.moves.flatMap((id) => designs.find((design) => design.id === id) ?? []);
  const [flow, send] = useMachine(defendMachine);
  const { seenTrials } = flow.context;
  const isWatching = flow.matches('watching');
  const isSolved = isSolvedBy(loaded, saved.moves);
  const asksPrediction = Boolean(puzzle.isDilemma) && saved.prediction === undefined && tried.length === 0;
  const countFailures = ({ id }: Design) =>
    getTrialResults(solution, id).filter(({ holds }) => !holds).length;

  /** A design that fails goes straight to its failure, unless it is a dilemma's, whose merit must be seen too. */
  function watch(design: Design): void {
    const failure = getTrialResults(solution, design.id).findIndex(({ holds }) => !holds);
    send({ type: 'watch', design, trialIndex: puzzle.isDilemma ? 0 : Math.max(0, failure) });
  }

  const lastDesign = isSolved || puzzle.choices.length > 1 ? tried.at(-1) : undefined;
  const design = flow.context.design ?? lastDesign ?? initialDesign;
  const lastTrial = puzzle.trials.length - 1;
  const [restingTrial, restingMoment] = isSolved ? ([lastTrial, 'end'] as const) : ([0, 'start'] as const);
  const trialIndex = isWatching ? flow.context.trialIndex : restingTrial;
  const trial = useTrial(loaded, design, trialIndex, isWatching ? 'playing' : restingMoment);

  const isNewlySeen = trial.playback?.state === 'ended' && !seenTrials.includes(trialIndex);
  useEffect(() => {
    if (isNewlySeen) send({ type: 'end trial' });
  }, [isNewlySeen, send]);

  // The page marks a puzzle with a `best` as solved, which would give the result away while a trial plays.
  const isWinDue =
    isSolved && !isSolvedBy(loaded, saved.best ?? []) && (!isWatching || seenTrials.includes(lastTrial));
  useEffect(() => {
    if (isWinDue) onChange({ ...saved, best: saved.moves });
  }, [isWinDue, saved, onChange]);
  // A puzzle that is played again already has a `best`, so its mark can improve at once.
  usePendingResult(isWatching && !seenTrials.includes(lastTrial), onPendingChange);

  return {
    ...trial,
    puzzle,
    definitions: loaded.definitions,
    design,
    trialIndex,
    results: getTrialResults(solution, design.id),
    seenTrials,
    hasNextTrial: trialIndex < lastTrial && (puzzle.isDilemma || isSoundDesign(solution, design.id)),
    isSolved,
    asksPrediction,
    isDamaged: tried.length < saved.moves.length,
    tried,
    /** The untried design that comes closest to holding. */
    falseFix: designs
      .filter((other) => countFailures(other) > 0 && !tried.includes(other))
      .toSorted((a, b) => countFailures(a) - countFailures(b))[0],
    hint: flow.matches({ choosing: 'hint' })
      ? puzzle.hints[(saved.hints - 1) % puzzle.hints.length]
      : undefined,
    send,
    watch,
    /** In a dilemma, the first design that is chosen is also the prediction that it always works. */
    commit(chosen: Design): void {
      const moves = [...tried.filter((other) => other !== chosen), chosen].map(({ id }) => id);
      onChange(asksPrediction ? { ...saved, moves, prediction: 'possible' } : { ...saved, moves });
      watch(chosen);
    },
    /** Ends a dilemma with a table of all designs, so that the learner needn't watch each. */
    compareDesigns(): void {
      onChange({ ...saved, moves: [...new Set([...tried, ...designs])].map(({ id }) => id) });
      send({ type: 'stop watching' });
    },
    predictImpossible: () => onChange({ ...saved, prediction: 'impossible' }),
    showHint(): void {
      send({ type: 'ask for hint' });
      onChange({ ...saved, hints: saved.hints + 1 });
    },
  };
}

export type DefendState = ReturnType<typeof useDefend>;
