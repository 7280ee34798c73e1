/**
 * Judges a lamp whose writes all have different values. A read is wrong if no single copy could give it together with
 * the answers that were allowed so far.
 *
 * With unique values, that needs no search (Gibbons and Korach, "Testing shared memories", 1997). A value comes before
 * another if one of its operations ends before one of the other's starts. A history is linearizable unless two values
 * each come before the other.
 */

import { greatest } from 'd3-array';
import { asMessage } from '#/engine/contracts/selectors';
import type { LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf } from '#/engine/sim';
import { type Cell, readCell } from '../cell';
import type { RegisterMessages } from '../types';
import { explainRequest, type Proof, type ReadVerdict } from './explain-dimmer';
import { type Completion, findMessage, type LoggedRequest, RequestLog } from './request-log';

export const SERVERS = ['A', 'B'];
export const HOMES = { alice: 'A', carol: 'A', bob: 'B' };
/** More values than can be written or returned during one request. */
const KEPT_VALUES = 8;

/**
 * `back despite done`: it missed a value that an earlier read had returned, and whose write succeeded.
 * `overtaken`: it is allowed, although a newer write was confirmed before it ended.
 * `needless error`: its server sent an error, although its copy was up to date when the read arrived.
 */
export type DimmerTag = Status | 'back despite done' | 'overtaken' | 'needless error';

export interface DimmerFacts {
  readonly copies: Readonly<Record<string, number>>;
  /** Each person's latest request. The status is null while they wait. */
  readonly people: Readonly<Record<string, { readonly status: Status | null; readonly text: string }>>;
}

/** The write of a value and its allowed reads. Moments are ids of entries. */
interface ValueHistory {
  readonly value: number;
  /** Null for the initial value. */
  readonly write: LoggedRequest | null;
  lastStartId: number;
  /** A write without “done” never ends. */
  firstEndId: number;
  firstToEnd: LoggedRequest | null;
}

/** What is known of a request before it ends. */
interface Progress {
  readonly startId: number;
  /** Of the value that it wrote, or that a server answered it with. */
  history?: ValueHistory;
  /** The copies when it reached its server. */
  copies?: DimmerFacts['copies'];
}

const toProof = ({ value, write, firstToEnd }: ValueHistory): Proof | undefined =>
  write && firstToEnd ? { value, write, request: firstToEnd } : undefined;

function listReadTags(request: LoggedRequest, { conflict, confirmed, copies }: ReadVerdict): DimmerTag[] {
  const tags: DimmerTag[] = [];
  if (conflict?.request.f === 'read' && conflict.write.completion?.outcome === 'ok')
    tags.push('back despite done');
  if (confirmed && !conflict) tags.push('overtaken');
  if (findMessage(request, 'rejection') && copies?.A === copies?.B) tags.push('needless error');
  return tags;
}

