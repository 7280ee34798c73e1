/**
 * Derives load events from a cascade's trace. Unlike the tiers themselves, the meter knows whether the user
 * at the top of the chain is still waiting when a job finishes.
 */

import type { LoadListener, Meter } from '#/engine/contracts/meter';
import { asMessage } from '#/engine/contracts/selectors';
import type { Entry, EntryOf, Micros, NodeId, SimulationConfig } from '#/engine/sim';
import { ID_BLOCK_SIZE } from '../service/workload';
import { TIMEOUT_TIMER, WORK_TIMER } from './calls';
import { type CascadeMessages, DEFAULT_PARAMS, type Reply, type Request } from './types';

/** A user's call or a tier's job. */
interface TrackedCall {
  /** The caller, its call ID and its attempt number. `from` is null for a user's call. */
  readonly from: NodeId | null;
  readonly call: number;
  readonly attempt: number;
  readonly arrivedAt: Micros;
  /** The index of the simulator event in which the request arrived. */
  readonly event: number;
  /** When a worker started the job, or −1 while it is queued. */
  startedAt: Micros;
  /** The number of the latest downstream attempt. */
  attempts: number;
  isAwaitingReply: boolean;
}

interface NodeRecord {
  readonly isTier: boolean;
  /** The node that this one calls. */
  readonly next: NodeId | null;
  readonly calls: Map<number, TrackedCall>;
  lastId: number;
  /** True from a restart until the node chooses its new ID base (see `chooseIdBase`). */
  hasRestarted: boolean;
  breakerMode: string;
}

/** Timer names differ in their first character, which is faster to compare than the whole prefix. */
const WORK_TIMER_FIRST_CHAR = WORK_TIMER.charCodeAt(0);

class CascadeMeter implements Meter {
  constructor(
    private readonly records: ReadonlyMap<NodeId, NodeRecord>,
    private readonly params: Record<string, string | number | boolean>,
  ) {}

  process(entry: Entry, listener: LoadListener): void {
    switch (entry.type) {
      case 'sent': {
        const { kind, body } = asMessage<CascadeMessages>(entry);
        if (kind === 'request') this.onRequestSent(entry, body, listener);
        else this.onReplySent(entry, body, listener);
        break;
      }
      case 'delivered': {
        const { kind, body } = asMessage<CascadeMessages>(entry);
        if (kind === 'request') this.onRequestDelivered(entry, body, listener);
        else this.onReplyDelivered(entry, body, listener);
        break;
      }
      case 'timer set':
        if (entry.name.charCodeAt(0) === WORK_TIMER_FIRST_CHAR) this.onJobStarted(entry, listener);
        break;
      case 'timer fired':
        if (entry.name.startsWith(TIMEOUT_TIMER)) {
          const trackedCall = this.getRecord(entry.node).calls.get(
            Number(entry.name.slice(TIMEOUT_TIMER.length)),
          );
          if (trackedCall !== undefined) trackedCall.isAwaitingReply = false;
        }
        break;
      case 'chose':
        this.onChoice(entry);
        break;
      case 'note':
        this.onNote(entry, listener);
        break;
      case 'started':
        this.reportWorkers(entry.node as NodeId, listener);
        break;
      case 'crashed':
        this.onCrash(entry, listener);
        break;
      case 'restarted':
        this.getRecord(entry.node).hasRestarted = true;
        break;
      case 'command':
        if (entry.rejection === null && entry.command.verb === 'set') {
          this.params[entry.command.param] = entry.command.value;
          for (const id of this.records.keys()) this.reportWorkers(id, listener);
        }
    }
  }

  private getRecord(node: NodeId | null): NodeRecord {
    return this.records.get(node as NodeId) as NodeRecord;
  }

  private reportWorkers(node: NodeId, listener: LoadListener): void {
    const { isTier, next } = this.getRecord(node);
    const { workers, databaseWorkers } = this.params;
    if (isTier) listener.onWorkerCount(node, Number(next === null ? databaseWorkers : workers));
  }

  /** A user's call starts with its first request. */
  private onRequestSent(entry: EntryOf<'sent'>, { call, attempt }: Request, listener: LoadListener): void {
    const { isTier, calls } = this.getRecord(entry.from);
    if (!isTier && attempt === 1) {
      const { at, event } = entry;
      const fields = {
        call,
        attempt,
        event,
        arrivedAt: at,
        startedAt: at,
        attempts: 1,
        isAwaitingReply: true,
      };
      calls.set(call, { from: null, ...fields });
      listener.onCallStart(entry.from);
    } else {
      const trackedCall = calls.get(call);
      if (trackedCall !== undefined) {
        trackedCall.attempts = attempt;
        trackedCall.isAwaitingReply = true;
      }
    }
    listener.onAttempt(entry.from, entry.to, attempt);
  }

