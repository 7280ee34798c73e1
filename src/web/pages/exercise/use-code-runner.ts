/** Tests or runs a learner's code, and holds the outcome and the run that the figure shows. */

import { useEffect, useRef, useState } from 'react';
import { CodeError } from '#/course/exercises/code-error';
import type { Exercise } from '#/course/exercises/exercise';
import type { ExerciseRun } from '#/course/exercises/exercise-run';
import type { TestProgress, TestResult } from '#/course/exercises/test-program';
import type { Player } from '#/web/player';
import { testCode } from '#/web/workers/exercise-client';
import { createExercisePlayer } from './create-exercise-player';

export type RunnerStatus =
  | { readonly state: 'idle' | 'stopped' }
  | { readonly state: 'testing'; readonly progress: TestProgress }
  | { readonly state: 'finished'; readonly source: string; readonly result: TestResult };

export interface ShownRun {
  /** Differs for each player. */
  readonly id: number;
  readonly player: Player;
  readonly source: string;
  readonly run: ExerciseRun;
}

/** How a run first appears in the figure. */
type InitialState = 'paused' | 'playing' | 'at-end';

const toErrorResult = (error: unknown): TestResult => ({
  verdict: error instanceof CodeError ? 'error' : 'unknown',
  sentence: error instanceof Error ? error.message : String(error),
  line: error instanceof CodeError ? error.line : null,
});

/** Each action cancels the previous one. */
export function useCodeRunner(slug: string, exercise: Exercise) {
  const [status, setStatus] = useState<RunnerStatus>({ state: 'idle' });
  const [shown, setShown] = useState<ShownRun | null>(null);
  const action = useRef<AbortController | null>(null);
  /** Cancels the shown player's requests. */
  const playerLifetime = useRef<AbortController | null>(null);
  useEffect(
    () => () => {
      action.current?.abort();
      playerLifetime.current?.abort();
    },
    [],
  );
  useEffect(() => () => shown?.player.pause(), [shown]);

  const reportError = (source: string, error: unknown) =>
    setStatus({ state: 'finished', source, result: toErrorResult(error) });

  async function start(source: string, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    action.current?.abort();
    action.current = new AbortController();
    const { signal } = action.current;
    try {
      await work(signal);
    } catch (error) {
      if (!signal.aborted) reportError(source, error);
    }
  }

  async function show(
    source: string,
    run: ExerciseRun,
    signal: AbortSignal,
    initialState: InitialState,
  ): Promise<void> {
    const lifetime = new AbortController();
    const cancel = () => lifetime.abort();
    signal.addEventListener('abort', cancel);
    const onError = (error: unknown) => reportError(source, error);
    const player = await createExercisePlayer({
      slug,
      exercise,
      source,
      run,
      signal: lifetime.signal,
      onError,
    });
    signal.removeEventListener('abort', cancel);
    playerLifetime.current?.abort();
    playerLifetime.current = lifetime;
    if (initialState === 'playing' && !matchMedia('(prefers-reduced-motion: reduce)').matches) player.play();
    else if (initialState !== 'paused') player.seek(player.timeScale().end);
    setShown((previous) => ({ id: (previous?.id ?? 0) + 1, player, source, run }));
  }

  return {
    status,
    shown,
    play: (source: string, run: ExerciseRun, initialState: InitialState = 'playing') =>
      start(source, (signal) => {
        // A test's verdict stays on screen, but an error would be reported again if it still applied.
        setStatus((last) =>
          last.state === 'finished' && ['passed', 'failed'].includes(last.result.verdict)
            ? last
            : { state: 'idle' },
        );
        return show(source, run, signal, initialState);
      }),
    /** @param passingRun Shown if the test passes. */
    test: (source: string, passingRun: ExerciseRun, onPass: () => void) =>
      start(source, async (signal) => {
        const onProgress = (progress: TestProgress) => setStatus({ state: 'testing', progress });
        onProgress({ phase: 'testing', passed: 0, total: 1 });
        const result = await testCode({ slug, source }, { signal, onProgress });
        if (result.verdict === 'passed') onPass();
        if (result.verdict === 'passed') await show(source, passingRun, signal, 'paused');
        if (result.verdict === 'failed') await show(source, result.run, signal, 'playing');
        setStatus({ state: 'finished', source, result });
      }),
    stop() {
      action.current?.abort();
      setStatus({ state: 'stopped' });
    },
    /** Forgets the outcome and the run, because other code is now on screen. */
    clear() {
      action.current?.abort();
      setStatus({ state: 'idle' });
      setShown(null);
    },
  };
}
