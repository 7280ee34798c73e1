/** Provides the logical timestamps that a figure shows on its timeline and in its log. */

import { createContext, type ReactNode, useContext, useEffect, useMemo, useState } from 'react';
import type { TimestampKind } from '#/engine/sim';
import { useRun } from '../run';
import type { Timestamps } from './timestamp-kinds';

export type TimestampChoice = TimestampKind | 'none';

interface TimestampState {
  readonly kind: TimestampChoice;
  readonly setKind: (kind: TimestampChoice) => void;
  readonly timestamps: Timestamps | null;
}

const TimestampContext = createContext<TimestampState>({ kind: 'none', setKind() {}, timestamps: null });

/** Starts without timestamps, and loads their code when they are first shown. */
export function TimestampsProvider({ children }: { children: ReactNode }) {
  const run = useRun();
  const [kind, setKind] = useState<TimestampChoice>('none');
  const [timestamps, setTimestamps] = useState<Timestamps | null>(null);
  useEffect(() => {
    if (kind === 'none') return;
    let isActive = true;
    Promise.all([import('./format-timestamp'), run.loadTimestamps()]).then(
      ([{ createTimestamps }, source]) =>
        isActive && setTimestamps(createTimestamps(kind, source, run.scenario)),
      () => {},
    );
    return () => {
      isActive = false;
      setTimestamps(null);
    };
  }, [run, kind]);
  const state = useMemo(() => ({ kind, setKind, timestamps }), [kind, timestamps]);
  return <TimestampContext value={state}>{children}</TimestampContext>;
}

export const useTimestampState = (): TimestampState => useContext(TimestampContext);

/** Returns null if no timestamps are shown. */
export const useTimestamps = (): Timestamps | null => useTimestampState().timestamps;
