import type { PlayedRun } from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import type { RunningSystem } from '#/engine/running/running-system';

/** Returns what a judge knows at the end of a run, how often it has reported harm, and the requests that are still open. */
export function readEnd<Facts>(system: RunningSystem<Facts>, run: PlayedRun) {
  let wrongCount = 0;
  const judge = system.createJudge(run.params, ({ status }) => {
    if (status === 'wrong') wrongCount++;
  });
  for (const entry of run.trace) judge.onEntry(entry);
  const endedIds = new Set(listFinalOutcomes(run).map(({ id }) => id));
  const openIds = run.trace.flatMap((entry) =>
    entry.type === 'invoked' && !endedIds.has(entry.op) ? entry.op : [],
  );
  return { facts: judge.getFacts(), wrongCount, openIds };
}
