/** Follows each order to its books. It is wrong once it has two. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { second } from '#/engine/units';
import { describeExpiry, explainJob, isHeld, type JobState, type Run, type TrackedJob } from './explain-job';
import { type Delivery, getJobNumber, getTimerName, MAX_JOBS } from './roles';

/**
 * `held`: heartbeats keep it hidden, although its “print” was dropped.
 * `ignored`: it ran to its end twice, and has one book.
 */
export type BookTag = Status | 'held' | 'ignored';

export interface BookFacts {
  /** The orders with the latest books, by number. */
  readonly printed: readonly { readonly number: number; readonly bookCount: number }[];
  readonly extraCount: number;
  /** Accepted orders that have no book yet. */
  readonly unprintedCount: number;
}

const STATUSES: Readonly<Record<JobState, Status>> = {
  rejected: 'error',
  waiting: 'unsynced',
  held: 'unsynced',
  printed: 'right',
  ignored: 'right',
  doubled: 'wrong',
};
/** An order without a book is reported as waiting from this age on. */
const LATE_US = 6 * second;
/** No run of a job lasts this long, so a deleted job can then be forgotten. */
const MAX_RUN_US = 10 * second;
/** More deliveries than fit in the longest run. */
const RECENT_RUNS = 10;

export function createBooksJudge(report: (outcome: Outcome<BookTag>) => void): RunningJudge<BookFacts> {
  const jobs = new Map<number, TrackedJob>();
  const ledger = new Ledger(({ body }) => (body ? jobs.get((body as Delivery).number) : undefined));
  /** The run that each worker has, until it deletes the job or polls again. */
  const activeRuns = new Map<string, Run>();
  let printed: readonly TrackedJob[] = [];
  let extraCount = 0;

  function judge(job: TrackedJob, state: JobState, endUs: Micros): void {
    if (job.state === state) return;
    job.state = state;
    const status = STATUSES[state];
    const tags: BookTag[] = [status];
    if (state === 'held' || state === 'ignored') tags.push(state);
    const explanation = explainJob(job, state, endUs);
    const { op: id, node, at: startUs } = job.invoked;
    report({ id, node, startUs, endUs, status, listTags: () => tags, explain: () => explanation });
  }

  function onInvoked(invoked: EntryOf<'invoked'>): void {
    for (const job of jobs.values()) {
      if (invoked.at - (job.deletedAt ?? Infinity) > MAX_RUN_US) jobs.delete(job.number);
      if (!job.state && invoked.at - job.invoked.at >= LATE_US) judge(job, 'waiting', invoked.at);
    }
    const number = getJobNumber(invoked.op);
    jobs.set(number, { invoked, number, runs: [], prints: [], bookCount: 0 });
  }

  function addRun(job: TrackedJob, run: Run): void {
    const isNeedless =
      job.runs.length > 0 && job.runs.every((other) => !other.failure && !other.lostHeartbeat);
    job.runs = [...job.runs.slice(1 - RECENT_RUNS), run];
    if (!isNeedless) return;
    for (const other of jobs.values())
      if (other.runs.length === 0) other.rival ??= { number: job.number, run };
  }

  /** The printer has handled a request, and answers it. */
  function onPrinted(job: TrackedJob, run: Run, at: Micros): void {
    if (job.prints.length >= 2) return;
    job.prints.push({ run, at });
    if (job.bookCount > 1) judge(job, 'doubled', at);
    else judge(job, job.prints.length > 1 ? 'ignored' : 'printed', at);
  }

  function onMessage(message: LoggedMessage<TrackedJob | undefined>): void {
    const { sent, end, subject: job } = message;
    if (!end && (sent.kind === 'poll' || sent.kind === 'delete')) activeRuns.delete(sent.from);
    if (!job) return;
    const { delivery } = sent.body as Delivery;
    if (!end && sent.kind === 'job') addRun(job, { delivery, sent, messages: [] });
    const run = job.runs.find((other) => other.delivery === delivery);
    if (!run) return;
    if (end) {
      // Without its job, or each job would keep all earlier ones through their rivals.
      run.messages.push({ ...message, subject: null });
      onEnded(job, run, end);
    } else if (sent.kind === 'printed') onPrinted(job, run, sent.at);
  }

  function onEnded(job: TrackedJob, run: Run, end: EntryOf<'delivered' | 'dropped'>): void {
    if (end.type === 'dropped') {
      if (end.kind === 'heartbeat') run.lostHeartbeat = end;
      else run.failure ??= end;
    } else if (end.kind === 'delete') job.deletedAt ??= end.at;
    else if (end.kind === 'job') activeRuns.set(end.to, run);
  }

  function onQueueTimer(entry: Extract<Entry, { name: string }>): void {
    const job = [...jobs.values()].find(({ number }) => getTimerName(number) === entry.name);
    const run = job?.runs.at(-1);
    if (!job || !run) return;
    if (entry.type === 'timer set') {
      run.timer = entry;
      run.lostHeartbeat = undefined;
      if (job.bookCount === 0 && isHeld(run)) judge(job, 'held', entry.at);
    } else {
      run.expiry = { at: entry.at, text: describeExpiry(run) };
      if (job.bookCount === 0) judge(job, 'waiting', entry.at);
    }
  }

  function onBook({ value }: EntryOf<'persisted'>): void {
    const job = jobs.get((value as Delivery).number);
    if (!job) return;
    if (job.bookCount++ > 0) extraCount++;
    if (!printed.includes(job))
      printed = [...printed.slice(1 - MAX_JOBS), job].sort((a, b) => a.number - b.number);
  }

  return {
    onEntry(entry: Entry) {
      const message = ledger.read(entry);
      if (message) onMessage(message);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'persisted' && entry.key === 'books') onBook(entry);
      else if (entry.node === 'queue' && (entry.type === 'timer set' || entry.type === 'timer fired'))
        onQueueTimer(entry);
      else if (entry.type === 'crashed') {
        const run = activeRuns.get(String(entry.node));
        if (run) run.failure ??= entry;
      } else if (entry.type === 'completed' && entry.outcome === 'failed') {
        const job = jobs.get(getJobNumber(entry.op));
        if (job) judge(job, 'rejected', entry.at);
        jobs.delete(getJobNumber(entry.op));
      }
    },
    getFacts: () => ({
      printed: printed.map(({ number, bookCount }) => ({ number, bookCount })),
      extraCount,
      unprintedCount: [...jobs.values()].filter(({ bookCount }) => bookCount === 0).length,
    }),
  };
}
