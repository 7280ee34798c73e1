/** Compares the refunds in the log with the payments in the database. */

import { getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, isErased } from '#/engine/contracts/spec';
import type { RunHistory } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { GroupParams, Refund } from './types';

function getCommittedOffset(run: RunHistory): number {
  const last = getEffects<number>(run, 'committed').at(-1);
  return last && !isErased(run, last) ? last.value : 0;
}

/** Returns each message of the log with what has become of it. */
export function traceRefunds(run: RunHistory) {
  const committed = getCommittedOffset(run);
  const [allPayments, deadLetters] = [
    getEffects<Refund>(run, 'payments'),
    getEffects<Refund>(run, 'dead letters'),
  ];
  return getEffects<Refund>(run, 'log').map((entry) => {
    const { id, offset } = entry.value;
    const payments = allPayments.filter(({ value }) => value.id === id);
    // Paying again after the database has lost the first payment is no repeat.
    const repeats = payments.filter((payment, i) => {
      const previous = payments[i - 1];
      const outages = run.outages.filter(({ from }) => from < payment.at);
      return previous && !isErased({ ...run, outages }, previous);
    });
    return {
      entry,
      offset,
      payments,
      repeats,
      isPaid: payments.some((payment) => !isErased(run, payment)),
      isDeadLetter: deadLetters.some((letter) => letter.value.id === id && !isErased(run, letter)),
      /** Whether the broker would still hand it to a consumer. */
      isAhead: offset >= committed && !isErased(run, entry),
    };
  });
}

const countRefunds = (count: number) => formatCount(count, 'refund');

export const refundsSpec = defineSpec({
  requests: { noun: ['batch of refunds', 'batches of refunds'], serverRoles: ['broker'] },
  effect: 'payments',
  dependsOnRoutineTimers: (history) => traceRefunds(history).some(({ isAhead }) => isAhead),
  measure(run) {
    const refunds = traceRefunds(run);
    const repeated = refunds.filter(({ repeats }) => repeats.length > 0);
    const open = refunds.filter(({ isPaid, isDeadLetter }) => !isPaid && !isDeadLetter);
    const skipped = open.filter(({ isAhead }) => !isAhead).map(({ entry }) => entry);
    const waiting = open.filter(({ isAhead }) => isAhead).map(({ entry }) => entry);
    const { hasDeadLetters, commit } = getRunParams<GroupParams>(run.view);
    return {
      published: refunds.length,
      paid: refunds.filter(({ isPaid }) => isPaid).length,
      payments: refunds.flatMap(({ payments }) => payments).length,
      /** Refunds with more than one payment. */
      repeated: repeated.length,
      /** Unpaid refunds that the broker will not hand out again. A consumer may still have them in memory. */
      skipped: skipped.length,
      waiting: waiting.length,
      deadLetters: refunds.filter(({ isDeadLetter }) => isDeadLetter).length,
      isOnlyTwice: repeated.every(({ payments }) => payments.length === 2),
      isBlocked: !hasDeadLetters && commit !== 'before' && waiting.some(({ value }) => value.isMalformed),
      hasLostDisk: hasLostDisk(run, 'broker') || hasLostDisk(run, 'database'),
      involved: {
        repeats: repeated.flatMap(({ repeats }) => repeats),
        firstPayments: repeated.flatMap(({ payments }) => payments.slice(0, 1)),
        skipped,
        waiting,
        uncommitted: refunds.filter(({ isAhead }) => isAhead).map(({ entry }) => entry),
      },
    };
  },
  safety: {
    'no refund is paid twice': {
      findViolation({ repeated, isOnlyTwice, involved }) {
        if (repeated === 0) return null;
        const subject = formatCount(repeated, 'refund was', 'refunds were');
        return {
          text: `${subject} paid ${isOnlyTwice ? 'twice' : 'more than once'}.`,
          involved: involved.repeats,
          originals: involved.firstPayments,
        };
      },
      isExercised: ({ payments }) => payments > 0,
    },
  },
  liveness: {
    'no refund is skipped': {
      harm: 'lost',
      findViolation({ skipped, involved }, isPermanent) {
        if (skipped === 0) return null;
        const text = isPermanent
          ? `${countRefunds(skipped)} will never be paid.`
          : `${formatCount(skipped, 'refund is', 'refunds are')} not paid yet.`;
        return { text, involved: involved.skipped };
      },
    },
    'the group reaches the end of the log': {
      harm: 'stuck',
      findViolation({ waiting, isBlocked, involved }, isPermanent) {
        const { uncommitted } = involved;
        if (uncommitted.length === 0) return null;
        if (waiting === 0) {
          const text = `The committed offset is still ${countRefunds(uncommitted.length)} behind the end of the log.`;
          return { text, involved: uncommitted };
        }
        const text =
          isPermanent && isBlocked
            ? `A poison message blocks the log. ${formatCount(waiting, 'refund is', 'refunds are')} stuck.`
            : `${formatCount(waiting, 'refund waits', 'refunds wait')} in the log.`;
        return { text, involved: involved.waiting };
      },
      mayRecover: ({ isBlocked }) => !isBlocked,
    },
  },
  describeProgress: ({ published, paid }) =>
    published > 0 ? `${paid} of ${countRefunds(published)} paid so far.` : null,
  describeSuccess: ({ paid, deadLetters }) =>
    deadLetters > 0
      ? `${countRefunds(paid)} paid once, ${deadLetters} in the dead-letter queue.`
      : `${countRefunds(paid)} paid, each exactly once.`,
  findBrokenAssumption: ({ hasLostDisk }) =>
    hasLostDisk ? 'The log and the payments need disks that survive.' : null,
});
