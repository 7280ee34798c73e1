/** Derives all that a Defend shows from the saved play, the recorded verdicts and the state of its flow. */

import { useMachine } from '@xstate/react';
import { useEffect, useMemo } from 'react';
import { type Defence, getInitialDefence, getTryMove, isAttack, listDefences } from '#/course/puzzles/defend';
import { Judge } from '#/course/puzzles/judge';
import { findFirstKeyMoment } from '#/course/puzzles/key-moment';
import { failsTrial, judgeDay } from '#/course/puzzles/outcome';
import { getTrialResults, isSolvedBy, isSoundDefence } from '#/course/puzzles/solution';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import type { ProtocolModule } from '#/engine/contracts';
import { useOnLeave } from '../frame/ActiveRegion';
import { recordShownSolution } from '../frame/help';
import { usePendingResult } from '../frame/use-pending-result';
import { combinePlaybacks } from '../playback/playback';
import { useKeyMoment } from '../playback/use-key-moment';
import type { PuzzlePanelProps } from '../puzzle-panel-props';
import { type DefendInput, defendMachine, type Showing } from './defend-machine';
import { type TrialRun, useTrial } from './use-trial';

/** The trials after a defence's first repeat much of it, so they play faster. */
const MAX_LATER_TRIAL_MS = 4_500;

/** Returns the index of the trial that shows what is wrong with a system that starts without any of the options. */
function findUnfixedTrial(puzzle: DefendPuzzle, module: ProtocolModule): number {
  const defence = getInitialDefence(puzzle);
  if (defence.id || puzzle.viewpoint || puzzle.trials.length === 1) return 0;
  const index = puzzle.trials.findIndex(
    (trial) => isAttack(trial) || failsTrial(trial, judgeDay(puzzle, module, defence, trial)),
  );
  return Math.max(0, index);
}

