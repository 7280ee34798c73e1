/**
 * Follows each user's call down the chain, from the trace alone. It relies on the running shop's settings: services
 * have a worker for every request, the database has one worker, and all services have the same timeout. Web therefore
 * times out first, and until then a try has only one message or job under way.
 */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { isRetry, TIMEOUT_TIMER, WORK_TIMER } from '../calls';
import type { CascadeMessages, ReplyKind, Request } from '../types';

export const USERS = 'users';
export const WEB = 'web';
export const DATABASE = 'database';
export const SERVICES = [WEB, 'orders', 'stock'];

/** What a message belongs to. */
interface Origin {
  readonly call: Call;
  /** Null between the users and Web. */
  readonly attempt: Try | null;
}

export type CallMessage = LoggedMessage<Origin>;

/** What a request found at the database. The counts include the request that the database was working on. */
export interface Visit {
  readonly type: 'visit';
  readonly atUs: Micros;
  /** The latest service that had retried on its way. */
  readonly retrier: string | null;
  readonly aheadCount: number;
  readonly retryCount: number;
  /** Those for which Web had stopped waiting. */
  readonly abandonedCount: number;
  isRejected: boolean;
  /** The database's time per request, from this arrival until the reply or the end of its try. */
  readonly workTimesUs: Set<Micros>;
}

/** The drop or the crash that kept a try from being answered. */
export interface Fault {
  readonly type: 'fault';
  readonly retrier: string | null;
  readonly entry: EntryOf<'dropped' | 'crashed'>;
}

/** One request from Web to Orders, and all that it caused while Web waited for it. */
export interface Try {
  readonly messages: CallMessage[];
  readonly visits: Visit[];
  retrier: string | null;
  fault: Fault | null;
  end: { readonly type: ReplyKind | 'timeout'; readonly atUs: Micros } | null;
}

export interface Call {
  readonly id: string;
  readonly startUs: Micros;
  readonly tries: Try[];
  /** All messages, also of services that Web no longer waits for. */
  readonly messages: CallMessage[];
  readonly timeouts: Entry[];
  databaseRequestCount: number;
  /** Set if Web gave it up while its budget was empty. */
  isBudgetEmpty?: true;
}

interface Job {
  readonly call: Call;
  /** At Web, the latest one. */
  attempt: Try | null;
}

interface DatabaseJob extends Job {
  readonly isRetry: boolean;
  readonly visit: Visit;
}

/** Returns the ID of the job or call that a timer belongs to, or NaN for another kind of timer. */
const parseTimerId = (name: string, prefix: string) =>
  name.startsWith(prefix) ? Number(name.slice(prefix.length)) : Number.NaN;

const isOpen = (attempt: Try | null): attempt is Try => attempt?.end === null;

const isAbandoned = ({ attempt }: Job): boolean => !isOpen(attempt);

export class CallLog {
  /** The database works on the first. */
  databaseJobs: DatabaseJob[] = [];
  /** The origins of the messages that were sent and delivered last. */
  lastSent: Origin | null = null;
  lastDelivered: Origin | null = null;

  private latestCall: Call | null = null;
  private workUs: Micros = 0;
  private readonly ledger = new Ledger((sent) => this.findOrigin(sent));
  private readonly serviceJobs = new Map(SERVICES.map((node) => [node, new Map<number, Job>()]));

  add(entry: Entry): void {
    const message = this.ledger.read(entry);
    if (message?.end) this.onMessageEnd(message, message.end);
    else if (message) this.onSent(message);
    else if (entry.type === 'timer set') this.onTimerSet(entry);
    else if (entry.type === 'timer fired') this.onTimerFired(entry, entry.name);
    else if (entry.type === 'crashed') this.onCrashed(entry);
    else if (entry.type === 'invoked') {
      const { op: id, at: startUs } = entry;
      this.latestCall = { id, startUs, tries: [], messages: [], timeouts: [], databaseRequestCount: 0 };
    }
  }

  private findOrigin(sent: EntryOf<'sent'>): Origin {
    const { kind, body } = asMessage<CascadeMessages>(sent);
    const job = kind === 'request' ? this.findCaller(sent.from, body) : this.takeJob(sent, body.job);
    return { call: job.call, attempt: sent.to === USERS ? null : job.attempt };
  }

