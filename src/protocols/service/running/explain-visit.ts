/** Says why a visit to the shop ended as it did. Every fact is from that visit, or from the calls that it met. */

import { extent } from 'd3-array';
import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Entry, Micros } from '#/engine/sim';
import { formatCount, formatDuration, formatList } from '#/engine/text';
import { type Arrival, BREAKER, type BreakerFacts, type Call, THREADS, type Visit } from './visit';

type LaneMark = Explanation['marks'][number];

interface Account {
  readonly sentences: readonly (string | false | null)[];
  /** The calls whose messages are drawn beside the visitor's own. */
  readonly calls: readonly Call[];
  readonly marks: readonly LaneMark[];
}

const getDurationUs = ({ startUs, end }: Call) => (end?.entry.at ?? startUs) - startUs;

const markShop = (at: Micros, label: string, tone: LaneMark['tone']): LaneMark => ({
  node: 'shop',
  at,
  label,
  tone,
});

const markThreads = ({ atUs, calls }: Arrival) =>
  markShop(atUs, `${calls.length} of ${THREADS} blocked`, calls.length === THREADS ? 'waiting' : 'plain');

const markCharge = ({ work, workEnd }: Call): LaneMark[] =>
  work === 'charged' && workEnd
    ? [{ node: 'payments', at: workEnd.at, label: 'card charged', tone: 'stored' }]
    : [];

function explainMenu(arrival: Arrival): Account {
  const { calls, breaker } = arrival;
  const verb = calls.length === 1 ? 'was' : 'were';
  return {
    sentences: [
      'The menu needs a free thread, but no call to Payments.',
      `${calls.length || 'None'} of the ${THREADS} threads ${verb} waiting for Payments, so the shop could show it.`,
      breaker?.mode === 'open' && 'The open breaker kept new payments from blocking threads.',
      breaker?.mode === 'half-open' &&
        'The half-open breaker had let only one new payment through, as its probe.',
    ],
    calls: [],
    marks: [markThreads(arrival)],
  };
}

function explainPaid(arrival: Arrival, call: Call, timeoutUs: Micros): Account {
  return {
    sentences: [
      `Payments charged the card, and its reply came after ${formatDuration(getDurationUs(call))}, within the timeout of ${formatDuration(timeoutUs)}.`,
      'The call blocked a thread for all that time.',
      call.isProbe && 'It was the breaker’s probe, so the breaker closed.',
    ],
    calls: [call],
    marks: [markThreads(arrival), ...markCharge(call)],
  };
}

/** Says how the calls that blocked the threads have ended so far. */
function describeCalls(calls: readonly Call[], timeoutUs: Micros): string {
  const timeout = formatDuration(timeoutUs);
  const count = (reason?: string) => calls.filter(({ end }) => end?.reason === reason).length;
  if (count() > 0) return `Each can wait for up to ${timeout}.`;
  if (count('timeout') === calls.length) return `Each call waited for its full timeout of ${timeout}.`;
  if (count('reply') === calls.length) {
    const times = new Set(extent(calls, getDurationUs).map((us) => formatDuration(Number(us))));
    return `Each call succeeded, after ${[...times].join(' to ')}.`;
  }
  if (count('crash') === calls.length) return 'They waited until the shop crashed.';
  const parts = [
    [count('reply'), 'succeeded'],
    [count('timeout'), `timed out after ${timeout}`],
    [count('crash'), 'ended when the shop crashed'],
  ] as const;
  return `Of those calls, ${formatList(parts.flatMap(([number, fate]) => (number > 0 ? `${number} ${fate}` : [])))}.`;
}

function describeClosedBreaker({ isReset }: BreakerFacts, calls: readonly Call[]): string {
  if (calls.every(({ end }) => end?.reason === 'reply'))
    return 'The breaker was closed, because only timeouts count as failures.';
  if (isReset) return 'The breaker was closed again, because it forgot its failures when the shop crashed.';
  return `The breaker was still closed, because it hadn’t yet seen ${BREAKER.failures} timeouts in ${BREAKER.window} calls.`;
}

function explainFull({ isPayment }: Visit, arrival: Arrival, timeoutUs: Micros): Account {
  const { calls, breaker } = arrival;
  return {
    sentences: [
      `All ${THREADS} threads were waiting for Payments, so none was free for ${isPayment ? 'this payment' : 'the menu'}.`,
      describeCalls(calls, timeoutUs),
      breaker?.mode === 'closed' && describeClosedBreaker(breaker, calls),
    ],
    calls,
    marks: [markThreads(arrival)],
  };
}

