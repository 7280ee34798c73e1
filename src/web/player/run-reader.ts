import type { RunSnapshot, SceneRun } from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import { createMarker, createSceneRun, type Layout } from '#/engine/presentation/scenes';
import { getResult, type Result } from '#/engine/results/result';
import { createSnapshot, getSpec } from '#/engine/results/snapshot';
import {
  causalFuture,
  causalPast,
  type Entry,
  extractHistory,
  extractOperations,
  findPredecessors,
  firstEntryId,
  getEntry,
  type HistoryEvent,
  type Micros,
  type OperationRecord,
  type RunCheckpoint,
  type View,
} from '#/engine/sim';
import type { RunPreview } from './run-preview';
import type { Session } from './session';
import type { PlayerStore } from './store';

/** The ids of the entries that could have influenced an entry, and of those that it could have influenced. */
export interface CausalCones {
  readonly past: ReadonlySet<number>;
  readonly future: ReadonlySet<number>;
}

/** In a longer trace, causal cones are limited to `CONE_RADIUS` entries on each side. */
const MAX_FULL_CONE_ENTRIES = 20_000;
const CONE_RADIUS = 3_000;

/** Time also passes between two events, which may end the run or complete a bucket of its metrics. */
interface SnapshotCache {
  readonly hasEnded: boolean;
  readonly metrics: Metrics | null;
  readonly value: RunSnapshot;
  result?: Result;
}

interface PositionCache {
  readonly revision: number;
  readonly index: number;
  trace?: readonly Entry[];
  operations?: readonly OperationRecord[];
  checkpoint?: RunCheckpoint;
  snapshot?: SnapshotCache;
  meteredSnapshot?: SnapshotCache;
  cones?: CausalCones & { readonly entryId: number };
}

/** Derives data from the run at the cursor, at most once per position. Never reveals anything after the cursor. */
export class RunReader {
  private cache: PositionCache | null = null;

  constructor(
    private readonly store: PlayerStore,
    private readonly session: Session,
    private readonly preview: RunPreview,
  ) {}

  view(): View {
    const { index } = this.store.state;
    return this.session.recording.viewAt(index);
  }

  trace(): readonly Entry[] {
    const cache = this.getCache();
    cache.trace ??= this.session.recording.traceAt(cache.index);
    return cache.trace;
  }

  pinnedEntries(): readonly Entry[] {
    const { index } = this.store.state;
    return this.session.recording.pinnedEntriesAt(index);
  }

  operations(): readonly OperationRecord[] {
    const cache = this.getCache();
    // An endless run's trace starts anywhere, but its history has the writes that its reads return.
    cache.operations ??= this.session.isEndless
      ? extractHistory(this.history()).operations
      : extractOperations(this.trace());
    return cache.operations;
  }

  metrics(): Metrics | null {
    const { at } = this.store.state;
    return this.session.metricsAt?.(at) ?? null;
  }

  /** For a complete run, returns the metrics up to its time limit, or up to the cursor if it hit its event limit. */
  finalMetrics(): Metrics | null {
    const { at, index } = this.store.state;
    const { events } = this.session.scenario.stop;
    return (
      this.session.metricsAt?.(events !== undefined && index >= events ? at : this.session.timeLimit()) ??
      null
    );
  }

  history(): readonly HistoryEvent[] {
    const { index } = this.store.state;
    return this.session.recording.historyAt(index);
  }

  /** Null before the end of the run, and after an error. */
  checkpoint(): RunCheckpoint | null {
    const { hasEnded, simulationError } = this.store.state;
    if (!hasEnded || simulationError) return null;
    // Results with the same checkpoint share one repaired copy of the run.
    const cache = this.getCache();
    cache.checkpoint ??= this.session.recording.checkpointAtFrontier();
    return cache.checkpoint;
  }

  result(includeMetrics = true): Result {
    const { scenario, module } = this.session;
    const { index, hasEnded } = this.store.state;
    // Playback may end before the last routine event, so the final result comes from the complete run.
    if (hasEnded && this.preview.lookahead) return this.preview.lookahead.result;
    const snapshot = this.getSnapshot(includeMetrics);
    if (!snapshot.result) {
      const { metrics, value } = snapshot;
      const run = { view: this.view(), history: this.history(), metrics, checkpoint: this.checkpoint() };
      snapshot.result = getResult(scenario, module, run, value.hasEnded, value);
    }
    const { result } = snapshot;
    return this.session.isEndless ? this.session.recording.keepViolation(index, result) : result;
  }

  sceneRun(layout: Layout): SceneRun {
    const { scenario, scene } = this.session;
    const view = this.view();
    const getSnapshot = () => this.getSnapshot(false).value;
    const { at, hasEnded } = this.store.state;
    const now = scene.sampleEvery && !hasEnded ? Math.max(view.at, at) : view.at;
    const run = {
      view,
      now,
      hasEnded: this.store.state.hasEnded,
      params: view.params,
      getName: this.getName,
      mark: createMarker(() => this.result(false)),
      get history() {
        return getSnapshot();
      },
    };
    return createSceneRun(scenario, scene, layout, run, (us) => this.entriesSince(now - us, view.index));
  }

  /** Returns the entries from a time up to a position, without copying the trace before them. */
  entriesSince(from: Micros, index: number): readonly Entry[] {
    const { trace, entryCounts } = this.session.recording;
    const isRetained = firstEntryId(trace) === 0 || (trace[0]?.at ?? 0) < from;
    const source = isRetained ? trace : this.trace();
    const end = Math.min(source.length, (entryCounts.at(index) ?? 0) - firstEntryId(source));
    let start = end;
    while (start > 0 && (source[start - 1] as Entry).at >= from) start--;
    return source.slice(start, end);
  }

  causalCones(): CausalCones | null {
    const cache = this.getCache();
    const trace = this.trace();
    const entryId = this.store.state.selectedEntryId;
    if (entryId === null || !getEntry(trace, entryId)) return null;
    if (cache.cones?.entryId !== entryId) cache.cones = { entryId, ...computeCones(trace, entryId) };
    return cache.cones;
  }

  private readonly getName = (id: string): string =>
    this.session.scenario.nodes.find((node) => node.id === id)?.label ?? id;

  private getSnapshot(includeMetrics: boolean): SnapshotCache {
    const { scenario, module } = this.session;
    const { hasEnded } = this.store.state;
    const cache = this.getCache();
    const getMetrics = () => (hasEnded ? this.finalMetrics() : this.metrics());
    const metrics = includeMetrics ? getMetrics() : null;
    const slot = metrics ? 'meteredSnapshot' : 'snapshot';
    const cached = cache[slot];
    if (cached?.hasEnded === hasEnded && cached.metrics?.buckets.length === metrics?.buckets.length)
      return cached;
    const run = { view: this.view(), history: this.history(), metrics };
    const value = createSnapshot(scenario, module, getSpec(scenario, module), run, hasEnded);
    cache[slot] = { hasEnded, metrics, value };
    return cache[slot];
  }

  private getCache(): PositionCache {
    const { revision, index } = this.store.state;
    if (this.cache?.revision !== revision || this.cache.index !== index) this.cache = { revision, index };
    return this.cache;
  }
}

function computeCones(trace: readonly Entry[], id: number): CausalCones {
  const offset = id - firstEntryId(trace);
  const entries =
    trace.length <= MAX_FULL_CONE_ENTRIES
      ? trace
      : trace.slice(Math.max(0, offset - CONE_RADIUS), offset + CONE_RADIUS);
  const predecessors = findPredecessors(entries);
  return { past: causalPast(entries, id, predecessors), future: causalFuture(entries, id, predecessors) };
}
