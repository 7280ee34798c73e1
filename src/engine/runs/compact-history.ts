/**
 * Shortens the old part of an endless run's history to what later verdicts and scenes still need. A spec never
 * finds a violation in the result that the full history doesn't have. It may miss one whose evidence is old,
 * so judge a history before compacting it.
 */

import type { ProtocolModule } from '#/engine/contracts';
import {
  canonicalJson,
  type Entry,
  extractHistory,
  type HistoryEvent,
  type OperationRecord,
} from '#/engine/sim';

/** A write without an answer may take effect at any time, so each value keeps this many of them. */
const UNKNOWN_WRITES_PER_VALUE = 3;

/** Returns the last `count` items for each key, in their original order. An item may have several keys. */
function keepLatest<T>(items: readonly T[], getKeys: (item: T) => readonly string[], count = 1): T[] {
  const seen = new Map<string, number>();
  const isAmongLatest = (key: string) => (seen.set(key, (seen.get(key) ?? 0) + 1).get(key) ?? 0) <= count;
  return [...items]
    .reverse()
    .filter((item) => getKeys(item).filter(isAmongLatest).length > 0)
    .reverse();
}

/** Returns the writes whose value a read could return, if it lasts from one trace entry to another. */
function findVisibleWrites(operations: readonly OperationRecord[], from: number, to: number) {
  const writes = operations.filter(({ f, invokedEntry }) => f !== 'read' && invokedEntry < to);
  const answered = writes.filter(({ outcome }) => outcome === 'ok');
  const lastStart =
    answered.findLast(({ completedEntry }) => Number(completedEntry) < from)?.invokedEntry ?? -1;
  const unknown = writes.filter(({ outcome }) => outcome === 'unknown');
  return [
    ...answered.filter(({ completedEntry }) => Number(completedEntry) > lastStart),
    ...keepLatest(unknown, ({ value }) => [canonicalJson(value)], UNKNOWN_WRITES_PER_VALUE),
  ];
}

/**
 * Selects the open operations, each client's last one, and the writes that these or later reads could see. A
 * register's history stays linearizable without any operations, except the writes that its reads return.
 */
function selectOperations(operations: readonly OperationRecord[]): readonly OperationRecord[] {
  const current = [
    ...operations.filter(({ outcome }) => outcome === 'open'),
    ...keepLatest(operations, ({ node, outcome }) => (outcome === 'ok' ? [node, `${node} ok`] : [node])),
  ];
  const never = Number.POSITIVE_INFINITY;
  const reads = current.filter(({ f }) => f === 'read');
  return [
    ...current,
    ...reads.flatMap((read) =>
      findVisibleWrites(operations, read.invokedEntry, read.completedEntry ?? never),
    ),
    ...findVisibleWrites(operations, never, never),
  ];
}

function getEffectKey(item: HistoryEvent): string | null {
  if (item.type === 'persisted') return item.key;
  return item.type === 'recorded' && item.record.kind === 'effect' ? item.record.name : null;
}

/**
 * Keeps some operations, each node's last effect of each name, and what `module.selectLastingEffects` picks.
 * @param events The start of a history. Operations must be reads, or overwrite a single value.
 */
export function compactHistory(events: readonly HistoryEvent[], module: ProtocolModule): HistoryEvent[] {
  const { operations, effects } = extractHistory(events);
  const operationIds = new Set(selectOperations(operations).map(({ id }) => id));
  const effectEvents = events.filter((item) => getEffectKey(item) !== null);
  const lasting = new Set(module.selectLastingEffects?.(effects));
  const keptEffects = new Set([
    ...keepLatest(effectEvents, (item) => [`${item.node} ${getEffectKey(item)}`]),
    ...effectEvents.filter((_, i) => effects[i] !== undefined && lasting.has(effects[i])),
  ]);
  const operationsByCause = new Map(
    events.flatMap((item) => (item.type === 'invoked' ? [[item.cause, item.op] as const] : [])),
  );
  return events.filter((item) => {
    if (item.type !== 'queued') return 'op' in item ? operationIds.has(item.op) : keptEffects.has(item);
    const id = operationsByCause.get(item.id);
    return id === undefined || operationIds.has(id);
  });
}

/** Keeps the pinned entries that say since when a node has its status, and since when a link is cut. */
export const compactPinnedEntries = (entries: readonly Entry[]): Entry[] =>
  keepLatest(entries, (entry) => {
    if (entry.type !== 'command') return [`${entry.node} ${entry.type}`];
    const { command, rejection } = entry;
    if (command.verb === 'repair') return ['repair'];
    const isCutOrHeal = rejection === null && (command.verb === 'cut' || command.verb === 'heal');
    return isCutOrHeal ? command.links.map(({ from, to }) => `${from}>${to}`) : [];
  });
