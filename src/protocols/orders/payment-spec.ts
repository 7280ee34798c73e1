/** The spec of Nora's payments: what her card was charged, compared with the price and with her receipts. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getRoleStates, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import type { AppState } from './app';
import { findTimeout, getRequests, isConfirmed, measureOrders, type OrderHistory } from './order-outcomes';
import type { OrdersParams } from './params';

const formatPaid = ({
  paid,
  price,
  purchases,
}: {
  paid: number;
  price: number;
  purchases: number;
}): string =>
  purchases === 1
    ? `Nora paid $${paid} for a $${price} pizza.`
    : `Nora paid $${paid} for ${purchases} pizzas${paid === price ? '' : ` that cost $${price}`}.`;

/** True if Nora has pressed Pay again for the pizza that she had already tried to pay for. It has a new key. */
const isSecondPress = ({ request }: OrderHistory): boolean => request.f === 'pay again';

/** True if a second press has sent the purchase again under its old key, and got the receipt. */
const isResent = (order: OrderHistory): boolean => order.status === 'confirmed' && !!findTimeout(order);

/** Says why a purchase was charged twice. */
function explainRepeat(run: RunSnapshot, { entries: [first, second] }: OrderHistory): string | null {
  if (!first || !second) return null;
  if (getRunParams<OrdersParams>(run.view).deduplication === 'never')
    return 'Payments saves no keys, so a repeated request looks like a new purchase.';
  const outages = run.outages.filter(
    ({ node, from }) => node === first.node && from >= first.at && from <= second.at,
  );
  if (outages.some(({ isDiskLost }) => isDiskLost)) return 'Payments lost its disk, and with it the key.';
  if (outages.length === 0) return 'The second request arrived before the first had saved its key.';
  const hasSavedKey = getEffects(run, 'keys').some(({ event }) => event === first.event);
  return hasSavedKey ? null : 'Payments crashed after the charge, before it saved the key.';
}

/** Says what became of the only purchase of a run. */
function explainPurchase(run: RunSnapshot, order: OrderHistory, tries: number): string | null {
  const { deduplication } = getRunParams<OrdersParams>(run.view);
  const isCharged = order.entries.length > 0;
  if (order.entries.length > 1) return explainRepeat(run, order);
  if (order.isAbandoned) return 'Her phone crashed, and forgot the purchase.';
  const timeout = findTimeout(order);
  if (!isConfirmed(order)) {
    if (isCharged) return 'The card was charged, but no receipt reached her phone.';
    const at = timeout?.at ?? run.view.at;
    const fault = findFault(
      run,
      run.view.nodes.map(({ id }) => id),
      { startedAt: at, endedAt: at },
    );
    return `No try got as far as a charge${fault ? `: ${formatFault(run, fault)}` : ''}.`;
  }
  if (!isCharged) return 'Payments saved the key but no charge, and took the key as proof.';
  if (isResent(order)) return 'Her phone gave up, but her second press kept the key.';
  if (timeout) return 'Her phone gave up, but the receipt was only late, not lost.';
  if (tries < 2) return null;
  return `Her phone sent ${tries} tries, ${deduplication === 'with the work' ? 'but the key was saved in one write with the charge' : 'and only one was charged'}.`;
}

function explainRun(run: RunSnapshot, histories: readonly OrderHistory[], tries: number): string | null {
  const [first, second] = histories;
  if (!run.hasEnded || !first) return null;
  if (!second) return explainPurchase(run, first, tries);
  return isSecondPress(second) && first.entries.length > 0 && second.entries.length > 0
    ? 'Her second press made a new key, which looks like a new purchase.'
    : null;
}

export const paymentSpec = defineSpec({
  requests: { noun: ['payment', 'payments'] },
  effect: 'ledger',
  measure(run) {
    const { histories, fulfilled, extra, surplus, late, confirmedUnfulfilled } = measureOrders(run);
    const placed = getRoleStates<AppState>(run.view, 'app').flatMap((state) =>
      Object.values(state?.orders ?? {}),
    );
    const tries = placed.at(-1)?.attempts ?? 0;
    const purchases = histories.filter((order, i) => i === 0 || !isSecondPress(order));
    const price = purchases.reduce((sum, { amount }) => sum + amount, 0);
    return {
      tries,
      cause: explainRun(run, histories, tries),
      isPhoneDown: run.abandoned.length > 0 && histories.length === 0,
      price,
      paid: fulfilled,
      purchases: purchases.length,
      receipts: histories.filter(isConfirmed).length,
      falseReceipts: confirmedUnfulfilled,
      surplus: extra === 0 && fulfilled > price ? getEffects(run, 'ledger') : surplus,
      isOvercharged: extra > 0 || fulfilled > price,
      late,
      unconfirmed: histories.filter((order) => !isConfirmed(order) && !order.isAbandoned),
      unsent: run.shortfall.filter(({ id }) => id === null),
      isSettled: run.isSettled,
    };
  },
  explain: ({ cause, isPhoneDown }) => (isPhoneDown ? 'Nora’s phone crashed before she could pay.' : cause),
  safety: {
    'charged at most once': {
      label: 'the card is charged at most once',
      // A receipt that comes after the timeout would otherwise be reported as no answer.
      findViolation(facts) {
        if (!facts.isOvercharged) return null;
        const text =
          facts.paid > facts.price
            ? formatPaid(facts)
            : 'Nora was charged more than once for the same pizza.';
        return { text, involved: facts.surplus };
      },
      isExercised: ({ paid }) => paid > 0,
    },
  },
  liveness: {
    'a receipt means a charge': {
      harm: 'lost',
      findViolation({ falseReceipts, paid }, isPermanent) {
        if (falseReceipts.length === 0) return null;
        const text =
          paid === 0 && falseReceipts.length === 1
            ? `Nora has a receipt, but ${isPermanent ? 'she paid nothing' : 'the charge is still to come'}.`
            : `Nora got ${formatCount(falseReceipts.length, 'receipt')} without a charge.`;
        return { text, involved: getRequests(falseReceipts) };
      },
    },
    'every payment gets a receipt in time': {
      findViolation({ paid, purchases, receipts, unconfirmed, unsent, late, isSettled }) {
        const unpaidText = isSettled ? 'nothing' : 'nothing so far';
        const charged = `Nora paid ${paid > 0 ? `$${paid}` : unpaidText}`;
        if (unsent.length > 0)
          return {
            text: `${charged}. ${formatCount(unsent.length, 'payment was', 'payments were')} not sent.`,
            involved: unsent,
          };
        if (unconfirmed.length === 0)
          return late.length > 0
            ? { text: `${charged}. A receipt came after the timeout.`, involved: getRequests(late) }
            : null;
        const text =
          purchases === 1
            ? `${charged}, ${receipts > 0 ? 'but had to press Pay again' : 'and her phone doesn’t know'}.`
            : `${charged}. ${unconfirmed.length} of ${purchases} payments got no receipt.`;
        return { text, involved: getRequests(unconfirmed) };
      },
    },
  },
  describeProgress(facts) {
    const { paid, price, purchases, receipts } = facts;
    if (purchases === 0) return 'Nora hasn’t paid yet.';
    if (paid === 0)
      return receipts > 0 ? 'Nora has a receipt, but no charge yet.' : `Nora has asked to pay $${price}.`;
    if (receipts === purchases && paid === price) return formatPaid(facts);
    return `$${paid} charged. ${receipts === 0 ? 'No receipt yet' : `${formatCount(receipts, 'receipt')} so far`}.`;
  },
  describeSuccess: (facts) => formatPaid(facts),
});
