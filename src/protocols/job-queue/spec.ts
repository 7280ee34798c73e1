/** One job must lead to one book, and then leave the queue. */

import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { RunHistory } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import type { Attempt, Job, JobParams } from './types';

/** Returns each run of the job on a worker. `until` is infinite while it goes on. */
function listAttempts(run: RunHistory) {
  return getEffects<Attempt>(run, 'started').map(({ node, at, index, value }) => {
    const end = getEffects<string>(run, 'ended').find((other) => other.node === node && other.index > index);
    const crashAt = run.outages.find((outage) => outage.node === node && outage.from >= at)?.from ?? Infinity;
    if (end && end.at <= crashAt) return { ...value, from: at, until: end.at, outcome: end.value };
    return { ...value, from: at, until: crashAt, outcome: 'crashed' };
  });
}

/** Returns the writes with which the queue ended a delivery because its visibility timeout ran out. */
const listExpiries = (run: RunHistory) =>
  getEffects<Job>(run, 'job').filter(
    ({ value }) => value.delivery > 0 && (value.status === 'visible' || value.status === 'dead letter'),
  );

function isQueued(run: RunHistory): boolean {
  const last = getEffects<Job>(run, 'job').at(-1);
  return !!last && !isErased(run, last) && ['visible', 'hidden'].includes(last.value.status);
}

/** Says why a delivery's visibility timeout ran out, or returns null if it didn't. */
function explainExpiry(run: RunSnapshot, delivery: number): string | null {
  const expiry = listExpiries(run).find(({ value }) => value.delivery === delivery);
  if (!expiry) return null;
  const attempt = listAttempts(run).find((other) => other.delivery === delivery);
  if (!attempt || attempt.from > expiry.at) return 'The timeout ran out before a worker had started the job.';
  const { worker, until, outcome } = attempt;
  if (until > expiry.at)
    return run.view.params.hasHeartbeats
      ? `Worker ${worker} still had the job, but no heartbeat reached the queue in time.`
      : `Worker ${worker} still had the job when the visibility timeout ran out.`;
  if (outcome === 'crashed')
    return `Worker ${worker} crashed, and the job stayed hidden until the timeout ran out.`;
  return outcome === 'failed'
    ? `Worker ${worker} got no reply in time, so it left the job in the queue.`
    : `Worker ${worker} had finished, but its “delete” didn’t reach the queue in time.`;
}

/** Whether heartbeats made the first delivery outlast its timeout. A restart of the queue can do that too. */
function isExtended(run: RunSnapshot): boolean {
  const { hasHeartbeats, visibilityTimeoutUs } = getRunParams<JobParams>(run.view);
  const [, delivery, end] = getEffects<Job>(run, 'job');
  if (!hasHeartbeats || !delivery || !end) return false;
  return end.at - delivery.at > visibilityTimeoutUs && run.outages.every(({ node }) => node !== end.node);
}

/** Names what keeps every worker from finishing the job. */
function findOutage({ view }: RunSnapshot): string | null {
  const workers = getRoleNodes(view, 'worker').filter(({ status }) => status !== 'crashed');
  if (workers.length === 0) return 'No worker is running.';
  for (const { id, role, status } of view.nodes.filter((node) => node.role !== 'worker')) {
    if (status === 'crashed') return `The ${role} is down.`;
    if (
      workers.every((worker) =>
        view.links.some(({ from, to, cut }) => cut && from === worker.id && to === id),
      )
    )
      return `No running worker can reach the ${role}.`;
  }
  return null;
}

/** Returns how long Ann has waited so far for her first book, to a tenth of a second. */
export function getWaitSeconds(run: RunSnapshot): number {
  const [job, book] = [getEffects(run, 'job')[0], getEffects(run, 'books')[0]];
  return job ? Math.round(((book?.at ?? run.view.at) - job.at) / 100_000) / 10 : 0;
}

