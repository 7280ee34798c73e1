/** Says why an order or a request for reviews ended as it did, from its own messages and the workers that it met. */

import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Entry, Micros } from '#/engine/sim';
import { formatDuration, formatList } from '#/engine/text';
import { findLoss, type PoolEnding, type PoolVisit, selectPool } from './pool-visit';

type LaneMark = Explanation['marks'][number];

const LOSS_TEXTS: Readonly<Record<string, string>> = {
  lost: 'the link had lost a message',
  cut: 'the cut had stopped a message',
  'receiver down': 'Reviews was down',
  crash: 'Reviews had crashed during the call',
};

const markShop = (at: Micros, label: string, tone: LaneMark['tone']): LaneMark => ({
  node: 'shop',
  at,
  label,
  tone,
});

function namePool({ isReview }: PoolVisit, isSplit: boolean): string {
  if (!isSplit) return 'shared workers';
  return `workers for ${isReview ? 'reviews' : 'orders'}`;
}

/** Says what the workers of a full pool were doing. */
function describeHolders(held: readonly PoolVisit[], beforeId: number): string {
  const lostCount = held.filter((visit) => findLoss(visit, beforeId)).length;
  const orderCount = held.filter(({ isReview }) => !isReview).length;
  const parts = [
    [held.length - lostCount - orderCount, 'waited for Reviews'],
    [lostCount, 'waited for a reply that would never come'],
    [orderCount, 'worked on an order'],
  ] as const;
  return formatList(parts.flatMap(([count, activity]) => (count > 0 ? `${count} ${activity}` : [])));
}

function describeSilence(visit: PoolVisit, end: Entry): string {
  const gaveUp = `The ${visit.isReview ? 'visitor' : 'customer'} gave up after ${formatDuration(end.at - visit.startUs)}`;
  if (!visit.workers) return `${gaveUp}: the shop was down when the request arrived.`;
  if (visit.shopCrash) return `${gaveUp}: the shop crashed before it could answer.`;
  return `${gaveUp}: ${LOSS_TEXTS[String(findLoss(visit, end.id))]}. Without a timeout, the worker keeps waiting.`;
}

/** @param timeoutUs The shop's, for a call to Reviews. 0 for none. */
export function explainPoolVisit(
  visit: PoolVisit,
  ending: PoolEnding,
  end: Entry,
  isSplit: boolean,
  timeoutUs: Micros,
): Explanation {
  const { request, lookup, answer, rejection } = visit.messages;
  const entries = listEntries(Object.values(visit.messages));
  const workers = visit.workers ?? [];
  const pool = selectPool(workers, isSplit, visit.isReview);
  const held = pool.filter((other) => other !== null);
  const name = namePool(visit, isSplit);
  const markPool = () =>
    markShop(
      Number(request?.end?.at),
      `${held.length} of ${pool.length} busy`,
      ending === 'full' ? 'waiting' : 'plain',
    );
  const reply = (answer ?? rejection)?.sent as Entry;
  switch (ending) {
    case 'answer': {
      const freeCount = pool.length - held.length;
      const work = lookup
        ? `Reviews replied after ${formatDuration(reply.at - lookup.sent.at)}, and a worker waited all that time.`
        : 'An order needs a worker, but no call to Reviews.';
      return {
        text: `${freeCount} of the ${pool.length} ${name} ${freeCount === 1 ? 'was' : 'were'} free. ${work}`,
        entries,
        marks: [markPool()],
      };
    }
    case 'full': {
      const idle = workers.includes(null) ? ' A worker of the other pool was idle.' : '';
      return {
        text: `All ${pool.length} ${name} were busy: ${describeHolders(held, reply.id)}.${idle}`,
        entries: [
          ...entries,
          ...listEntries(held.flatMap(({ messages }) => [messages.lookup, messages.found])),
        ],
        marks: [markPool()],
      };
    }
    case 'late': {
      const cause =
        LOSS_TEXTS[String(findLoss(visit, reply.id))] ??
        'Reviews was only slow, and its reply hadn’t arrived yet';
      return {
        text: `The worker gave up at its timeout of ${formatDuration(timeoutUs)}, and was free again: ${cause}.`,
        entries,
        marks: [markShop(reply.at, 'timeout', 'waiting')],
      };
    }
    case 'silence':
      return {
        text: describeSilence(visit, end),
        entries,
        marks: [{ node: visit.node, at: end.at, label: 'gives up', tone: 'waiting' }],
      };
  }
}
