/** Judges a shop that keeps running: how each visit ends, and whose card is charged without a confirmation. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Params } from '#/engine/sim';
import { second } from '#/engine/units';
import type { ServiceMessages } from '../types';
import { explainVisit } from './explain-visit';
import { type BreakerFacts, type Call, type Ending, THREADS, type Visit } from './visit';

/** A visit and all its messages have ended by then, also if a check doubles one of the times. */
const KEPT_US = 15 * second;
const CLOSED: BreakerFacts = { mode: 'closed', previousMode: 'closed', sinceUs: 0, isReset: false };

/**
 * `full`: no thread was free. Then, with a closed breaker, `slow`: all the calls that blocked a thread succeeded.
 * `open`: the breaker refused a payment. `spared`: the menu was shown while the breaker wasn't closed.
 */
export type ShopTag = Status | Ending | 'slow' | 'spared';

export interface ShopFacts {
  /** For each thread, whether it waits for Payments. */
  readonly threads: readonly boolean[];
  /** How the latest visit of each crowd ended. It is `silence` as soon as a request finds the shop down. */
  readonly endings: Readonly<Record<string, Ending>>;
  /** The charged cards of visitors who left without a confirmation. */
  readonly unconfirmedCount: number;
}

function getStatus({ isPayment }: Visit, ending: Ending): Status {
  if (ending === 'answer') return 'right';
  return isPayment && (ending === 'late' || ending === 'silence') ? 'unknown' : 'error';
}

function listCauses({ arrival, isPayment }: Visit, ending: Ending): ShopTag[] {
  if (!arrival?.breaker) return [];
  if (arrival.breaker.mode !== 'closed') return ending === 'answer' && !isPayment ? ['spared'] : [];
  return ending === 'full' && arrival.calls.every(({ end }) => end?.reason === 'reply') ? ['slow'] : [];
}

export function createShopJudge(
  params: Params,
  report: (outcome: Outcome<ShopTag>) => void,
): RunningJudge<ShopFacts> {
  const visits = new Map<string, Visit>();
  const ledger = new Ledger(() => null);
  const threads: (Call | null)[] = Array.from({ length: THREADS }, () => null);
  let facts: ShopFacts = { threads: threads.map(Boolean), endings: {}, unconfirmedCount: 0 };
  let breaker = CLOSED;
  let isPaymentsRunning = true;
  let isCut = false;

  function setThread(index: number, call: Call | null): void {
    threads[index] = call;
    facts = { ...facts, threads: threads.map(Boolean) };
  }

  function setEnding(node: string, ending: Ending): void {
    if (facts.endings[node] !== ending) facts = { ...facts, endings: { ...facts.endings, [node]: ending } };
  }

  function endCall(call: Call | null, reason: NonNullable<Call['end']>['reason'], entry: Entry): void {
    if (!call || call.end) return;
    call.end = { reason, entry };
    setThread(threads.indexOf(call), null);
    if (reason === 'reply' && breaker.isReset) breaker = { ...breaker, isReset: false };
  }

  /** Runs when a card is charged and when a visit ends, which happen in either order. */
  function countUnconfirmed({ call, end }: Visit): void {
    if (call?.work === 'charged' && end && end.ending !== 'answer')
      facts = { ...facts, unconfirmedCount: facts.unconfirmedCount + 1 };
  }

  function endVisit(visit: Visit, ending: Ending, atUs: number): void {
    const { id, node, startUs } = visit;
    const status = getStatus(visit, ending);
    visit.end = { ending, atUs };
    if (ending !== 'silence') setEnding(node, ending);
    countUnconfirmed(visit);
    report({
      id,
      node,
      startUs,
      endUs: atUs,
      status,
      listTags: () => [status, ending, ...listCauses(visit, ending)],
      explain: () => explainVisit(visit, Number(params.lookupTimeoutUs)),
    });
  }

  function onInvoked({ op: id, node, value, at: startUs }: EntryOf<'invoked'>): void {
    for (const visit of visits.values()) if (visit.startUs < startUs - KEPT_US) visits.delete(visit.id);
    const isPayment = value === 'heavy';
    visits.set(id, {
      id,
      node: node ?? '',
      isPayment,
      startUs,
      messages: [],
      arrival: null,
      call: null,
      end: null,
    });
  }

  function onSent(message: LoggedMessage): void {
    const { sent } = message;
    const { kind, body } = asMessage<ServiceMessages>(sent);
    if (kind === 'score') return;
    const visit = visits.get(body.call) as Visit;
    if (kind === 'lookup') {
      const isProbe = breaker.mode === 'half-open';
      visit.call = { startUs: sent.at, messages: [message], end: null, work: 'none', workEnd: null, isProbe };
      setThread(threads.indexOf(null), visit.call);
    } else if (kind === 'found' && visit.call) {
      visit.call.messages.push(message);
      visit.call.work = 'charged';
      visit.call.workEnd = sent;
      countUnconfirmed(visit);
    } else {
      visit.messages.push(message);
      if (kind === 'rejection' && body.reason === 'late') endCall(visit.call, 'timeout', sent);
    }
  }

  function onMessageEnd(message: LoggedMessage, end: EntryOf<'delivered' | 'dropped'>): void {
    const { kind, body } = asMessage<ServiceMessages>(message.sent);
    if (end.type === 'dropped' && kind === 'request') setEnding(end.from, 'silence');
    if (end.type === 'dropped' || kind === 'score') return;
    const visit = visits.get(body.call) as Visit;
    if (kind === 'request')
      visit.arrival = {
        atUs: end.at,
        calls: threads.filter((call) => call !== null).sort((a, b) => a.startUs - b.startUs),
        breaker: params.breaker ? breaker : null,
        isPaymentsUp: isPaymentsRunning && !isCut,
      };
    else if (kind === 'lookup') (visit.call as Call).work = 'running';
    else if (kind === 'found') endCall(visit.call, 'reply', end);
    else endVisit(visit, kind === 'answer' ? kind : body.reason, end.at);
  }

  function onCrashed(entry: EntryOf<'crashed'>): void {
    if (entry.node === 'shop') {
      for (const call of threads) endCall(call, 'crash', entry);
      breaker = { ...CLOSED, isReset: breaker.isReset || breaker.mode !== 'closed' };
      return;
    }
    isPaymentsRunning = false;
    for (const { call } of visits.values()) {
      if (call?.work !== 'running') continue;
      call.work = 'crashed';
      call.workEnd = entry;
    }
  }

  /** A crowd's only timers are its visitors' timeouts, which end in the order in which they began. */
  function onVisitorTimeout({ node, at }: Entry): void {
    const visit = [...visits.values()].find((other) => other.node === node && !other.end);
    if (visit) endVisit(visit, 'silence', at);
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message?.end) onMessageEnd(message, message.end);
      else if (message) onSent(message);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'crashed') onCrashed(entry);
      else if (entry.type === 'restarted') isPaymentsRunning ||= entry.node === 'payments';
      else if (entry.type === 'timer fired' && entry.node !== 'shop' && entry.node !== 'payments')
        onVisitorTimeout(entry);
      else if (entry.type === 'command' && (entry.command.verb === 'cut' || entry.command.verb === 'heal'))
        isCut = entry.command.verb === 'cut';
      else if (entry.type === 'note' && entry.data?.kind === 'breaker changed') {
        const mode = entry.data.mode as BreakerFacts['mode'];
        breaker = { mode, previousMode: breaker.mode, sinceUs: entry.at, isReset: false };
      }
    },
    getFacts: () => facts,
  };
}