export function useDefend(props: PuzzlePanelProps<DefendPuzzle>) {
  const { loaded, saved, onChange, onPendingChange, startsWithSolution } = props;
  const { puzzle, module, solution } = loaded;
  const defences = useMemo(() => listDefences(puzzle), [puzzle]);
  const tried = saved.moves.flatMap(
    (move) => defences.find((defence) => move === defence.id || move === getTryMove(puzzle, defence)) ?? [],
  );
  const unfixedTrialIndex = useMemo(() => findUnfixedTrial(puzzle, module), [puzzle, module]);
  const isSolved = isSolvedBy(loaded, saved.moves);
  const solutionDefence = defences.find(({ id }) => id === solution.moves[0]) as Defence;

  /** A defence that fails goes straight to its failure. One that holds plays every trial. Two worlds play at once. */
  function planTest(defence: Defence, firstIndex?: number) {
    const results = getTrialResults(solution, defence.id);
    const failure = results.findIndex(({ holds }) => !holds);
    const needed = failure < 0 ? [...results.keys()] : [failure];
    const trialIndex = firstIndex ?? (needed[0] as number);
    const isDecided = puzzle.viewpoint || !results[trialIndex]?.holds;
    const showing: Showing = { defence, trialIndex, part: 'run' };
    return { showing, queue: isDecided ? [] : needed.filter((index) => index !== trialIndex) };
  }
  /** Shows the end of the last trial that a test plays. */
  function showEnd(defence: Defence): Showing {
    const { showing, queue } = planTest(defence);
    return { ...showing, trialIndex: queue.at(-1) ?? showing.trialIndex, part: 'end' };
  }
  function showProblem(): Showing {
    const defence = getInitialDefence(puzzle);
    return {
      defence,
      trialIndex: defence.id ? showEnd(defence).trialIndex : unfixedTrialIndex,
      part: 'problem',
    };
  }
  function planSolution() {
    const { showing, queue } = planTest(solutionDefence);
    return {
      showing: { ...(puzzle.isDilemma ? showEnd(solutionDefence) : showing), isSolution: true },
      queue,
    };
  }
  function getInput(): DefendInput {
    if (startsWithSolution)
      return { ...planSolution(), startsIn: puzzle.isDilemma ? 'concluded' : 'testing' };
    const last = tried.at(-1);
    if (!last) return { showing: showProblem(), queue: [], startsIn: 'choosing' };
    return {
      showing: showEnd(last),
      queue: [],
      startsIn: puzzle.isDilemma && isSolved ? 'concluded' : 'judged',
    };
  }

  const [flow, send] = useMachine(defendMachine, { input: getInput() });
  const { showing, seenTrials } = flow.context;
  const { defence } = showing;
  const isTesting = flow.matches('testing');
  const isSliding = flow.matches('sliding');
  const first = useTrial(loaded, showing, puzzle.viewpoint ? 0 : showing.trialIndex, isSliding) as TrialRun;
  const second = useTrial(loaded, showing, puzzle.viewpoint ? 1 : null, isSliding);
  const runs: readonly [TrialRun, ...TrialRun[]] = second ? [first, second] : [first];
  const playback = combinePlaybacks(runs.map((run) => run.playback));

  const hasTrialEnded = flow.matches({ testing: 'playing' }) && playback.state === 'ended';
  useEffect(() => {
    if (hasTrialEnded) send({ type: 'end trial' });
  }, [hasTrialEnded, send]);

  // The page marks a puzzle with a `best` as solved, which would give the result away while a trial plays.
  const isWinDue = isSolved && !isTesting && !isSolvedBy(loaded, saved.best ?? []);
  useEffect(() => {
    if (isWinDue) onChange({ ...saved, best: saved.moves });
  }, [isWinDue, saved, onChange]);
  usePendingResult(isTesting, onPendingChange);

  const skipTest = () => send({ type: 'showResult', showing: { ...showing, ...showEnd(defence) } });
  // A learner who has seen enough and reads on must still get their win.
  useOnLeave(() => isTesting && playback.state !== 'paused' && skipTest());
  const isJudged = flow.matches('judged');
  const { trial, setup, player } = first;
  const moment = useMemo(() => {
    if (!isJudged || !player || !trial.keyMoments) return null;
    return findFirstKeyMoment(
      trial.keyMoments,
      setup,
      new Judge(setup.scenario, module, player.finishedRun(), true),
    );
  }, [isJudged, module, trial, setup, player]);
  const keyMoment = useKeyMoment(player, moment, playback.skip);
  const isLaterTrial = isTesting && seenTrials.length > 0;
  useEffect(() => {
    if (isLaterTrial) first.player?.limitDuration(MAX_LATER_TRIAL_MS);
  }, [isLaterTrial, first.player]);

  /** Whether the learner knows how a defence does in a trial. Moving on before a test has ended reveals its rest. */
  function isTested({ id }: Defence, trialIndex: number): boolean {
    if (id === defence.id && isTesting) return seenTrials.includes(trialIndex);
    if (id === defence.id && !flow.matches('choosing')) return true;
    return tried.some((other) => other.id === id) || (saved.hasGivenUp === true && id === solutionDefence.id);
  }

  function saveTry(chosen: Defence): void {
    const move = getTryMove(puzzle, chosen);
    const known = saved.moves.filter((id) =>
      tried.some((other) => [other.id, getTryMove(puzzle, other)].includes(id)),
    );
    onChange({ ...saved, moves: [...known.filter((id) => id !== move), move] });
  }

  return {
    loaded,
    puzzle,
    defences,
    flow,
    showing,
    runs,
    tried,
    keyMoment,
    isSolved,
    isTested,
    results: getTrialResults(solution, defence.id),
    isSound: isSoundDefence(solution, defence.id),
    isDamaged: tried.length < saved.moves.length,
    holdsBack: !(
      saved.best ||
      saved.hints > 0 ||
      saved.hasGivenUp ||
      showing.isSolution ||
      tried.length > (isTesting ? 1 : 0)
    ),
    playback: isTesting ? { ...playback, skip: skipTest } : playback,
    /** @param trialIndex The trial to play first. */
    test(chosen: Defence, trialIndex?: number): void {
      const plan = planTest(chosen, trialIndex);
      // Looking at another test of the shown solution isn't a try.
      if (showing.isSolution && chosen.id === defence.id && trialIndex !== undefined) {
        send({ type: 'showResult', showing: { ...plan.showing, isSolution: true } });
        return;
      }
      const isFullyTested = puzzle.trials.every((_, index) => isTested(chosen, index));
      send(isFullyTested ? { type: 'showResult', showing: plan.showing } : { type: 'test', ...plan });
      saveTry(chosen);
    },
    slide: (chosen: Defence) => send({ type: 'slide', showing: showEnd(chosen) }),
    /** Plays the run that the held slider has shown. */
    releaseSlider(chosen: Defence): void {
      send({ type: 'showResult', showing: { ...showEnd(chosen), part: 'run' } });
      saveTry(chosen);
    },
    /** Returns to the learner's last try. */
    cancelSlide(): void {
      const last = tried.at(-1);
      send(last ? { type: 'showResult', showing: showEnd(last) } : { type: 'reset', showing: showProblem() });
    },
    declareImpossible(): void {
      send({ type: 'conclude', showing: showEnd(solutionDefence) });
      onChange({ ...saved, moves: solution.moves });
    },
    showSolution(): void {
      const plan = planSolution();
      send(puzzle.isDilemma ? { type: 'conclude', showing: plan.showing } : { type: 'test', ...plan });
      recordShownSolution(props, isSolved);
    },
    reset(): void {
      send({ type: 'reset', showing: showProblem() });
      onChange({ ...saved, moves: [] });
    },
  };
}

export type DefendState = ReturnType<typeof useDefend>;
