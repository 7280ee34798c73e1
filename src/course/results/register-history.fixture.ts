/** What the oracles of the register's scenes read from the raw history. */

import type { ShownRun } from './scene-oracle.fixture';

type History = ShownRun['history'];
type StoredRecord = { cells: Record<string, { versions: readonly { value: unknown }[] } | undefined> };

/** Returns the values of each of a replica's writes, and `initial` at the start and after each loss of its disk. */
export const getStoredValues = (history: History, replica: string, initial: string): readonly string[][] => [
  [initial],
  ...history.flatMap((item) => {
    if (item.node !== replica) return [];
    if (item.type === 'crashed' && item.disk === 'lost') return [[initial]];
    const cell = item.type === 'persisted' ? (item.value as StoredRecord).cells[''] : undefined;
    return cell ? [cell.versions.flatMap(({ value }) => String(value).split(', '))] : [];
  }),
];

/** Returns each call with its result, and the positions of its start and end in the history. */
export const getCalls = (history: History) =>
  history.flatMap((item, start) => {
    if (item.type !== 'invoked') return [];
    const end = history.findIndex((other) => other.type === 'completed' && other.op === item.op);
    const completion = history[end];
    const isAnswered = completion?.type === 'completed' && completion.outcome === 'ok';
    const result = isAnswered ? String(completion.observation.value) : null;
    const waitMs = isAnswered ? (completion.at - item.at) / 1000 : null;
    return { node: String(item.node), f: item.f, value: String(item.value), result, waitMs, start, end };
  });

/** Returns the reads that returned `initial` although a write had been confirmed before they began. */
export const getStaleReads = (history: History, initial: string) =>
  getCalls(history).filter(
    ({ f, result, start }, _, calls) =>
      f === 'read' &&
      result === initial &&
      calls.some((write) => write.f === 'write' && write.result !== null && write.end < start),
  );
