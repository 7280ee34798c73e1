/** The verdicts on the run around a component, as they are found. */

import { useEffect, useState, useSyncExternalStore } from 'react';
import { useRun } from '../../run';
import type { Judges } from './judges';

const NOTHING = { verdicts: null, behind: false };
const nobody: Judges = { getState: () => NOTHING, subscribe: () => () => {} };

/** The judges of a run, once they are asked for and there. Where they cannot be fetched nothing is judged. */
export function useJudging(asked = true): ReturnType<Judges['getState']> {
  const run = useRun();
  const [judges, setJudges] = useState(nobody);
  useEffect(() => {
    if (!asked) return;
    let wanted = true;
    run.judges?.().then(
      (found) => wanted && setJudges(found),
      () => {},
    );
    return () => {
      wanted = false;
    };
  }, [run, asked]);
  return useSyncExternalStore(judges.subscribe, judges.getState, judges.getState);
}
