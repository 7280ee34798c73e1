/**
 * Computes timestamps for the trace of any protocol, treating each entry at a node as an event. These clocks
 * belong to an outside observer, so a crash does not reset them. Entries without a node get no timestamp.
 */

import type { Entry } from '../trace/entry';
import {
  type HybridTimestamp,
  hybridClock,
  type LogicalClock,
  lamportClock,
  type VectorTimestamp,
  vectorClock,
} from './logical-clocks';
import { getEpsilon, intervalAt, type TimeInterval, type Uncertainty } from './true-time';

interface TimestampsByKind {
  lamport: number;
  vector: VectorTimestamp;
  /** In wall-clock microseconds. */
  hlc: HybridTimestamp;
  /** The event's position in the trace, from 1, as if from an oracle with zero latency. */
  oracle: number;
  interval: TimeInterval;
}
export type TimestampKind = keyof TimestampsByKind;
export type Timestamp<K extends TimestampKind> = TimestampsByKind[K];

export interface TimestampOptions {
  /** For vector clocks: the initial slots. Other nodes are added as they appear. */
  readonly nodes?: readonly string[];
  /** For intervals: each node's initial uncertainty. Defaults to exact clocks. */
  readonly uncertainty?: Uncertainty;
}

/** Returns the next entry's timestamp. Must be called with every entry, in order. */
type Timestamper<S> = (entry: Entry) => S | null;

function createLogicalTimestamper<S>(clock: LogicalClock<S>, nodes: readonly string[]): Timestamper<S> {
  const currentByNode = new Map<string, S>();
  /** Timestamps of messages in flight, by the id of their `sent` or `duplicated` entry. */
  const inFlight = new Map<number, S>();
  const initial = clock.init(nodes);
  return (entry) => {
    const { type, node, cause } = entry;
    if (node === null) {
      if (type === 'dropped') inFlight.delete(cause);
      return null;
    }
    const current = currentByNode.get(node) ?? initial;
    const site = { node, wall: entry.local };
    const isSend = type === 'sent' || type === 'duplicated';
    // A message in a paused node's inbox counts as received.
    const received = type === 'delivered' || type === 'queued' ? inFlight.get(cause) : undefined;
    const timestamp =
      received === undefined
        ? clock[isSend ? 'send' : 'local'](current, site)
        : clock.receive(current, received, site);
    if (isSend) inFlight.set(entry.id, timestamp);
    if (type === 'delivered') inFlight.delete(cause);
    currentByNode.set(node, timestamp);
    return timestamp;
  };
}

function createOracleTimestamper(): Timestamper<number> {
  let last = 0;
  return (entry) => (entry.node === null ? null : ++last);
}

function createIntervalTimestamper({
  uncertainty = { boundUs: 0, driftPpm: 0 },
}: TimestampOptions): Timestamper<TimeInterval> {
  return (entry) => (entry.node === null ? null : intervalAt(entry.local, getEpsilon(uncertainty, entry.at)));
}

const TIMESTAMPERS: {
  readonly [K in TimestampKind]: (options: TimestampOptions) => Timestamper<Timestamp<K>>;
} = {
  lamport: ({ nodes = [] }) => createLogicalTimestamper(lamportClock, nodes),
  vector: ({ nodes = [] }) => createLogicalTimestamper(vectorClock, nodes),
  hlc: ({ nodes = [] }) => createLogicalTimestamper(hybridClock, nodes),
  oracle: createOracleTimestamper,
  interval: createIntervalTimestamper,
};

/** Creates a function that timestamps a stream of entries. Call it with every entry, in order. */
export const createTimestamper = <K extends TimestampKind>(
  kind: K,
  options: TimestampOptions = {},
): ((entry: Entry) => Timestamp<K> | null) => TIMESTAMPERS[kind](options);

/**
 * Timestamps a growing trace incrementally. Starts over if the trace's prefix changes, as after a command
 * in the past.
 */
export class TimestampCache<K extends TimestampKind> {
  private timestamps: (Timestamp<K> | null)[] = [];
  private timestamper: (entry: Entry) => Timestamp<K> | null;
  private lastEntry: Entry | undefined;

  constructor(
    private readonly kind: K,
    private readonly options: TimestampOptions = {},
  ) {
    this.timestamper = createTimestamper(kind, options);
  }

  /** Returns each entry's timestamp. The same array is returned and extended while the prefix is unchanged. */
  update(trace: readonly Entry[]): readonly (Timestamp<K> | null)[] {
    const { timestamps, lastEntry } = this;
    if (timestamps.length > 0 && trace[timestamps.length - 1] !== lastEntry) {
      this.timestamps = [];
      this.timestamper = createTimestamper(this.kind, this.options);
    }
    for (let i = this.timestamps.length; i < trace.length; i++)
      this.timestamps.push(this.timestamper(trace[i] as Entry));
    this.lastEntry = trace.at(-1);
    return this.timestamps;
  }
}
