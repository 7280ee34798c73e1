/** Judges each second of a score service: whether it was flooded, and whether all phones got their scores. */

import { range } from 'd3-array';
import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros, Params } from '#/engine/sim';
import { getCallId } from '../../live-scores';
import type { ServiceMessages } from '../../types';
import { explainPeriod } from './explain-period';
import {
  type Call,
  hasArrived,
  isRejected,
  type Outage,
  type Period,
  PHONE_COUNT,
  type Phone,
  RESET_NUMBER,
  ROOM,
} from './period';

/** The chart on the stage has this many seconds. */
export const CHART_LENGTH = 16;

/**
 * `first wave`: a call was rejected that had followed no wait, and `later wave`: one that had. Of the latest outage,
 * `was flooded`: a call was rejected, `few rejected`: fewer calls were than the service has places, and `spread return`:
 * that too, after all phones were offline, and the last came back in this second.
 */
export type HerdTag = Status | 'first wave' | 'later wave' | 'was flooded' | 'few rejected' | 'spread return';

/** The calls of one second, by what they met. */
export type CallCounts = Readonly<Record<'accepted' | 'rejected' | 'dropped', number>>;

export interface HerdFacts {
  readonly phones: readonly Phone['mode'][];
  /** The calls that the service holds. */
  readonly heldCount: number;
  readonly isDown: boolean;
  readonly callCount: number;
  readonly rejectedCount: number;
  readonly outage: Outage | null;
  /** Oldest first. The last is the second that is still running. */
  readonly chart: readonly CallCounts[];
}

const NO_CALLS: CallCounts = { accepted: 0, rejected: 0, dropped: 0 };

function getStatus({ calls, scores }: Period, phones: readonly Phone[]): Status {
  if (calls.some(isRejected)) return 'wrong';
  return scores.some(hasArrived) && phones.every(({ mode }) => mode === 'online') ? 'right' : 'error';
}

function listCauses({ calls, startUs }: Period, outage: Outage | null): HerdTag[] {
  const rejectedCount = outage?.rejectedCount ?? 0;
  const hasReturned = outage?.isTotal && outage.toUs !== null && outage.toUs > startUs;
  const causes: [HerdTag, unknown][] = [
    ['first wave', calls.some((call) => isRejected(call) && !call.wait)],
    ['later wave', calls.some((call) => isRejected(call) && call.wait)],
    ['was flooded', rejectedCount > 0],
    ['few rejected', outage && rejectedCount < ROOM],
    ['spread return', hasReturned && rejectedCount < ROOM],
  ];
  return causes.flatMap(([tag, isTrue]) => (isTrue ? tag : []));
}

