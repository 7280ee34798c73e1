/** What the finale says after a run. It follows from that run alone, so it is true in any order of changes. */

import { formatCount } from '#/engine/text';
import { type CrowdRun, CUSTOMER_COUNT, countCustomers } from './simulate-crowd';

/** From this loss on, the learner is asked for the fix. */
const BAD_DAY_PERCENT = 20;

export function formatCrowdHeadline(run: CrowdRun): string {
  const { twice } = countCustomers(run);
  return twice > 0 ? `${twice} of ${CUSTOMER_COUNT} charged twice` : 'Nobody charged twice';
}

export interface Guidance {
  readonly title: string;
  readonly text: string;
  /** The control to use next. Null once the fix has been seen to work. */
  readonly next: 'loss' | 'fix' | null;
}

function describeFixedRun(run: CrowdRun): Guidance {
  const spared = run.customers.filter(({ isSpared }) => isSpared).length;
  if (spared === 0)
    return {
      title: 'Nothing to fix yet',
      text: 'No request arrived twice, so your fix had nothing to do.',
      next: 'loss',
    };
  const { uncharged } = countCustomers(run);
  const unanswered = run.customers.filter(({ receiptAt }) => receiptAt === undefined).length;
  const gain = `With the same losses, your fix saved ${formatCount(spared, 'customer')} from a second charge.`;
  const unpaid = uncharged > 0 ? `, and ${uncharged} of them never paid` : '';
  const limit =
    unanswered > 0
      ? `It can’t stop losses: ${formatCount(unanswered, 'customer')} got no receipt${unpaid}. But now it’s safe to retry with the same key.`
      : 'Their phones still retried, but now a retry is safe.';
  return { title: 'Your fix works', text: `${gain} ${limit}`, next: null };
}

export function describeCrowd(run: CrowdRun): Guidance {
  const { lossPercent, isFixed } = run.settings;
  if (isFixed) return describeFixedRun(run);
  const { twice, uncharged } = countCustomers(run);
  if (twice === 0)
    return {
      title: 'A lucky day',
      text: 'No request arrived twice, so the bug stayed hidden. It’s still there.',
      next: 'loss',
    };
  const victims = formatCount(twice, 'customer');
  if (lossPercent < BAD_DAY_PERCENT)
    return {
      title: 'Your trick, by accident',
      text: `Nobody attacked. For ${victims}, the receipt got lost, the phone retried, and the card was charged again.`,
      next: 'loss',
    };
  const unpaid =
    uncharged > 0
      ? ` Another ${uncharged} couldn’t pay at all, because the request and its retry were both lost.`
      : '';
  return { title: 'A bad day', text: `Now ${victims} paid twice.${unpaid}`, next: 'fix' };
}
