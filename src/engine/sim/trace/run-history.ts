/**
 * The history of a run: what was requested, what took effect, and what each client was told. It is kept
 * outside the nodes, so neither a crash nor a lost disk changes it.
 */

import type { Command } from '../faults/command';
import type { Json, Micros, NodeId } from '../values';
import type { Entry, EntryType, Observation, Outcome } from './entry';
import { extractFaultPeriods, type FaultPeriod } from './fault-periods';
import { extractOperations, type OperationRecord } from './operations';

/** A fact that a handler reports with `ctx.record`, because no operation or disk write shows it. */
export type HistoryRecord =
  /** A client starts a request of its own accord, such as a load generator's call. Retries are not requests. */
  | { readonly kind: 'request'; readonly id: string | number; readonly f: string; readonly value?: Json }
  /** How this node's latest request with that id ended. A later response replaces an earlier one. */
  | {
      readonly kind: 'response';
      readonly id: string | number;
      readonly outcome: Outcome;
      readonly observation: Observation;
    }
  /** Something that cannot be taken back, such as a post appearing on a screen. */
  | { readonly kind: 'effect'; readonly name: string; readonly value?: Json };

/** The raw form of a history: the relevant trace entries and all records, in order. */
export type HistoryEvent =
  | Entry
  | {
      readonly type: 'recorded';
      readonly event: number;
      readonly at: Micros;
      readonly node: NodeId;
      readonly record: HistoryRecord;
    };

export const HISTORY_TYPES: ReadonlySet<EntryType> = new Set<EntryType>([
  'invoked',
  'completed',
  'late',
  'persisted',
  'command',
  'crashed',
  'restarted',
  'paused',
  'resumed',
]);

export const isHistoryEntry = (entry: Entry): boolean =>
  HISTORY_TYPES.has(entry.type) || (entry.type === 'queued' && entry.itemType === 'call');

/** An operation, a call that is still queued at its client, or a recorded request. */
export interface RequestRecord {
  /** The operation's id or the recorded id. Null for a call that has not started, as when its client is down. */
  readonly id: string | number | null;
  readonly node: NodeId;
  readonly f: string;
  readonly value: Json;
  /** When the user asked, including any time in the client's queue. */
  readonly startedAt: Micros;
  readonly endedAt: Micros | null;
  readonly outcome: Outcome | 'open';
  /** What the client was told. `crash` if it went down while it was waiting. */
  readonly observation: Observation | null;
}

/** A disk write, named after its key, or a recorded effect. For an append, `value` is the new item. */
export interface Effect<Value = Json> {
  /** Its position among all effects of the run, which identifies it. */
  readonly index: number;
  readonly name: string;
  readonly node: NodeId;
  readonly at: Micros;
  /** The index of the event that caused it. Orders effects that have the same time. */
  readonly event: number;
  readonly value: Value;
}

/** A period in which a node was down. */
interface Outage {
  readonly node: NodeId;
  readonly from: Micros;
  /** Null if the node has not restarted. */
  readonly to: Micros | null;
  /** The indexes of the events at `from` and `to`, which order them among others at the same time. */
  readonly fromEvent: number;
  readonly toEvent: number | null;
  readonly isDiskLost: boolean;
}

/** Each list is in time order. */
export interface RunHistory {
  readonly operations: readonly OperationRecord[];
  readonly requests: readonly RequestRecord[];
  readonly effects: readonly Effect[];
  readonly outages: readonly Outage[];
  readonly faults: readonly FaultPeriod[];
  /** The faults and other commands that were applied. */
  readonly commands: readonly Command[];
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export function extractHistory(events: readonly HistoryEvent[]): RunHistory {
  const requests: Mutable<RequestRecord>[] = [];
  const effects: Effect[] = [];
  const outages: Mutable<Outage>[] = [];
  const commands: Command[] = [];
  // This runs at every position during playback, so it builds no keys that it can avoid.
  const byRecordKey = new Map<string, Mutable<RequestRecord>>();
  const byQueuedEntry = new Map<number, Mutable<RequestRecord>>();
  const byOperation = new Map<string, Mutable<RequestRecord>>();
  const start = ({
    id,
    node,
    f,
    value,
    startedAt,
  }: Pick<RequestRecord, 'id' | 'node' | 'f' | 'value' | 'startedAt'>) => {
    const request: Mutable<RequestRecord> = {
      id,
      node,
      f,
      value,
      startedAt,
      endedAt: null,
      outcome: 'open',
      observation: null,
    };
    requests.push(request);
    return request;
  };
  const end = (
    request: Mutable<RequestRecord> | undefined,
    endedAt: Micros,
    { outcome, observation }: Pick<RequestRecord, 'outcome' | 'observation'>,
  ) => {
    if (!request) return;
    request.endedAt = endedAt;
    request.outcome = outcome;
    request.observation = observation;
  };

  for (const item of events) {
    const { at, event, node } = item;
    if (item.type === 'command' && item.rejection === null) commands.push(item.command);
    if (node === null) continue;
    if (item.type === 'recorded') {
      const { record } = item;
      if (record.kind === 'effect')
        effects.push({
          index: effects.length,
          name: record.name,
          node,
          at,
          event,
          value: record.value ?? null,
        });
      else if (record.kind === 'response') end(byRecordKey.get(`${node} ${record.id}`), at, record);
      else {
        const { id, f, value = null } = record;
        byRecordKey.set(`${node} ${id}`, start({ id, node, f, value, startedAt: at }));
      }
    } else if (item.type === 'persisted') {
      effects.push({ index: effects.length, name: item.key, node, at, event, value: item.value });
    } else if (item.type === 'queued') {
      byQueuedEntry.set(
        item.id,
        start({ id: null, node, f: item.name, value: item.value ?? null, startedAt: at }),
      );
    } else if (item.type === 'invoked') {
      const { op: id, f, value } = item;
      const queued = byQueuedEntry.get(item.cause);
      if (queued) queued.id = id;
      byOperation.set(id, queued ?? start({ id, node, f, value, startedAt: at }));
    } else if (item.type === 'completed') {
      end(byOperation.get(item.op), at, item);
    } else if (item.type === 'crashed') {
      // A node that is already down can still lose its disk.
      const current = outages.find((outage) => outage.node === node && outage.to === null);
      if (current) current.isDiskLost ||= item.disk === 'lost';
      else
        outages.push({
          node,
          from: at,
          to: null,
          fromEvent: event,
          toEvent: null,
          isDiskLost: item.disk === 'lost',
        });
      for (const request of requests) {
        if (request.node === node && request.outcome === 'open' && request.id !== null)
          end(request, at, { outcome: 'unknown', observation: { as: 'crash' } });
      }
    } else if (item.type === 'restarted') {
      const outage = outages.findLast((candidate) => candidate.node === node);
      if (outage) {
        outage.to = at;
        outage.toEvent = event;
      }
    }
  }
  const entries = events.filter((item) => item.type !== 'recorded');
  const operations = extractOperations(entries);
  return { operations, requests, effects, outages, faults: extractFaultPeriods(entries), commands };
}
