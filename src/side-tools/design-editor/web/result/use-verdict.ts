import { useEffect, useRef, useState } from 'react';
import type { Program } from '#/engine/designs/program';
import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import { runDesignJob } from '#/web/cards/use-design-job';
import { compareVerdicts, type VerdictChanges } from '../../model/compare-verdicts';

/** Edits often come in quick succession, and each cancels the worker. */
const DEBOUNCE_MS = 150;

export interface VerdictState {
  /** The program that was judged, which may be an earlier one. */
  readonly program: Program;
  readonly verdict: DesignVerdict | Error;
  /** False while it covers only single failures. */
  readonly isFinal: boolean;
  /** Since the previous final verdict, if there was one. */
  readonly changes?: VerdictChanges | undefined;
}

/** Judges a design in a worker, and returns the latest verdict. Another program, or null, cancels the search. */
export function useVerdict(program: Program | null): VerdictState | null {
  const [state, setState] = useState<VerdictState | null>(null);
  const previous = useRef<DesignVerdict>(undefined);
  useEffect(() => {
    if (!program) return;
    const controller = new AbortController();
    const { signal } = controller;
    const finish = (verdict: DesignVerdict) => {
      if (signal.aborted) return;
      const changes = previous.current && compareVerdicts(previous.current, verdict);
      previous.current = verdict;
      setState({ program, verdict, isFinal: true, changes });
    };
    const fail = (error: Error) => signal.aborted || setState({ program, verdict: error, isFinal: true });
    const onProgress = (verdict: DesignVerdict) => setState({ program, verdict, isFinal: false });
    const timer = setTimeout(
      () => runDesignJob('findProblems', program, { signal, onProgress }).then(finish, fail),
      DEBOUNCE_MS,
    );
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [program]);
  return state;
}
