import type { Entry } from '../trace/entry';
import {
  createTimestamper,
  type Timestamp,
  type TimestampKind,
  type TimestampOptions,
} from './trace-timestamps';

/** Returns the timestamp of each entry, indexed like `trace`. Vectors have a slot for every node in the trace. */
export function computeTimestamps<K extends TimestampKind>(
  trace: readonly Entry[],
  kind: K,
  options: TimestampOptions = {},
): readonly (Timestamp<K> | null)[] {
  const nodes = options.nodes ?? [...new Set(trace.flatMap(({ node }) => node ?? []))];
  return trace.map(createTimestamper(kind, { ...options, nodes }));
}
