/** The spec of card payments: what was charged, compared with what the client was told. */

import { defineSpec, getEffects } from '#/engine/contracts/spec';
import type { RequestRecord } from '#/engine/sim';
import { formatCount, formatTimes } from '#/engine/text';
import type { Charge } from './types';

function getResponse(request: RequestRecord | undefined): 'receipt' | 'error' | 'timeout' | null {
  const as = request?.observation?.as;
  if (as === 'value') return 'receipt';
  return as === 'error' || as === 'timeout' ? as : null;
}

export const chargeSpec = defineSpec({
  requests: { noun: ['payment', 'payments'], validRefusals: ['declined'] },
  effect: 'ledger',
  measure(run) {
    const { requests, view } = run;
    const ledger = getEffects<Charge>(run, 'ledger');
    const calls = requests.map((request) => {
      const entries = ledger.filter(({ value }) => value.call === request.id);
      return { ...request, entries, charges: entries.length };
    });
    return {
      charges: ledger.length,
      /** What the client got for its first payment; null if nothing. */
      response: getResponse(requests[0]),
      unanswered: run.counts.unanswered,
      hasLateReply: run.operations.some(({ late }) => late.length > 0),
      allowsRetries: Number(view.params.retries) > 0,
      isDuplicated: view.ledger.duplicated > 0,
      calls,
      shortfall: run.shortfall,
      /** The sentences describe one payment. With more, the general ones are used. */
      call: calls.length === 1 ? calls[0] : undefined,
      client: run.getName(view.nodes.find(({ role }) => role === 'client')?.id ?? ''),
      isSettled: run.isSettled,
      hasClientCrashed: run.outages.some(({ node }) => node === requests[0]?.node),
      isReplyInFlight: view.messages.some(({ kind, status }) => kind !== 'charge' && status === 'in flight'),
    };
  },
  safety: {
    'charged at most once': {
      label: 'the card is charged at most once',
      findViolation({ calls }) {
        const repeated = calls.filter(({ charges }) => charges > 1);
        if (!repeated[0]) return null;
        return {
          text: `The card was charged ${formatTimes(repeated[0].charges)} for one payment.`,
          involved: repeated.flatMap(({ entries }) => entries.slice(1)),
          originals: repeated.flatMap(({ entries }) => entries.slice(0, 1)),
        };
      },
      isExercised: ({ charges }) => charges > 0,
    },
    'a receipt means a charge': {
      findViolation({ calls }) {
        const involved = calls.filter(({ outcome, charges }) => outcome === 'ok' && charges === 0);
        return involved.length > 0
          ? { text: 'There is a receipt, but the card was not charged.', involved }
          : null;
      },
      isExercised: ({ calls }) => calls.some(({ outcome }) => outcome === 'ok'),
    },
    'declined means not charged': {
      label: 'a declined card isn’t charged',
      findViolation({ calls }) {
        const involved = calls
          .filter(({ outcome, charges }) => outcome === 'failed' && charges > 0)
          .flatMap((call) => [call, ...call.entries]);
        return involved.length > 0
          ? { text: 'The payment was declined, but the card was charged.', involved }
          : null;
      },
      isExercised: ({ calls }) => calls.some(({ outcome }) => outcome === 'failed'),
    },
  },
  liveness: {
    'the client learns the outcome': {
      findViolation({ call, client, isSettled, shortfall }) {
        if (!call || shortfall.length === 0) return null;
        const told = call.observation?.as === 'error' ? 'got an error' : 'doesn’t know';
        const noCharge = isSettled ? 'Nothing was charged' : 'No charge so far';
        const charge = call.charges > 0 ? 'The card was charged' : noCharge;
        const text =
          call.id === null ? `The ${client} hasn’t sent the payment.` : `${charge}. The ${client} ${told}.`;
        return { text, involved: shortfall };
      },
    },
    'every payment is answered': {
      findViolation: ({ calls, charges, shortfall }) =>
        calls.length > 1 && shortfall.length > 0
          ? {
              text: `${calls.length} payments led to ${formatCount(charges, 'charge')}.`,
              involved: shortfall,
            }
          : null,
    },
  },
  describeProgress({ call, client, isReplyInFlight }) {
    if (!call || call.id === null) return null;
    if (call.outcome === 'ok') return `The ${client} has a receipt.`;
    if (call.outcome === 'failed') return 'The payment was declined.';
    if (call.outcome === 'open' && call.charges === 0)
      return `The ${client} has asked for a charge of $${call.value}.`;
    if (call.outcome === 'open' && isReplyInFlight) return 'The card is charged. A reply is on its way.';
    if (call.charges > 0) return `The card is charged. The ${client} doesn’t know.`;
    return `The ${client} has stopped waiting. No charge so far.`;
  },
  describeSuccess({ call, client, hasClientCrashed }) {
    if (call && call.outcome !== 'ok' && call.outcome !== 'failed')
      return `Charged once. The ${client} crashed before it found out.`;
    // A client that crashes forgets its answer.
    if (call && hasClientCrashed)
      return call.outcome === 'ok'
        ? `Charged once, and the ${client} got the receipt.`
        : `Declined. Nothing was charged, and the ${client} was told.`;
    if (call?.outcome === 'ok') return `Charged once, and the ${client} has the receipt.`;
    return call ? `Declined. Nothing was charged, and the ${client} knows.` : null;
  },
  explain({ call, hasLateReply, isDuplicated, allowsRetries, isSettled, hasClientCrashed, client }) {
    if (call?.charges === 0 && hasClientCrashed && getResponse(call) === null)
      return `The ${client} crashed, and nothing was charged.`;
    if (!call || call.id === null) return null;
    if (call.charges > 1) {
      if (allowsRetries && isDuplicated)
        return 'The service treated each copy of the request as a new payment.';
      return `The service treated ${isDuplicated ? 'the duplicate' : 'each retry'} as a new payment.`;
    }
    if (call.observation?.as !== 'timeout' || !isSettled) return null;
    if (hasLateReply) return 'The reply came after the timeout.';
    return `The same silence could mean ${call.charges > 0 ? 'no charge' : 'a charge'}.`;
  },
});
