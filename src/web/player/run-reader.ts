/** Derives data from a recorded run: for its end once, and for other positions once in a row. */

import type { ProtocolModule, RunSnapshot, Scene } from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import { createMetricsAccumulator, getDefaultBucketWidth } from '#/engine/metrics/metrics-accumulator';
import { getResult, type Result } from '#/engine/results/result';
import { createSnapshot, getSpec } from '#/engine/results/snapshot';
import { type FinishedRun, toFinishedRun } from '#/engine/runs/finished-run';
import type { RecordedRun, RunSetup } from '#/engine/runs/record-run';
import { findPlaybackEnd } from '#/engine/runs/run-end';
import { getTimeLimit } from '#/engine/scenario/time-limit';
import { extractHistory, MAX_TIME_US, type Micros } from '#/engine/sim';
import { createTimeScale, EFFECT_MS, findActivityTimes } from './time-scale';

/** Caches the value for the last arguments. */
function memoize<Args extends unknown[], Value>(compute: (...args: Args) => Value): (...args: Args) => Value {
  let last: { args: Args; value: Value } | undefined;
  return (...args) => {
    if (!last?.args.every((arg, i) => arg === args[i])) last = { args, value: compute(...args) };
    return last.value;
  };
}

export function createRunReader(
  { scenario, commands }: RunSetup,
  module: ProtocolModule,
  scene: Scene,
  { recording, error }: RecordedRun,
) {
  const spec = getSpec(scenario, module);
  const usPerSecond = scenario.playbackUsPerSecond;
  const lastIndex = recording.frontier();
  const lastEventUs = recording.timeAt(lastIndex);
  const isCutShort = error !== null || lastIndex >= (scenario.stop.events ?? Infinity);
  const limitUs = isCutShort ? lastEventUs : getTimeLimit(scenario, commands);

  const measureLoad = memoize(() => {
    const state = createMetricsAccumulator(
      module,
      recording.config,
      getDefaultBucketWidth(scenario.stop.atUs),
    );
    if (!state) return null;
    for (const entry of recording.trace) state.addEntry(entry);
    return state;
  });

  function getMetrics(at: Micros): Metrics | null {
    return measureLoad()?.getMetrics(at) ?? null;
  }

  const getFinishedRun = memoize((): FinishedRun => {
    const history = recording.historyAt(lastIndex);
    const records = extractHistory(history);
    return toFinishedRun({
      nodes: scenario.nodes,
      metrics: getMetrics(limitUs),
      view: recording.viewAt(lastIndex),
      operations: records.operations,
      records,
      history,
      checkpoint: error === null ? recording.checkpointAtFrontier() : null,
      trace: recording.trace,
    });
  });
  const getFinalSnapshot = memoize(() => createSnapshot(scenario, module, spec, getFinishedRun(), true));

  const readState = (index: number) => ({
    view: recording.viewAt(index),
    history: recording.historyAt(index),
    metrics: null,
    checkpoint: null,
  });
  const getSnapshot = memoize(
    (index: number, hasEnded: boolean): RunSnapshot =>
      hasEnded && index === lastIndex
        ? getFinalSnapshot()
        : createSnapshot(scenario, module, spec, readState(index), hasEnded),
  );

  const getActivityTimes = memoize((): readonly Micros[] => {
    if (module.meter || scenario.runLength === 'unlimited') return [];
    const { trace, view, records } = getFinishedRun();
    const context = { params: view.params, getName: (id: string) => id, history: records };
    return findActivityTimes(
      scene.omitRepetition?.(trace) ?? trace,
      (message) => scene.drawMessage(message, context) !== null && !module.isRoutine?.(message),
    );
  });

  const getEndUs = memoize((): Micros => {
    if (scenario.runLength === 'unlimited') return MAX_TIME_US;
    if (module.meter || error !== null) return Math.min(limitUs, lastEventUs + usPerSecond);
    const lastChangeUs = findPlaybackEnd(getFinishedRun(), module, getFinalSnapshot().isSettled);
    return Math.min(limitUs, lastChangeUs + Math.round((EFFECT_MS * usPerSecond) / 1000));
  });

  return {
    getMetrics,
    getFinishedRun,
    getSnapshot,
    /** The times at which something happens on the stage. Empty under load, where that is all the time. */
    getActivityTimes,
    /** When everything on the stage has come to rest. Routine events, such as heartbeats, may follow. */
    getEndUs,
    getTimeScale: memoize(() =>
      createTimeScale(scenario.compressIdleTime === false ? [] : getActivityTimes(), getEndUs(), usPerSecond),
    ),
    getTrace: memoize((index: number) => recording.traceAt(index)),
    getFinalResult: memoize(() => getResult(scenario, module, getFinishedRun(), true, getFinalSnapshot())),
    getResultSoFar: memoize(
      (index: number): Result =>
        getResult(scenario, module, readState(index), false, getSnapshot(index, false)),
    ),
  };
}