export function createDimmerJudge(report: (outcome: Outcome<DimmerTag>) => void): RunningJudge<DimmerFacts> {
  const log = new RequestLog(SERVERS, HOMES, 0);
  // Not a WeakMap, whose table keeps the size that it had before a collection.
  const progress = new Map<LoggedRequest, Progress>();
  /** The values that a server has or may still get, oldest first. */
  let stored: ValueHistory[] = [{ value: 0, write: null, lastStartId: -1, firstEndId: -1, firstToEnd: null }];
  /** The values of the allowed requests that ended last. */
  let ended: ValueHistory[] = [];
  let confirmed: LoggedRequest | undefined;
  let people: DimmerFacts['people'] = {};

  const getCopy = (server: string) => Number(readCell(log.cells[server] as Cell));
  const getCopies = () => ({ A: getCopy('A'), B: getCopy('B') });

  function onInvoked({ op, id }: EntryOf<'invoked'>): void {
    const request = log.findRequest(op) as LoggedRequest;
    for (const other of progress.keys()) if (!log.findRequest(other.id)) progress.delete(other);
    progress.set(request, { startId: id });
    const text = request.f === 'read' ? 'reading…' : `writing ${request.value}`;
    people = { ...people, [request.client]: { status: null, text } };
  }

  function onDelivered(entry: EntryOf<'delivered'>): void {
    const { kind, body } = asMessage<RegisterMessages>(entry);
    if (kind !== 'read' && kind !== 'write') return;
    const request = log.findRequest(body.call) as LoggedRequest;
    const known = progress.get(request) as Progress;
    known.copies = getCopies();
    if (kind === 'read') return;
    known.history = {
      value: Number(body.value),
      write: request,
      lastStartId: known.startId,
      firstEndId: Infinity,
      firstToEnd: null,
    };
    const isKept = ({ value }: ValueHistory, index: number) =>
      value === getCopy('B') || index > stored.length - KEPT_VALUES;
    stored = [...stored.filter(isKept), known.history];
  }

  function onSent(message: LoggedMessage): void {
    const { kind, body } = asMessage<RegisterMessages>(message.sent);
    // This update doesn't name its write.
    if (kind === 'replicate' && log.delivered?.sent.kind === 'write')
      stored.at(-1)?.write?.messages.push(message);
    if (kind !== 'answer') return;
    const known = progress.get(log.findRequest(body.call) as LoggedRequest) as Progress;
    known.history ??= stored.find(({ value }) => value === body.value) as ValueHistory;
  }

  function judgeRead(own: ValueHistory, startId: number): ReadVerdict {
    const earlier = ended.filter((other) => other !== own && other.firstEndId < startId);
    const findNewest = (histories: ValueHistory[]) => {
      const newest = greatest(histories, ({ value }) => value);
      return newest && toProof(newest);
    };
    return {
      conflict: findNewest(earlier.filter(({ lastStartId }) => own.firstEndId < lastStartId)),
      skipped: findNewest(earlier.filter(({ value }) => value > own.value)),
      confirmed: Number(confirmed?.value) > own.value ? confirmed : undefined,
      newer: getCopy('A') > own.value ? (stored.at(-1)?.write ?? undefined) : undefined,
    };
  }

  function allow(request: LoggedRequest, history: ValueHistory, startId: number, endId: number): void {
    history.lastStartId = Math.max(history.lastStartId, startId);
    if (endId < history.firstEndId) {
      history.firstEndId = endId;
      history.firstToEnd = request;
    }
    ended = [...ended.filter((other) => other !== history).slice(1 - KEPT_VALUES), history];
    if (request.f === 'write') confirmed = request;
  }

  function onCompleted(request: LoggedRequest, { id, at, outcome }: Completion): void {
    const { startId, history, copies } = progress.get(request) as Progress;
    const isRead = request.f === 'read';
    const answered = outcome === 'ok' ? history : undefined;
    const verdict = { ...(isRead && answered && judgeRead(answered, startId)), copies };
    // A read changes nothing, so one without an answer has surely failed.
    let status: Status = isRead ? 'error' : 'unknown';
    if (answered) status = verdict.conflict ? 'wrong' : 'right';
    if (answered && status === 'right') allow(request, answered, startId, id);
    const failure = isRead ? 'no value' : 'unknown';
    const text = answered ? `${isRead ? 'read' : 'wrote'} ${answered.value}` : failure;
    people = { ...people, [request.client]: { status, text } };
    report({
      id: request.id,
      node: request.client,
      startUs: request.startUs,
      endUs: at,
      status,
      listTags: () => [status, ...(isRead ? listReadTags(request, verdict) : [])],
      explain: () => explainRequest(request, verdict),
    });
  }

  return {
    onEntry(entry) {
      const sent = log.add(entry);
      if (sent) onSent(sent);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'delivered') onDelivered(entry);
      else if (entry.type === 'completed') onCompleted(log.findRequest(entry.op) as LoggedRequest, entry);
    },
    getFacts: () => ({ copies: getCopies(), people }),
  };
}
