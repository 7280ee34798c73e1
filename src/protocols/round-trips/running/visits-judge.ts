/** Judges each of Nora's visits: whether the menu loaded, and within a second. */

import { sum } from 'd3-array';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf, Params } from '#/engine/sim';
import type { MenuMessages, MenuParams } from '../roles';
import {
  explainVisit,
  isAnswered,
  isHedged,
  isSlow,
  type Trip,
  type Visit,
  type VisitResult,
} from './explain-visit';

/** `needless-hedge`: the phone asked again, but the first answer came. `rescued`: only the repeat was answered. */
export type VisitTag = Status | 'needless-hedge' | 'rescued';

export interface VisitFacts {
  /** Of the menu on the phone. */
  readonly dishCount: number;
  readonly loadedDishes: readonly number[];
  readonly isLoading: boolean;
  readonly latest: VisitResult | null;
  /** Requests that a phone sent for the second time. */
  readonly repeatCount: number;
}

const isWorkedOn = ({ request, answer, crashUs }: Trip) =>
  request.end?.type === 'delivered' && !answer && crashUs === undefined;

function listTags(visit: Visit, { isRescued }: VisitResult, status: Status): VisitTag[] {
  if (status === 'error' || !isHedged(visit)) return [status];
  return [status, isRescued ? 'rescued' : 'needless-hedge'];
}

export function createVisitsJudge(
  params: Params,
  report: (outcome: Outcome<VisitTag>) => void,
): RunningJudge<VisitFacts> {
  const strategy = params.strategy as MenuParams['strategy'];
  const ledger = new Ledger(({ body }) => body as MenuMessages['request']);
  let dishCount = 0;
  let visit: Visit;
  let facts: VisitFacts = { dishCount, loadedDishes: [], isLoading: false, latest: null, repeatCount: 0 };

  function onSent(message: LoggedMessage, firstDish: number): void {
    const trip = visit.trips.find((other) => other.firstDish === firstDish && isWorkedOn(other));
    if (message.sent.kind === 'request') visit.trips.push({ firstDish, request: message });
    else if (trip) trip.answer = message;
  }

  function onAnswer({ from, count }: MenuMessages['answer']): void {
    if (!facts.isLoading) return;
    const dishes = Array.from({ length: count }, (_, index) => from + index);
    facts = { ...facts, loadedDishes: [...facts.loadedDishes, ...dishes] };
  }

  function onCompleted({ op: id, outcome, at: endUs }: EntryOf<'completed' | 'late'>): void {
    const startUs = visit.invoked.at;
    const answered = visit.trips.filter(isAnswered);
    const chain = strategy === 'sequential' ? answered : answered.slice(-1);
    const result: VisitResult = {
      isLoaded: outcome === 'ok',
      waitUs: endUs - startUs,
      workUs: sum(chain, ({ request, answer }) => Number(answer?.sent.at) - Number(request.end?.at)),
      requestCount: visit.trips.length,
      isRescued: isHedged(visit) && answered[0] === visit.trips[1],
    };
    const loadedStatus = isSlow(result) ? 'unsynced' : 'right';
    const status = result.isLoaded ? loadedStatus : 'error';
    const tags = listTags(visit, result, status);
    const repeatCount = facts.repeatCount + Number(isHedged(visit));
    facts = { ...facts, isLoading: false, latest: result, repeatCount };
    const explain = explainVisit(visit, result, strategy);
    report({ id, node: 'phone', startUs, endUs, status, listTags: () => tags, explain });
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message && !message.end) onSent(message, message.subject.from);
      else if (entry.type === 'delivered' && message?.sent.kind === 'answer') onAnswer(message.subject);
      else if (entry.type === 'completed') onCompleted(entry);
      else if (entry.type === 'command' && entry.command.verb === 'set' && entry.command.param === 'dishes')
        dishCount = Number(entry.command.value);
      else if (entry.type === 'invoked') {
        visit = { invoked: entry, dishCount, trips: [] };
        facts = { ...facts, dishCount, loadedDishes: [], isLoading: true };
      } else if (entry.type === 'crashed' && facts.isLoading)
        for (const trip of visit.trips.filter(isWorkedOn)) trip.crashUs = entry.at;
    },
    getFacts: () => facts,
  };
}