  private onSent(message: CallMessage): void {
    const { sent, subject } = message;
    const { kind, body } = asMessage<CascadeMessages>(sent);
    const { call, attempt } = subject;
    this.lastSent = subject;
    call.messages.push(message);
    if (sent.to === DATABASE) call.databaseRequestCount++;
    if (!isOpen(attempt)) return;
    attempt.messages.push(message);
    if (kind === 'request' && body.attempt > 1) attempt.retrier = sent.from;
  }

  /** Returns the job that sends a request. At Web, that begins a try. */
  private findCaller(node: string, request: Request): Job {
    if (node === USERS) return { call: this.latestCall as Call, attempt: null };
    const job = this.serviceJobs.get(node)?.get(request.call) as Job;
    if (node === WEB) {
      job.attempt = { messages: [], visits: [], retrier: null, fault: null, end: null };
      job.call.tries.push(job.attempt);
    }
    return job;
  }

  /** Removes the job that a reply ends. The database rejects a request as it arrives. */
  private takeJob({ from, kind }: EntryOf<'sent'>, id: number): Job {
    const jobs = this.serviceJobs.get(from);
    if (jobs) {
      const job = jobs.get(id) as Job;
      jobs.delete(id);
      return job;
    }
    const job = (kind === 'answer' ? this.databaseJobs.shift() : this.databaseJobs.pop()) as DatabaseJob;
    job.visit.isRejected = kind !== 'answer';
    return job;
  }

  private onMessageEnd(message: CallMessage, entry: EntryOf<'delivered' | 'dropped'>): void {
    const { attempt } = message.subject;
    if (entry.type === 'dropped') return this.noteFault(attempt, entry);
    this.lastDelivered = message.subject;
    if (entry.to === DATABASE) this.enqueue(message, entry.at);
    else if (entry.to === WEB && isOpen(attempt))
      attempt.end = { type: entry.kind as ReplyKind, atUs: entry.at };
  }

  private enqueue({ sent, subject: { call, attempt } }: CallMessage, atUs: Micros): void {
    const ahead = this.databaseJobs;
    const visit: Visit = {
      type: 'visit',
      atUs,
      retrier: attempt?.retrier ?? null,
      aheadCount: ahead.length,
      retryCount: ahead.filter((job) => job.isRetry).length,
      abandonedCount: ahead.filter(isAbandoned).length,
      isRejected: false,
      workTimesUs: new Set(ahead.length > 0 ? [this.workUs] : []),
    };
    if (isOpen(attempt)) attempt.visits.push(visit);
    ahead.push({ call, attempt, visit, isRetry: isRetry(sent.body as unknown as Request) });
  }

  private onTimerSet({ node, name, delayUs }: EntryOf<'timer set'>): void {
    const id = parseTimerId(name, WORK_TIMER);
    if (Number.isNaN(id)) return;
    if (node === DATABASE) {
      this.workUs = delayUs;
      for (const { attempt, visit } of this.databaseJobs) if (isOpen(attempt)) visit.workTimesUs.add(delayUs);
      return;
    }
    const { call, attempt } = this.lastDelivered as Origin;
    this.serviceJobs.get(node ?? '')?.set(id, { call, attempt });
  }

  private onTimerFired(entry: Entry, name: string): void {
    const job = this.serviceJobs.get(entry.node ?? '')?.get(parseTimerId(name, TIMEOUT_TIMER));
    job?.call.timeouts.push(entry);
    if (entry.node === WEB && job?.attempt) job.attempt.end = { type: 'timeout', atUs: entry.at };
  }

  private onCrashed(entry: EntryOf<'crashed'>): void {
    const jobs = this.serviceJobs.get(entry.node ?? '');
    for (const { attempt } of jobs?.values() ?? this.databaseJobs) this.noteFault(attempt, entry);
    if (jobs) jobs.clear();
    else this.databaseJobs = [];
  }

  private noteFault(attempt: Try | null, entry: Fault['entry']): void {
    if (isOpen(attempt)) attempt.fault ??= { type: 'fault', retrier: attempt.retrier, entry };
  }
}

/** Returns what decided a try: a fault, or else the queue that it met. */
export function findCause({ fault, visits }: Try): Fault | Visit {
  // An idle database answers in time, unless rejections have used that time up.
  return fault ?? visits.findLast(({ aheadCount }) => aheadCount > 0) ?? (visits[0] as Visit);
}