function explainStopped({ atUs, calls, isPaymentsUp }: Arrival, breaker: BreakerFacts): Account {
  const { mode, previousMode, sinceUs } = breaker;
  const isOpen = mode === 'open';
  const when = atUs > sinceUs ? `${formatDuration(atUs - sinceUs)} earlier` : 'just before';
  const cause = previousMode === 'closed' ? `${formatCount(BREAKER.failures, 'call')} had` : 'its probe had';
  return {
    sentences: [
      isOpen
        ? `The breaker had opened ${when}, because ${cause} timed out.`
        : `The breaker was still waiting for its probe, sent ${when}.`,
      'So the shop refused this payment at once, and the thread stayed free for the menu.',
      isPaymentsUp && 'Payments was running, but only a successful probe closes the breaker.',
    ],
    calls: calls.filter(({ isProbe }) => isProbe),
    marks: [markShop(sinceUs, isOpen ? 'breaker opens' : 'probe', 'waiting')],
  };
}

/** Says what had become of a call when it timed out. */
function describeTimeoutCause({ messages, work, workEnd }: Call, timeout: Entry): string {
  for (const [index, { end }] of messages.entries()) {
    if (end?.type !== 'dropped' || end.id > timeout.id) continue;
    if (end.reason === 'receiver down') return 'Payments was down when the call arrived';
    return `the ${index === 0 ? 'call' : 'reply'} was ${end.reason === 'cut' ? 'stopped by the cut' : 'lost'}`;
  }
  return work === 'crashed' && Number(workEnd?.id) < timeout.id
    ? 'Payments had crashed during the call'
    : 'Payments was still working on the call';
}

function describeCharge(call: Call | null): string {
  if (call?.work === 'charged') return 'In fact, the card was charged.';
  if (call?.work === 'crashed') return 'In fact, Payments crashed before it charged the card.';
  return call?.work === 'running'
    ? 'Payments may still charge the card.'
    : 'In fact, the card wasn’t charged.';
}

const DOUBT = 'So the visitor can’t know whether the payment went through.';

function explainTimeout(arrival: Arrival, call: Call, timeout: Entry): Account {
  return {
    sentences: [
      `The shop gave up after ${formatDuration(getDurationUs(call))}: ${describeTimeoutCause(call, timeout)}.`,
      DOUBT,
      describeCharge(call),
    ],
    calls: [call],
    marks: [markThreads(arrival), markShop(timeout.at, 'timeout', 'waiting'), ...markCharge(call)],
  };
}

function explainSilence({ node, isPayment, startUs, arrival, call }: Visit, endUs: Micros): Account {
  const cause = arrival ? 'crashed before it could answer' : 'was down when the request arrived';
  return {
    sentences: [
      `The shop ${cause}, and the visitor gave up after ${formatDuration(endUs - startUs)}.`,
      isPayment && DOUBT,
      isPayment && describeCharge(call),
    ],
    calls: call ? [call] : [],
    marks: [{ node, at: endUs, label: 'no answer', tone: 'waiting' }, ...(call ? markCharge(call) : [])],
  };
}

function getAccount(visit: Visit, timeoutUs: Micros): Account {
  const { arrival, call, end } = visit;
  if (!end) throw new Error(`${visit.id} hasn’t ended.`);
  if (!arrival || end.ending === 'silence') return explainSilence(visit, end.atUs);
  switch (end.ending) {
    case 'answer':
      return call ? explainPaid(arrival, call, timeoutUs) : explainMenu(arrival);
    case 'full':
      return explainFull(visit, arrival, timeoutUs);
    case 'open':
      return explainStopped(arrival, arrival.breaker as BreakerFacts);
    case 'late':
      return explainTimeout(arrival, call as Call, call?.end?.entry as Entry);
  }
}

/** @param timeoutUs The shop's, for a call to Payments. */
export function explainVisit(visit: Visit, timeoutUs: Micros): Explanation {
  const { sentences, calls, marks } = getAccount(visit, timeoutUs);
  return {
    text: sentences.filter(Boolean).join(' '),
    entries: listEntries([...calls.flatMap(({ messages }) => messages), ...visit.messages]),
    marks,
  };
}
