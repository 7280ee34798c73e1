/** Plays a run of a learner's code from its effect cache, and fetches more of the cache when the faults change. */

import { withConsistencyChecker } from '#/engine/results/consistency-checker';
import type { Command } from '#/engine/sim';
import { animationTicker, Player, type Try } from '#/web/player';
import type { FailureTableOptions } from '#/web/player/compute-failures';
import { Tries } from '#/web/player/tries';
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

/** Has the worker run the code with these faults, and adds its effects to the cache. */
async function record(
  { slug, source, run, signal }: Options,
  cache: EffectCache,
  faults: Faults,
): Promise<void> {
  cache.merge(await runCode('record', { slug, source, run, faults }, { signal }));
}

/** The player simulates synchronously, so each edit waits until the cache covers the run that it leads to. */
class ExerciseTries extends Tries {
  private queue = Promise.resolve();

  constructor(
    private readonly request: Options,
    private readonly cache: EffectCache,
    parts: ConstructorParameters<typeof Tries>,
  ) {
    super(...parts);
  }

  override add(command: Command): string | null {
    if (this.editor.validateCommand(command) !== null) return super.add(command);
    // The cursor moves on while the worker is busy. The fault still belongs where it was made.
    const at = Math.round(this.cursor.time);
    this.enqueue(
      () => ({ commands: [...this.current.commands, { at, command }] }),
      (changes) => super.continueWith(changes, at),
    );
    return null;
  }

  override play(changes: Partial<Try>): void {
    this.enqueue(
      () => changes,
      () => super.play(changes),
    );
  }

  override continueWith(changes: Partial<Try>, at = Math.round(this.cursor.time)): void {
    this.enqueue(
      () => changes,
      () => super.continueWith(changes, at),
    );
  }

  /** Does nothing, because running the code for every position of a drag would only build a backlog. */
  override preview(): void {}

  /** @param getChanges Called once the earlier edits are done. */
  private enqueue(getChanges: () => Partial<Try>, apply: (changes: Partial<Try>) => void): void {
    const { request, cache } = this;
    this.queue = this.queue
      .then(async () => {
        const changes = getChanges();
        await record(request, cache, changes.commands ?? this.current.commands);
        apply(changes);
      })
      .catch((error) => {
        if (!request.signal.aborted) request.onError(error);
      });
  }
}

class ExercisePlayer extends Player {
  constructor(
    private readonly request: Options,
    cache: EffectCache,
  ) {
    const { exercise, run } = request;
    const scenario = createScenario(exercise, run);
    const module = withConsistencyChecker(createModule(exercise, cache));
    super(
      { scenario, module, steps: run.steps, ticker: animationTicker },
      (...parts) => new ExerciseTries(request, cache, parts),
    );
  }

  /** The run's own faults are what the report is about, so Reset discards only those added by hand. */
  override restoreDefaults = () => this.load(this.request.run.steps, {});

  override computeFailures = ({ signal, onProgress }: FailureTableOptions) => {
    const { slug, source, run } = this.request;
    return runCode(
      'computeFailures',
      { slug, source, run },
      { signal, onProgress: (table) => table && onProgress(table) },
    );
  };
}

/** Rejects like `runCode`, or if the run's faults don't fit the code. */
export async function createExercisePlayer(options: Options): Promise<Player> {
  const cache = new EffectCache();
  await record(options, cache, options.run.steps);
  return new ExercisePlayer(options, cache);
}