/** Creates a judge for which each operation ends one second, and begins the next. */
export function createHerdJudge(
  _: Params,
  report: (outcome: Outcome<HerdTag>) => void,
): RunningJudge<HerdFacts> {
  const ledger = new Ledger(() => null);
  const phones = new Map(range(PHONE_COUNT).map((i): [string, Phone] => [getCallId(i), { mode: 'online' }]));
  const latestCalls = new Map<string, Call>();
  let lastAnswered: Call | undefined;
  let period: Period | null = null;
  let facts: HerdFacts = {
    phones: range(PHONE_COUNT).map(() => 'online'),
    heldCount: 0,
    isDown: false,
    callCount: 0,
    rejectedCount: 0,
    outage: null,
    chart: range(CHART_LENGTH).map(() => NO_CALLS),
  };

  function setPhone(id: string, phone: Phone, atUs: Micros): void {
    phones.set(id, phone);
    const modes = [...phones.values()].map(({ mode }) => mode);
    const onlineCount = modes.filter((mode) => mode === 'online').length;
    const outage =
      facts.outage?.toUs === null ? facts.outage : { fromUs: atUs, isTotal: false, rejectedCount: 0 };
    const isTotal = outage.isTotal || onlineCount === 0;
    const toUs = onlineCount === PHONE_COUNT ? atUs : null;
    facts = { ...facts, phones: modes, outage: { ...outage, isTotal, toUs } };
  }

  function addCalls(fate: keyof CallCounts, count: number): void {
    const counts = facts.chart.at(-1) as CallCounts;
    const heldCount = facts.heldCount + (fate === 'accepted' ? count : 0);
    facts = { ...facts, heldCount, chart: facts.chart.with(-1, { ...counts, [fate]: counts[fate] + count }) };
  }

  function endPeriod(ended: Period, endUs: Micros): void {
    const endPhones = [...phones.values()];
    const status = getStatus(ended, endPhones);
    const tags = [status, ...listCauses(ended, facts.outage)];
    const { outage } = facts;
    const lastCall = lastAnswered;
    report({
      id: ended.id,
      node: 'phones',
      startUs: ended.startUs,
      endUs,
      status,
      listTags: () => tags,
      explain: () => explainPeriod(ended, { atUs: endUs, phones: endPhones, outage, lastCall }),
    });
  }

  function onSent(message: LoggedMessage): void {
    const { sent } = message;
    const { kind, body } = asMessage<ServiceMessages>(sent);
    if (kind === 'score') return;
    if (kind === 'request') {
      const phone = phones.get(body.call);
      const wait = phone?.mode === 'waiting' ? phone.wait : null;
      const call = { request: message, wait };
      latestCalls.set(body.call, call);
      facts = { ...facts, callCount: facts.callCount + 1 };
      setPhone(body.call, { mode: 'calling', call }, sent.at);
      return;
    }
    (latestCalls.get(body.call) as Call).reply = message;
    if (kind === 'answer') {
      facts = { ...facts, heldCount: facts.heldCount - 1 };
      return;
    }
    const outage = facts.outage && { ...facts.outage, rejectedCount: facts.outage.rejectedCount + 1 };
    facts = { ...facts, rejectedCount: facts.rejectedCount + 1, outage };
    addCalls('accepted', -1);
    addCalls('rejected', 1);
  }

  function onMessageEnd(message: LoggedMessage, end: EntryOf<'delivered' | 'dropped'>): void {
    const { kind, body } = asMessage<ServiceMessages>(message.sent);
    if (kind === 'score' && body.number !== RESET_NUMBER) period?.scores.push(message);
    if (kind === 'answer' && end.type === 'delivered') {
      lastAnswered = latestCalls.get(body.call);
      setPhone(body.call, { mode: 'online' }, end.at);
    }
    if (kind !== 'request') return;
    period?.calls.push(latestCalls.get(body.call) as Call);
    // A rejection in the same event takes this back.
    addCalls(end.type === 'dropped' ? 'dropped' : 'accepted', 1);
  }

  /** A phone's one timer is a timeout if it is set with a call, and otherwise a wait. */
  function onTimerSet({ name, at, event, delayUs }: EntryOf<'timer set'>): void {
    const phone = phones.get(name);
    const call = phone?.mode === 'calling' ? phone.call : null;
    if (!phone || call?.request.sent.event === event) return;
    setPhone(name, { mode: 'waiting', call, wait: { fromUs: at, durationUs: delayUs } }, at);
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message?.end) onMessageEnd(message, message.end);
      else if (message) onSent(message);
      else if (entry.type === 'timer set') onTimerSet(entry);
      else if (entry.type === 'crashed') facts = { ...facts, isDown: true, heldCount: 0 };
      else if (entry.type === 'restarted') facts = { ...facts, isDown: false };
      else if (entry.type === 'invoked') {
        if (period) endPeriod(period, entry.at);
        period = { id: entry.op, startUs: entry.at, calls: [], scores: [] };
        facts = { ...facts, chart: [...facts.chart.slice(1), NO_CALLS] };
      }
    },
    getFacts: () => facts,
  };
}