export const bookSpec = defineSpec({
  requests: { noun: ['job', 'jobs'], ignoredOps: ['insert', 'commit'], serverRoles: ['queue'] },
  effect: 'books',
  dependsOnRoutineTimers: isQueued,
  measure(run) {
    const [writes, books] = [getEffects<Job>(run, 'job'), getEffects<Attempt>(run, 'books')];
    const attempts = listAttempts(run);
    const expiries = listExpiries(run);
    const [first, second] = books.map(({ value }) => value.delivery);
    const { isPoison, hasDeadLetters } = getRunParams<JobParams>(run.view);
    return {
      books: books.length,
      deliveries: writes.filter(({ value }) => value.status === 'hidden').length,
      /** How often a worker started the job while another one had it. */
      overlaps: attempts.filter(({ from }, i) => attempts.slice(0, i).some(({ until }) => until > from))
        .length,
      ignored: getEffects(run, 'ignored').length,
      /** From the enqueue to the first book. */
      waitMs: books[0] && writes[0] ? (books[0].at - writes[0].at) / 1000 : null,
      waitSeconds: getWaitSeconds(run),
      isQueued: isQueued(run),
      isDeadLetter: writes.at(-1)?.value.status === 'dead letter',
      isPoison,
      isEndless: isPoison && !hasDeadLetters,
      hasMissedOrder: attempts.some(({ outcome }) => outcome === 'no order'),
      hasLostDisk: hasLostDisk(run, 'queue') || hasLostDisk(run, 'printer'),
      outage: findOutage(run),
      repeatReason:
        first === second
          ? 'The network duplicated a message of one delivery.'
          : explainExpiry(run, Math.min(first ?? 0, second ?? 0)),
      couldHavePrintedTwice: listAttempts(run).filter(({ outcome }) => outcome !== 'crashed').length > 1,
      /** Whether a worker still had the first delivery when its timeout ran out. */
      isFirstOverdue: attempts.some(
        ({ delivery, from, until }) =>
          delivery === 1 && expiries[0] && from <= expiries[0].at && until > expiries[0].at,
      ),
      isExtended: isExtended(run),
      attempts: attempts.length,
      lastExpiry: explainExpiry(run, expiries.at(-1)?.value.delivery ?? 0),
      firstExpiry: explainExpiry(run, 1),
      involved: { job: writes.slice(0, 1), books },
    };
  },
  safety: {
    'no book is printed twice': {
      findViolation: ({ books, involved }) =>
        books > 1
          ? {
              text: `Ann ordered 1 book, and ${books} were printed.`,
              involved: involved.books.slice(1),
              originals: involved.books.slice(0, 1),
            }
          : null,
      isExercised: ({ books }) => books > 0,
    },
  },
  liveness: {
    'no job is lost': {
      harm: 'lost',
      findViolation: ({ books, isQueued, isDeadLetter, involved }) =>
        involved.job.length > 0 && books === 0 && !isQueued && !isDeadLetter
          ? { text: 'The job is gone, and Ann has no book.', involved: involved.job }
          : null,
    },
    'the job leaves the queue': {
      harm: 'stuck',
      findViolation({ books, isQueued, isEndless, involved }, isPermanent) {
        if (!isQueued) return null;
        const waiting =
          books > 0 ? 'Ann has a book, but the job is still in the queue.' : 'Ann still waits for her book.';
        return {
          text: isPermanent && isEndless ? 'The job comes back for ever.' : waiting,
          involved: involved.job,
        };
      },
      mayRecover: ({ isEndless }) => !isEndless,
    },
    'the job is no dead letter': {
      label: 'the job stays out of the dead-letter queue',
      findViolation: ({ isDeadLetter, involved }) =>
        isDeadLetter ? { text: 'The job is in the dead-letter queue.', involved: involved.job } : null,
    },
  },
  describeProgress: ({ books, deliveries }) =>
    deliveries > 0
      ? `${formatCount(deliveries, 'delivery', 'deliveries')} and ${formatCount(books, 'book')} so far.`
      : null,
  describeSuccess: ({ waitMs }) =>
    waitMs === null ? null : `Ann got one book, after ${formatDuration(waitMs * 1000)}.`,
  explain(facts) {
    if (facts.hasLostDisk) return 'A disk was wiped. The queue and the printer need disks that survive.';
    if (facts.books > 1) return facts.repeatReason;
    if (facts.hasMissedOrder) return 'The worker looked for the order before it was committed.';
    if (facts.isQueued && facts.outage) return facts.outage;
    if (facts.isDeadLetter) return 'Three deliveries timed out, so the queue set the job aside.';
    if (facts.isPoison) return 'The work always ends in an error, so no worker deletes the job.';
    if (facts.isQueued) return facts.lastExpiry;
    if (facts.books === 0) return facts.outage;
    if (facts.ignored > 0) return 'The printer knew the idempotency key, and ignored the repeat.';
    if (facts.attempts > 1 && (facts.couldHavePrintedTwice || facts.isFirstOverdue))
      return `Workers started the job ${facts.attempts} times, but only one of those reached the printer.`;
    if (facts.isFirstOverdue) return 'That was luck: the timeout ran out, but no other worker got the job.';
    if (facts.firstExpiry) return facts.firstExpiry;
    return facts.isExtended
      ? 'The job took longer than the timeout, but heartbeats kept it hidden.'
      : 'The job stayed hidden until its worker deleted it.';
  },
});
