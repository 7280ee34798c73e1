/**
 * Computes logical and physical timestamps for the entries of a run. Loaded lazily, when a figure first shows
 * timestamps. They are derived from the start of the trace, so a truncated trace has none.
 */

import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry } from '#/engine/sim';
import {
  type Recording,
  type Timestamp,
  TimestampCache,
  type TimestampKind,
  type Uncertainty,
} from '#/engine/sim';

type Timestamps = readonly (Timestamp<TimestampKind> | null)[];

/** Raised to the largest initial offset and drift of any node. */
const MIN_UNCERTAINTY: Uncertainty = { boundUs: 1_000, driftPpm: 200 };

export class RunTimestamps {
  private readonly caches = new Map<TimestampKind, TimestampCache<TimestampKind>>();
  private readonly longestTraces = new Map<TimestampKind, readonly Entry[]>();
  readonly uncertainty: Uncertainty;

  constructor(private readonly run: { readonly scenario: Scenario; readonly recording: Recording }) {
    this.uncertainty = this.estimateUncertainty();
  }

  private estimateUncertainty(): Uncertainty {
    const getMax = (min: number, field: 'offsetUs' | 'driftPpm') =>
      Math.max(min, ...this.run.recording.config.nodes.map((node) => Math.abs(node[field] ?? 0)));
    return {
      boundUs: getMax(MIN_UNCERTAINTY.boundUs, 'offsetUs'),
      driftPpm: getMax(MIN_UNCERTAINTY.driftPpm, 'driftPpm'),
    };
  }

  /**
   * Returns the timestamp of each entry by index, or null if the trace is empty or truncated. The array may
   * be longer than `trace`, because seeking backwards reuses it.
   */
  compute(kind: TimestampKind, trace: readonly Entry[]): Timestamps | null {
    if (trace.length === 0 || trace[0]?.id !== 0) return null;
    const previous = this.longestTraces.get(kind) ?? [];
    const commonLength = Math.min(previous.length, trace.length);
    const isSameRun = commonLength > 0 && previous[commonLength - 1] === trace[commonLength - 1];
    const longest = isSameRun && previous.length >= trace.length ? previous : trace;
    this.longestTraces.set(kind, longest);
    let cache = this.caches.get(kind);
    if (!cache) {
      const nodes = this.run.scenario.nodes.map(({ id }) => id as string);
      cache = new TimestampCache(kind, { nodes, uncertainty: this.uncertainty });
      this.caches.set(kind, cache);
    }
    return cache.update(longest);
  }
}
