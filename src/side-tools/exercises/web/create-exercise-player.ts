/** Plays a run of a learner's code from its effect cache, and fetches more of the cache when the faults change. */

import { withConsistencyChecker } from '#/engine/results/consistency-checker';
import { animationTicker, Player, type Tries } from '#/web/player';
import { EffectCache } from '../model/effect-cache';
import type { Exercise } from '../model/exercise';
import type { Faults } from '../model/exercise-run';
import { createScenario, type ExerciseRun } from '../model/exercise-run';
import { createModule } from '../model/module';
import { runCode } from './exercise-client';

interface Options {
  readonly slug: string;
  readonly exercise: Exercise;
  readonly source: string;
  readonly run: ExerciseRun;
  readonly signal: AbortSignal;
  /** Called if the code can't be run with a fault that the user adds later. */
  readonly onError: (error: unknown) => void;
}

/** Rejects like `runCode`, or if the run's faults don't fit the code. */
export async function createExercisePlayer({
  slug,
  exercise,
  source,
  run,
  signal,
  onError,
}: Options): Promise<Player> {
  const cache = new EffectCache();
  const record = async (faults: Faults) =>
    cache.merge(await runCode('record', { slug, source, run, faults }, { signal }));
  await record(run.steps);

  const player = new Player({
    scenario: createScenario(exercise, run),
    module: withConsistencyChecker(createModule(exercise, cache)),
    steps: run.steps,
    ticker: animationTicker,
  });

  // The player simulates synchronously, so each edit waits until the cache covers the run that it leads to.
  let queue = Promise.resolve();
  const enqueue = (edit: () => Promise<void>) => {
    queue = queue.then(edit).catch((error) => {
      if (!signal.aborted) onError(error);
    });
  };
  // An exercise's run has an end, so it is played in tries.
  const tries = player.tries as Tries;
  const add = tries.add.bind(tries);
  const play = tries.play.bind(tries);
  const continueWith = tries.continueWith.bind(tries);

  tries.add = (command) => {
    if (player.validateCommand(command) !== null) return add(command);
    // The cursor moves on while the worker is busy. The fault still belongs where it was made.
    const at = Math.round(player.now());
    enqueue(async () => {
      const commands = [...tries.current.commands, { at, command }];
      await record(commands);
      continueWith({ commands }, at);
    });
    return null;
  };
  tries.play = (changes) =>
    enqueue(async () => {
      await record(changes.commands ?? tries.current.commands);
      play(changes);
    });
  tries.continueWith = (changes, at = Math.round(player.now())) =>
    enqueue(async () => {
      await record(changes.commands ?? tries.current.commands);
      continueWith(changes, at);
    });
  // Running the code for every position of a drag would only build a backlog.
  tries.preview = () => {};
  // The run's own faults are what the report is about, so Reset discards only those added by hand.
  player.restoreDefaults = () => player.load(run.steps, {});
  player.computeFailures = ({ signal: tableSignal, onProgress }) =>
    runCode(
      'computeFailures',
      { slug, source, run },
      { signal: tableSignal, onProgress: (cell) => cell && onProgress(cell) },
    );
  return player;
}
