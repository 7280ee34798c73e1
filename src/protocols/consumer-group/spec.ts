/** Compares the refunds in the log with the payments in the database. */

import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { Effect, RunHistory } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import {
  type Assignment,
  type GroupParams,
  type Payment,
  type Refund,
  storesOffsetInDatabase,
} from './types';

function getCommittedOffset(run: RunHistory): number {
  const last = getEffects<number>(run, 'committed').at(-1);
  return last && !isErased(run, last) ? last.value : 0;
}

/** Returns each message of the log with what has become of it. */
export function traceRefunds(run: RunHistory) {
  const committed = getCommittedOffset(run);
  const [allPayments, deadLetters] = [
    getEffects<Payment>(run, 'payments'),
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

/** Says why a refund was paid a second time. */
function explainRepeat(run: RunSnapshot, [first, second]: readonly Effect<Payment>[]): string | null {
  if (!first || !second) return null;
  const [a, b] = [first.value.consumer, second.value.consumer];
  if (a === b && first.value.request === second.value.request) {
    const hasDuplicates = run.commands.some(
      (command) => command.verb === 'duplicate' || (command.verb === 'rule' && command.rules.duplicate),
    );
    return hasDuplicates
      ? 'The same payment reached the database twice.'
      : `Consumer ${a} got no confirmation in time, and sent the same payment again.`;
  }
  if (run.view.params.commit === 'transaction')
    return 'The stored offset moved after it was read, and the database doesn’t check that.';
  const hasTimedOut = getEffects<Assignment>(run, 'assignment').some(
    ({ at, value }) => !value.consumer && at < second.at,
  );
  // A payment can arrive after its sender's crash. Without a timeout, only a crash makes a consumer start again.
  if (
    run.outages.some(
      ({ node, from }) => node === a && from <= second.at && (from >= first.at || !hasTimedOut),
    )
  )
    return `Consumer ${a} crashed before its commit, and ${a === b ? 'later' : b} read the same refunds.`;
  return hasTimedOut ? 'The broker got no commit in time, so it handed the same refunds out again.' : null;
}

/** Returns the reason for most of the repeats, given the payments of each refund. */
function explainRepeats(run: RunSnapshot, refunds: readonly (readonly Effect<Payment>[])[]): string | null {
  const reasons = refunds.flatMap((payments) =>
    payments.flatMap((_, i) => explainRepeat(run, payments.slice(i)) ?? []),
  );
  const count = (reason: string) => reasons.filter((other) => other === reason).length;
  return [...new Set(reasons)].sort((a, b) => count(b) - count(a))[0] ?? null;
}

/** Names what keeps every consumer from working. */
function findOutage({ view }: RunSnapshot): string | null {
  const isDown = (role: string) => getRoleNodes(view, role).every(({ status }) => status === 'crashed');
  const isCutOff = (role: string) =>
    getRoleNodes(view, 'consumer').every(
      ({ id, status }) =>
        status === 'crashed' || view.links.some(({ from, to, cut }) => cut && from === id && to === role),
    );
  if (isDown('consumer')) return 'Both consumers are down.';
  const [down, cutOff] = [isDown, isCutOff].map((test) => ['broker', 'database'].find(test));
  if (down) return `The ${down} is down.`;
  if (cutOff) return `No running consumer can reach the ${cutOff}.`;
  return null;
}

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
      commit,
      repeatReason: explainRepeats(
        run,
        repeated.map(({ payments }) => payments),
      ),
      outage: findOutage(run),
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
          const text = `The committed offset is still ${countRefunds(uncommitted.length)} behind.`;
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
  explain({ hasLostDisk, repeated, repeatReason, skipped, isBlocked, outage, commit, involved, paid }) {
    if (hasLostDisk) return 'A disk was wiped. The log and the payments need disks that survive.';
    if (repeated > 0) return repeatReason;
    if (skipped > 0) return 'The offset was committed first, so the broker counts those refunds as done.';
    if (involved.uncommitted.length > 0)
      return (
        outage ??
        (isBlocked ? 'No consumer can read the malformed refund, or move the offset past it.' : null)
      );
    if (paid === 0) return outage;
    return storesOffsetInDatabase({ commit })
      ? 'Each payment saved the next offset in the same transaction.'
      : 'No consumer left a batch half paid, so nothing was repeated or skipped.';
  },
});
