/** Tests or runs a learner's code, and holds the outcome and the run that the debugger shows. */

import { sum } from 'd3-array';
import { useEffect, useRef, useState } from 'react';
import { CodeError } from '../model/code-error';
import type { DebugTrace } from '../model/debugger/debug-trace';
import type { Exercise } from '../model/exercise';
import { type ExerciseRun, getFaultFreeRun } from '../model/exercise-run';
import type { TestProgress, TestResult } from '../model/test-program';
import type { CatalogEntry } from './catalog';
import { findOpeningStep } from './debugger/trace-queries';
import { runCode, testCode } from './exercise-client';

export type TestStatus =
  | { readonly state: 'idle' | 'stopped' }
  | { readonly state: 'testing'; readonly progress: TestProgress }
  | {
      readonly state: 'finished';
      readonly source: string;
      readonly seed: number;
      readonly result: TestResult;
      /** In all tests of this code in a row. Zero unless it has passed. */
      readonly passedRuns: number;
    };

export interface ShownRun {
  /** Differs for each run. */
  readonly id: number;
  readonly origin: 'failure' | 'fault-free' | 'link' | 'edited';
  readonly source: string;
  readonly exercise: Exercise;
  readonly run: ExerciseRun;
  readonly trace: DebugTrace;
}

const IDLE: TestStatus = { state: 'idle' };

export const getErrorMessage = (error: unknown): string =>
  `${error instanceof CodeError && error.line ? `Line ${error.line}: ` : ''}${error instanceof Error ? error.message : error}`;

/** Each action cancels the previous one. */
export function useCodeRunner({ slug, exercise }: CatalogEntry) {
  const [status, setStatus] = useState(IDLE);
  const [shown, setShown] = useState<ShownRun | null>(null);
  /** The debugger's step, and which of its lines the editor shows. */
  const [position, setPosition] = useState({ cursor: 0, frame: 0 });
  const setCursor = (cursor: number) => setPosition({ cursor, frame: 0 });
  /** Why the run that was asked for isn't shown. */
  const [runError, setRunError] = useState<string | null>(null);
  const [isLoading, setIsLoading] = useState(false);
  const action = useRef<AbortController | null>(null);
  useEffect(() => () => action.current?.abort(), []);

  function startAction(): AbortSignal {
    action.current?.abort();
    action.current = new AbortController();
    setIsLoading(false);
    setStatus((last) => (last.state === 'testing' ? { state: 'stopped' } : last));
    return action.current.signal;
  }

  /**
   * Loads a run into the debugger.
   * @param givenRun Defaults to the run without faults.
   * @param event Opens the run after this many events.
   */
  async function show(origin: ShownRun['origin'], source: string, givenRun?: ExerciseRun, event?: number) {
    const signal = startAction();
    setIsLoading(true);
    setRunError(null);
    try {
      const run = givenRun ?? getFaultFreeRun(exercise);
      const trace = await runCode('debug', { slug, source, run, steps: run.steps }, { signal });
      signal.throwIfAborted();
      setShown((previous) => ({ id: (previous?.id ?? 0) + 1, origin, source, exercise, run, trace }));
      const lastStep = trace.steps.findLastIndex((step) => !step.isRoutine && step.event <= (event ?? 0));
      setCursor(event === undefined ? findOpeningStep(trace) : Math.max(0, lastStep));
    } catch (error) {
      if (signal.aborted) return;
      setShown(null);
      setRunError(getErrorMessage(error));
    }
    setIsLoading(false);
  }

  /** Resolves to the result, or to null if the test is cancelled. */
  async function test(source: string): Promise<TestResult | null> {
    const last = status.state === 'finished' ? status : null;
    const earlierRuns = last?.source === source ? last.passedRuns : 0;
    // Code that has passed gets new schedules. A seed that broke the code is kept, so that the fix meets it again.
    const seed = (last?.seed ?? 1) + (earlierRuns > 0 ? 1 : 0);
    const signal = startAction();
    const onProgress = (progress: TestProgress) =>
      signal.aborted || setStatus({ state: 'testing', progress });
    onProgress({ phase: 'testing', passed: 0, total: 1 });
    const result = await testCode({ slug, source, seed }, { signal, onProgress }).catch(
      (error): TestResult => ({ verdict: 'unknown', sentence: getErrorMessage(error), line: null }),
    );
    if (signal.aborted) return null;
    const passedRuns =
      result.verdict === 'passed' ? earlierRuns + 1 + sum(Object.values(result.schedules)) : 0;
    setStatus({ state: 'finished', source, seed, result, passedRuns });
    if (result.verdict === 'failed') void show('failure', source, result.run);
    else if (result.verdict === 'passed' && shown) void show('fault-free', source);
    return result;
  }

  return {
    status,
    shown,
    position,
    runError,
    isLoading,
    test,
    show,
    seek: setCursor,
    showFrame: (frame: number) => setPosition({ ...position, frame }),
    stop: () => void startAction(),
    /** Forgets the outcome and the run, because other code is now on screen. */
    clear() {
      startAction();
      setStatus(IDLE);
      setShown(null);
      setRunError(null);
    },
  };
}

export type CodeRunner = ReturnType<typeof useCodeRunner>;
