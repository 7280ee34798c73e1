/** Plays a run of a learner's code from its effect cache, and fetches more of the cache when the faults change. */

import { createDesignExercise } from '#/course/exercises/design/design-exercise';
import { EffectCache } from '#/course/exercises/effect-cache';
import type { Exercise } from '#/course/exercises/exercise';
import { createScenario, type ExerciseRun } from '#/course/exercises/exercise-run';
import { createModule } from '#/course/exercises/module';
import type { Faults } from '#/course/exercises/program';
import { withConsistencyChecker } from '#/engine/scenario/consistency-checker';
import type { Command } from '#/engine/sim';
import { animationTicker, Player } from '#/web/player';
import { runCode } from '#/web/workers/exercise-client';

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

  // A design's checks read their recorded results from this cache.
  const played = exercise.declaration ? createDesignExercise(exercise.declaration, () => cache) : exercise;
  const player = new Player({
    scenario: createScenario(exercise, run),
    module: withConsistencyChecker(createModule(played, cache)),
    steps: run.steps,
    ticker: animationTicker,
    explain: ({ steps = [] }, options) =>
      runCode('explain', { slug, source, run, steps }, { signal: options.signal }),
  });

  // The player simulates synchronously, so each edit waits until the cache covers the run that it leads to.
  let queue = Promise.resolve();
  const enqueue = (edit: () => Promise<void>) => {
    queue = queue.then(edit).catch((error) => {
      if (!signal.aborted) onError(error);
    });
  };
  const { dispatch, playFaults, reset, store } = player;

  function getFaultsWith(command: Command): Faults {
    const { branch, index } = store.getState();
    const earlier = player.recording.commandSteps(branch).filter((step) => step.index < index);
    return [...earlier, { index, at: Math.round(player.now()), command }];
  }

  player.dispatch = (command) => {
    if (player.validateCommand(command) !== null) return dispatch(command);
    const at = player.now();
    enqueue(async () => {
      let wasPlaying = false;
      let recorded = '';
      // The user may move the cursor while the worker is busy. The fault still belongs where it was made.
      for (;;) {
        wasPlaying ||= store.getState().mode === 'playing';
        player.pause();
        if (player.now() !== at) player.seek(at);
        const faults = getFaultsWith(command);
        if (JSON.stringify(faults) === recorded) break;
        recorded = JSON.stringify(faults);
        await record(faults);
      }
      dispatch(command);
      if (wasPlaying && !store.getState().hasEnded) player.play();
    });
    return null;
  };
  player.playFaults = (faults) =>
    enqueue(async () => {
      await record(faults);
      playFaults(faults);
    });
  // The run's own faults are what the report is about, so starting over discards only those added by hand.
  player.reset = (steps = run.steps) => reset(steps);
  player.computeFailures = ({ signal: tableSignal, onProgress }) =>
    runCode(
      'computeFailures',
      { slug, source, run },
      { signal: tableSignal, onProgress: (cell) => cell && onProgress(cell) },
    );
  return player;
}
