/** Rebuilds a shop's visits from a whole raw trace, with a breaker of its own. It shares no code with the judge. */

import { group } from 'd3-array';
import { expect } from 'vitest';
import {
  type Claim,
  parseMs,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';

const TIME = '([\\d.]+\\sm?s)';
const PAUSE_US = 4_000_000;

const getBody = ({ sent }: TracedMessage) => sent.body as { call: string; heavy?: boolean; reason?: string };
const getDelivery = (message?: TracedMessage) => (message?.fate === 'delivered' ? message.end : undefined);
/** Texts round to a tenth of a second. */
const expectTime = (text: string, us: number) =>
  expect(Math.abs(parseMs(text) - us / 1000)).toBeLessThanOrEqual(50);

function readVisit(messages: readonly TracedMessage[], trace: readonly Entry[]) {
  const find = (...kinds: string[]) => messages.find(({ sent }) => kinds.includes(sent.kind));
  const findCrash = (node: string, after?: Entry) =>
    after && trace.find((entry) => entry.type === 'crashed' && entry.node === node && entry.id > after.id);
  const request = find('request') as TracedMessage;
  const [lookup, found, reply] = [find('lookup'), find('found'), find('answer', 'rejection')];
  const { call: id, heavy } = getBody(request);
  const reason = reply && (getBody(reply).reason ?? 'answer');
  const gaveUp = reply
    ? undefined
    : trace.find((entry) => entry.type === 'timer fired' && entry.name === `timeout of ${id}`);
  return {
    id,
    isPayment: heavy,
    request,
    lookup,
    found,
    reason,
    arrival: getDelivery(request),
    /** What freed its thread. */
    release: reply?.sent ?? findCrash('shop', lookup?.sent),
    paymentsCrash: found ? undefined : findCrash('payments', getDelivery(lookup)),
    end: getDelivery(reply) ?? gaveUp,
  };
}

type Visit = ReturnType<typeof readVisit>;

const getCallUs = ({ lookup, release }: Visit) => Number(release?.at) - Number(lookup?.sent.at);

/** Replays the calls before an entry through a breaker that opens at 3 timeouts in 5 calls. */
function replayBreaker(steps: readonly { entry: Entry; visit?: Visit }[], before: number) {
  let state = { mode: 'closed', since: 0, cause: '', isReset: false };
  let counted = new Set<Visit>();
  let results: boolean[] = [];
  function enter(mode: string, since: number, cause = '', isReset = false): void {
    state = { mode, since, cause, isReset };
    counted = new Set();
    results = [];
  }
  for (const { entry, visit } of steps) {
    if (entry.id >= before) break;
    if (!visit) enter('closed', entry.at, '', state.isReset || state.mode !== 'closed');
    else if (entry === visit.lookup?.sent) {
      if (state.mode === 'open') enter('half-open', entry.at);
      counted.add(visit);
    } else if (counted.has(visit)) {
      const isFailure = visit.reason === 'late';
      results = [...results, isFailure].slice(-5);
      state.isReset &&= isFailure;
      if (state.mode === 'half-open') enter(isFailure ? 'open' : 'closed', entry.at, 'its probe');
      else if (results.filter(Boolean).length === 3) enter('open', entry.at, '3 calls');
    }
  }
  return state;
}

export function readVisits(trace: readonly Entry[], params: { lookupTimeoutUs: number; breaker: boolean }) {
  const visits = [...group(traceMessages(trace), (message) => getBody(message).call).values()].map(
    (messages) => readVisit(messages, trace),
  );
  const calls = visits.filter(({ lookup }) => lookup);
  const steps = [
    ...trace.filter(({ type, node }) => type === 'crashed' && node === 'shop').map((entry) => ({ entry })),
    ...calls.flatMap((visit) =>
      [visit.lookup?.sent, visit.reason && visit.release].flatMap((entry) => (entry ? { entry, visit } : [])),
    ),
  ].sort((a, b) => a.entry.id - b.entry.id);
  const listBlocking = (at: number) =>
    calls.filter(({ lookup, release }) => Number(lookup?.sent.id) < at && (release?.id ?? Infinity) > at);
  const countUnconfirmed = (at: number) =>
    calls.filter(
      ({ found, end, reason }) =>
        found && end && reason !== 'answer' && Math.max(found.sent.id, end.id) <= at,
    ).length;

  function isPaymentsUp(before: number): boolean {
    const verbs = trace.slice(0, before).flatMap((entry) => (entry.type === 'command' ? entry.command : []));
    const node = verbs.findLast((command) => 'node' in command && command.node === 'payments');
    return (
      node?.verb !== 'crash' &&
      verbs.findLast(({ verb }) => verb === 'cut' || verb === 'heal')?.verb !== 'cut'
    );
  }

  function getVisit(id: string) {
    const visit = visits.find((other) => other.id === id) as Visit;
    const { isPayment, request, lookup, found, reason, arrival, release, paymentsCrash, end } = visit;
    const arrivalId = arrival?.id ?? -1;
    const blocking = listBlocking(arrivalId);
    const breaker = params.breaker ? replayBreaker(steps, arrivalId) : null;
    const count = (fate?: string) => blocking.filter((call) => call.release && call.reason === fate).length;
    const holds = (isTrue: () => unknown) => () => expect(Boolean(isTrue())).toBe(true);
    const expectTimeout = (time: string) => expectTime(time, params.lookupTimeoutUs);
    const expectAge = (time?: string) => {
      const ageUs = Number(arrival?.at) - Number(breaker?.since);
      expectTime(time ?? '0 ms', ageUs);
      if (breaker?.mode === 'open') expect(ageUs).toBeLessThan(PAUSE_US);
    };
    const isBeforeTimeout = (entry?: Entry) => Number(entry?.id) < Number(release?.id);
    const claims: Claim[] = [
      [/The menu needs a free thread, but no call to Payments/, holds(() => !isPayment && !lookup)],
      [
        /(\d|None) of the 4 threads (?:was|were) waiting for Payments, so the shop could show it/,
        (number) => expect([Number(number) || 0, reason]).toEqual([blocking.length, 'answer']),
      ],
      [/The open breaker kept new payments from blocking threads/, holds(() => breaker?.mode === 'open')],
      [
        /The half-open breaker had let only one new payment through, as its probe/,
        holds(() => breaker?.mode === 'half-open'),
      ],
      [
        new RegExp(
          `Payments charged the card, and its reply came after ${TIME}, within the timeout of ${TIME}`,
        ),
        (time, timeout) => {
          expectTime(time, Number(getDelivery(found)?.at) - Number(lookup?.sent.at));
          expectTimeout(timeout);
          expect(parseMs(time)).toBeLessThan(parseMs(timeout));
        },
      ],
      [/The call blocked a thread for all that time/, holds(() => release?.at === getDelivery(found)?.at)],
      [
        /It was the breaker’s probe, so the breaker closed/,
        () =>
          expect([breaker?.mode, replayBreaker(steps, Number(release?.id) + 1).mode]).toEqual([
            'open',
            'closed',
          ]),
      ],
      [
        /All 4 threads were waiting for Payments, so none was free for (this payment|the menu)/,
        (what) => expect([blocking.length, reason, what === 'this payment']).toEqual([4, 'full', isPayment]),
      ],
      [new RegExp(`Each can wait for up to ${TIME}`), expectTimeout],
      [
        new RegExp(`Each call waited for its full timeout of ${TIME}`),
        (time) => {
          expectTimeout(time);
          for (const call of blocking) expectTime(time, getCallUs(call));
        },
      ],
      [
        new RegExp(`Each call succeeded, after ${TIME}(?: to ${TIME})?`),
        (least, most = least) => {
          expect(count('answer')).toBe(4);
          expectTime(least, Math.min(...blocking.map(getCallUs)));
          expectTime(most, Math.max(...blocking.map(getCallUs)));
        },
      ],
      [/They waited until the shop crashed/, () => expect(count()).toBe(4)],
      [
        new RegExp(
          `Of those calls, (?:(\\d) succeeded)?(?:, | and )?(?:(\\d) timed out after ${TIME})?(?: and )?(?:(\\d) ended when the shop crashed)?`,
        ),
        (succeeded = '0', timedOut = '0', time = '', crashed = '0') => {
          expect([succeeded, timedOut, crashed].map(Number)).toEqual([
            count('answer'),
            count('late'),
            count(),
          ]);
          if (time) expectTimeout(time);
        },
      ],
      [
        /The breaker was closed, because only timeouts count as failures/,
        holds(() => breaker?.mode === 'closed' && count('answer') === 4),
      ],
      [
        /The breaker was closed again, because it forgot its failures when the shop crashed/,
        holds(() => breaker?.isReset),
      ],
      [
        /The breaker was still closed, because it hadn’t yet seen 3 timeouts in 5 calls/,
        holds(() => breaker?.mode === 'closed'),
      ],
      [
        new RegExp(
          `The breaker had opened (?:just before|${TIME} earlier), because (3 calls|its probe) had timed out`,
        ),
        (time, cause) => {
          expect(breaker).toMatchObject({ mode: 'open', cause });
          expectAge(time);
        },
      ],
      [
        new RegExp(`The breaker was still waiting for its probe, sent ${TIME} earlier`),
        (time) => {
          expect(breaker?.mode).toBe('half-open');
          expectAge(time);
        },
      ],
      [
        /So the shop refused this payment at once, and the thread stayed free for the menu/,
        holds(() => isPayment && !lookup && release?.at === arrival?.at && blocking.length < 4),
      ],
      [
        /Payments was running, but only a successful probe closes the breaker/,
        holds(() => isPaymentsUp(arrivalId)),
      ],
      [
        new RegExp(`The shop gave up after ${TIME}:`),
        (time) => {
          expectTimeout(time);
          expectTime(time, getCallUs(visit));
        },
      ],
      [/Payments was down when the call arrived/, () => expect(lookup?.fate).toBe('receiver down')],
      [
        /the (call|reply) was (lost|stopped by the cut)/,
        (noun, fate) => expect((noun === 'call' ? lookup : found)?.fate).toBe(fate === 'lost' ? fate : 'cut'),
      ],
      [/Payments had crashed during the call/, holds(() => isBeforeTimeout(paymentsCrash))],
      [
        /Payments was still working on the call/,
        holds(() => getDelivery(lookup) && !isBeforeTimeout(found?.sent) && !isBeforeTimeout(paymentsCrash)),
      ],
      [
        /So the visitor can’t know whether the payment went through/,
        holds(() => isPayment && (reason ?? 'late') === 'late'),
      ],
      [/In fact, the card was charged/, holds(() => found)],
      [/In fact, the card wasn’t charged/, holds(() => !getDelivery(lookup))],
      [/In fact, Payments crashed before it charged the card/, holds(() => paymentsCrash)],
      [
        /Payments may still charge the card/,
        holds(
          () =>
            getDelivery(lookup) && (found?.sent ?? paymentsCrash ?? { id: Infinity }).id > Number(end?.id),
        ),
      ],
      [/The shop was down when the request arrived/, () => expect(request.fate).toBe('receiver down')],
      [
        /The shop crashed before it could answer/,
        holds(
          () =>
            arrival &&
            !reason &&
            trace.some(
              ({ type, node, id: other, at }) =>
                type === 'crashed' &&
                node === 'shop' &&
                other > arrivalId &&
                at <= arrival.at + params.lookupTimeoutUs,
            ),
        ),
      ],
      [
        new RegExp(`the visitor gave up after ${TIME}`),
        (time) => expectTime(time, Number(end?.at) - request.sent.at),
      ],
    ];
    const isFullWhileClosed = reason === 'full' && breaker?.mode === 'closed';
    const causes = Object.entries({
      slow: isFullWhileClosed && count('answer') === 4,
      spared: !isPayment && reason === 'answer' && breaker && breaker.mode !== 'closed',
    }).flatMap(([tag, isTrue]) => (isTrue ? tag : []));
    const failure = isPayment && (lookup || !reason) ? 'unknown' : 'error';
    const tags = [reason === 'answer' ? 'right' : failure, reason ?? 'silence', ...causes];
    return { tags, claims, endEntry: Number(end?.id) };
  }

  return { getVisit, listBlocking, countUnconfirmed };
}