  private onRequestDelivered(
    entry: EntryOf<'delivered'>,
    { call, attempt }: Request,
    listener: LoadListener,
  ): void {
    const record = this.getRecord(entry.to);
    record.calls.set(++record.lastId, {
      from: entry.from,
      call,
      attempt,
      arrivedAt: entry.at,
      event: entry.event,
      startedAt: -1,
      attempts: 0,
      isAwaitingReply: false,
    });
    listener.onArrival(entry.to);
  }

  private onJobStarted(entry: EntryOf<'timer set'>, listener: LoadListener): void {
    const node = entry.node as NodeId;
    const job = this.getRecord(node).calls.get(Number(entry.name.slice(WORK_TIMER.length)));
    if (job === undefined) return;
    job.startedAt = entry.at;
    listener.onWorkStart(node, entry.at - job.arrivedAt);
  }

  /** A reply means that the job was either finished or rejected. */
  private onReplySent(entry: EntryOf<'sent'>, { job: id }: Reply, listener: LoadListener): void {
    const { calls } = this.getRecord(entry.from);
    const job = calls.get(id);
    if (job === undefined) return;
    calls.delete(id);
    if (job.startedAt < 0) listener.onRejection(entry.from, job.event !== entry.event);
    else
      listener.onWorkEnd(
        entry.from,
        entry.at - job.startedAt,
        entry.kind === 'answer' && this.isAwaited(job),
      );
  }

  /** Returns whether every caller of a job, up to the user, is still waiting for it. */
  private isAwaited(job: TrackedCall): boolean {
    let current = job;
    while (current.from !== null) {
      const caller = this.getRecord(current.from).calls.get(current.call);
      if (caller === undefined || !caller.isAwaitingReply || caller.attempts !== current.attempt)
        return false;
      current = caller;
    }
    return true;
  }

  private onReplyDelivered(
    entry: EntryOf<'delivered'>,
    { call, attempt }: Reply,
    listener: LoadListener,
  ): void {
    const { isTier, calls } = this.getRecord(entry.to);
    const trackedCall = calls.get(call);
    if (trackedCall === undefined || !trackedCall.isAwaitingReply || trackedCall.attempts !== attempt) return;
    trackedCall.isAwaitingReply = false;
    if (isTier || entry.kind !== 'answer') return;
    calls.delete(call);
    listener.onCallEnd(entry.to, 'ok', entry.at - trackedCall.arrivedAt);
  }

  private onChoice(entry: EntryOf<'chose'>): void {
    const record = this.getRecord(entry.node);
    if (!record.hasRestarted) return;
    record.hasRestarted = false;
    record.lastId = ID_BLOCK_SIZE * (1 + entry.value);
  }

  private onNote(entry: EntryOf<'note'>, listener: LoadListener): void {
    const node = entry.node as NodeId;
    const record = this.getRecord(node);
    const { data } = entry;
    if (data?.kind === 'breaker changed' && record.next !== null) {
      record.breakerMode = data.mode;
      listener.onBreakerChange(node, record.next, data.mode);
      return;
    }
    if (data?.kind !== 'call abandoned') return;
    const id = Number(data.callId);
    const trackedCall = record.calls.get(id);
    if (trackedCall === undefined) return;
    record.calls.delete(id);
    listener.onCallEnd(node, data.outcome, entry.at - trackedCall.arrivedAt);
  }

  /** A crash ends all of the node's calls and jobs, and resets its breaker. */
  private onCrash(entry: EntryOf<'crashed'>, listener: LoadListener): void {
    const node = entry.node as NodeId;
    const record = this.getRecord(node);
    for (const { from, startedAt, arrivedAt } of record.calls.values()) {
      if (from === null) listener.onCallEnd(node, 'unknown', entry.at - arrivedAt);
      else if (startedAt < 0) listener.onRejection(node, true);
      else listener.onWorkEnd(node, entry.at - startedAt, false);
    }
    record.calls.clear();
    if (record.breakerMode !== 'closed' && record.next !== null)
      listener.onBreakerChange(node, record.next, 'closed');
    record.breakerMode = 'closed';
  }
}

export function createCascadeMeter({ nodes, params }: SimulationConfig): Meter {
  const tiers = nodes.filter(({ role }) => role === 'tier').map(({ id }) => id);
  const records = nodes.map(({ id, role }): [NodeId, NodeRecord] => {
    const isTier = role === 'tier';
    const next = tiers[isTier ? tiers.indexOf(id) + 1 : 0] ?? null;
    return [id, { isTier, next, calls: new Map(), lastId: 0, hasRestarted: false, breakerMode: 'closed' }];
  });
  return new CascadeMeter(new Map(records), { ...DEFAULT_PARAMS, ...params });
}
