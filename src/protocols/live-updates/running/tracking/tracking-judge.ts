/** Judges each of the courier's reports: when Nora saw it, and how often the tracker sent it. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { second } from '#/engine/units';
import { NOT_MODIFIED_BYTES } from '../../roles';
import { MAX_DELAY_US } from '../../spec';
import type { Update } from '../../types';
import { explainReport, PAGE_BYTES, type Report } from './explain-report';

/** The bill is of this much time, in which the courier’s intervals fit evenly. */
export const BILLED_US = 12 * second;
/** At least as many as a strip shows. */
const KEPT_REPORTS = 18;

/** `repeated`: three pages with it have arrived. `repaired`: its push was dropped, and then a poll fetched it. */
export type TrackingTag = Status | 'repeated' | 'repaired';

export interface Charge {
  readonly atUs: Micros;
  readonly bytes: number;
  /** True for the first page with a report. */
  readonly isNews: boolean;
}

export interface TrackingFacts {
  /** The newest report at each node, or 0. */
  readonly numbers: { readonly courier: number; readonly tracker: number; readonly phone: number };
  readonly charges: readonly Charge[];
  /** All that the tracker has sent. */
  readonly sentBytes: number;
}

const getNumber = ({ body }: EntryOf<'sent'>) => (body as unknown as Update | null)?.sequenceNumber ?? 0;

const isRepaired = ({ number, pages: [first], arrival }: Report) =>
  first?.sent.kind === 'change' && first.end?.type === 'dropped' && arrival?.number === number;

export function createTrackingJudge(
  report: (outcome: Outcome<TrackingTag>) => void,
): RunningJudge<TrackingFacts> {
  const ledger = new Ledger(getNumber, ['answer']);
  let reports: Report[] = [];
  let sentNumber = 0;
  let facts: TrackingFacts = { numbers: { courier: 0, tracker: 0, phone: 0 }, charges: [], sentBytes: 0 };

  const findReport = (number: number) => reports.find((other) => other.number === number);

  function setNumber(node: keyof TrackingFacts['numbers'], number: number): void {
    facts = { ...facts, numbers: { ...facts.numbers, [node]: number } };
  }

  /** Reports it again after each change, once Nora has it or it is overdue. */
  function publish(item: Report | undefined): void {
    if (!item || !(item.arrival || item.isOverdue)) return;
    const { op: id, at: startUs } = item.invoked;
    const status = item.isOverdue ? 'unknown' : 'right';
    const tags: TrackingTag[] = [status];
    if (item.pages.filter(({ end }) => end?.type === 'delivered').length >= 3) tags.push('repeated');
    if (isRepaired(item)) tags.push('repaired');
    const endUs = Math.min(item.arrival?.atUs ?? Infinity, startUs + MAX_DELAY_US);
    report({
      id,
      node: 'courier',
      startUs,
      endUs,
      status,
      listTags: () => tags,
      explain: explainReport(item),
    });
  }

  function onSent(message: LoggedMessage<number>): void {
    const { sent, subject: number } = message;
    const item = findReport(number);
    if (item && sent.kind === 'report') item.toTracker = message;
    if (sent.from !== 'tracker') return;
    const isNews = number > sentNumber;
    const charge = { atUs: sent.at, bytes: sent.body === null ? NOT_MODIFIED_BYTES : PAGE_BYTES, isNews };
    facts = {
      ...facts,
      charges: [...facts.charges.filter(({ atUs }) => atUs > sent.at - BILLED_US), charge],
      sentBytes: facts.sentBytes + charge.bytes,
    };
    sentNumber = Math.max(sentNumber, number);
    item?.pages.push(message);
    publish(item);
  }

  function onPage(page: LoggedMessage<number>, atUs: Micros): void {
    const number = page.subject;
    const item = findReport(number);
    const shownNumber = facts.numbers.phone;
    if (item && number < shownNumber) item.ignored = { page, shownNumber, atUs };
    for (const other of reports) {
      if (other.arrival || other.number > number) continue;
      other.arrival = { page, number, atUs };
      if (other !== item) publish(other);
    }
    setNumber('phone', Math.max(number, shownNumber));
  }

  function onMessageEnd(message: LoggedMessage<number>, end: EntryOf<'delivered' | 'dropped'>): void {
    const stored = findReport(facts.numbers.tracker);
    if (end.kind === 'question') {
      if (end.type === 'dropped' && stored?.pages.length === 0) stored.failedPoll ??= message;
      return;
    }
    if (end.type === 'delivered' && end.to === 'phone') onPage(message, end.at);
    else if (end.type === 'delivered') setNumber('tracker', message.subject);
    publish(findReport(message.subject));
  }

  function onReported(invoked: EntryOf<'invoked'>): void {
    const number = facts.numbers.courier + 1;
    const item = { invoked, number, pages: [], isOverdue: false };
    // An old report stays if it is, or can become, the first that Nora lacks.
    const { phone, tracker } = facts.numbers;
    const isKept = (other: Report) =>
      other.number > number - KEPT_REPORTS || [phone, tracker].includes(other.number - 1);
    reports = [...reports.filter(isKept), item];
    setNumber('courier', number);
  }

  function onDeadline(op: string): void {
    const item = reports.find(({ invoked, arrival }) => invoked.op === op && !arrival);
    if (!item) return;
    item.isOverdue = true;
    publish(item);
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message?.end) onMessageEnd(message, message.end);
      else if (message) onSent(message);
      else if (entry.type === 'invoked') onReported(entry);
      else if (entry.type === 'timer fired' && entry.node === 'courier') onDeadline(entry.name);
    },
    getFacts: () => facts,
  };
}
