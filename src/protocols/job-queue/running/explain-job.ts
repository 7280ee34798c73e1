/** Says what became of a job, from its deliveries' own messages and crashes. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { MAX_JOBS } from './roles';

/** One delivery of a job. */
export interface Run {
  readonly delivery: number;
  readonly sent: EntryOf<'sent'>;
  /** Its messages that have ended. */
  readonly messages: LoggedMessage[];
  /** Its first dropped message other than a heartbeat, or its worker's crash. */
  failure?: EntryOf<'dropped' | 'crashed'>;
  /** A heartbeat that was dropped since the timeout last started. */
  lostHeartbeat?: EntryOf<'dropped'> | undefined;
  /** When the timeout last started, and its length. */
  timer?: EntryOf<'timer set'>;
  /** When the timeout ran out, and why. */
  expiry?: { readonly at: Micros; readonly text: string };
}

export interface TrackedJob {
  readonly invoked: EntryOf<'invoked'>;
  readonly number: number;
  /** The latest few. */
  runs: readonly Run[];
  /** The first two requests that reached the printer. */
  readonly prints: { readonly run: Run; readonly at: Micros }[];
  bookCount: number;
  /** The first job that the queue delivered again, without any failure, while this one awaited its first delivery. */
  rival?: { readonly number: number; readonly run: Run };
  deletedAt?: Micros;
  state?: JobState;
}

export type JobState = 'rejected' | 'waiting' | 'held' | 'printed' | 'ignored' | 'doubled';

type LaneMark = Explanation['marks'][number];

/** Heartbeats hold a job once they have restarted its timeout this long after its “print” was dropped. */
const MIN_HELD_US = 1_000_000;

/** Returns whether only heartbeats still hide a job whose “print” was dropped: its first timeout would have run out. */
export function isHeld({ sent, failure, timer }: Run): boolean {
  if (!timer || failure?.type !== 'dropped' || failure.kind !== 'print') return false;
  return timer.at - failure.at >= MIN_HELD_US && timer.at - sent.at > timer.delayUs;
}

function describeFailure({ sent, messages }: Run, failure: EntryOf<'dropped' | 'crashed'>): string {
  const fate = describeLoss(messages.find(({ end }) => end === failure));
  if (failure.type === 'crashed' || !fate) return `Worker ${sent.to} crashed`;
  if (failure.to === sent.to) return `The “${failure.kind === 'job' ? 'job' : 'ok'}” for ${sent.to} ${fate}`;
  return `${sent.to}’s ${failure.kind === 'heartbeat' ? 'heartbeat' : `“${failure.kind}”`} ${fate}`;
}

/** Says why a timeout runs out now. */
export function describeExpiry(run: Run): string {
  const timeout = formatDuration(run.timer?.delayUs ?? 0);
  // After any other failure, the timeout would run out even with every heartbeat.
  const failure = run.failure ?? run.lostHeartbeat;
  const cause = failure ? describeFailure(run, failure) : `Worker ${run.sent.to} was only slow`;
  return `${cause}, and the timeout of ${timeout} ran out.`;
}

/** Returns the runs that decided it, oldest first. */
function listDecidingRuns({ runs, prints }: TrackedJob): Run[] {
  if (prints.length > 1) return prints.map(({ run }) => run).sort((a, b) => a.delivery - b.delivery);
  const last = prints[0]?.run ?? runs.at(-1);
  if (!last) return [];
  return [...runs.filter(({ delivery }) => prints[0] && delivery === last.delivery - 1), last];
}

function describeJob(job: TrackedJob, state: JobState, runs: readonly Run[], nowUs: Micros): string {
  const { number, invoked, rival } = job;
  const [first] = runs;
  const wait = formatDuration(nowUs - invoked.at);
  const expiry = first?.expiry?.text ?? '';
  const rerun = rival ? `A worker reran #${rival.number} first, although nothing had failed.` : '';
  switch (state) {
    case 'rejected':
      return `The queue already held ${MAX_JOBS} jobs, which is our limit, so it rejected #${number}.`;
    case 'held':
      return `${first?.sent.to}’s “print” never arrived, but its heartbeats keep #${number} hidden from the other worker.`;
    case 'waiting':
      return `${expiry || rerun} After ${wait}, #${number} has no book yet.`;
    case 'printed':
      return `${expiry || rerun} Book #${number} was printed ${wait} after the order.`;
    case 'ignored':
      return `${expiry} The job ran again, but the printer knew the key #${number}.`;
    case 'doubled':
      return `${expiry} The job ran again, and printed a second book #${number}.`;
  }
}

export function explainJob(job: TrackedJob, state: JobState, nowUs: Micros): Explanation {
  const runs = listDecidingRuns(job);
  const { invoked, prints, bookCount, rival } = job;
  const marks: LaneMark[] = [{ node: 'queue', at: invoked.at, label: 'order', tone: 'stored' }];
  const { expiry, failure } = runs[0] ?? {};
  if (expiry) marks.push({ node: 'queue', at: expiry.at, label: 'timeout', tone: 'waiting' });
  if (failure?.type === 'crashed')
    marks.push({ node: String(failure.node), at: failure.at, label: 'crash', tone: 'fault' });
  for (const [index, { at }] of prints.entries()) {
    if (index === 0) marks.push({ node: 'printer', at, label: 'book', tone: 'ok' });
    else if (bookCount > 1) marks.push({ node: 'printer', at, label: '2nd book', tone: 'harm' });
    else marks.push({ node: 'printer', at, label: 'ignored', tone: 'plain' });
  }
  return {
    text: describeJob(job, state, runs, nowUs).trim(),
    marks,
    entries: listEntries([
      rival && !expiry ? rival.run.messages[0] : undefined,
      ...runs.flatMap(({ messages }) => messages),
    ]),
    omitsRepeats: (job.runs.at(-1)?.delivery ?? 0) > runs.length,
  };
}
