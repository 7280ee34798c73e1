/** Follows each trip to both participants, and each of Ben's purchases. A trip is wrong if it commits, and a voter gives up. */

import { Ledger, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation, Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { explainTrip, findAbortCause, getInquiry, listParts, type Part, type Trip } from './explain-trip';
import { getNumber, ITEMS, LOCK_TIMEOUT_US, type Participant, type TripDisk } from './roles';

/**
 * `contended`: a trip got a no vote because of the lock of another trip, and neither met a fault.
 * `blocked`: a purchase has timed out while it waited for the lock.
 * `unlocked`: a purchase found no lock, although the site was down.
 */
export type TripTag = Status | 'contended' | 'blocked' | 'unlocked';

export interface TripFacts {
  readonly brokenCount: number;
  readonly blockedCount: number;
  /** The latest broken trip, with what it lacks. */
  readonly broken: string | null;
  /** Whether the latest purchase that has ended got a seat. */
  readonly isBenServed: boolean;
}

interface Purchase {
  readonly invoked: EntryOf<'invoked'>;
  request?: LoggedMessage;
  /** The trip whose lock it found. */
  holder?: Trip | undefined;
}

const createPart = (node: Participant): Part => ({ node, inquiries: [], inquiryCount: 0 });
const isUnvoted = ({ prepare, vote }: Part) => !vote && prepare?.end?.type !== 'dropped';

/** Returns undefined while the trip takes its usual course. */
function getStatus(trip: Trip): Status | undefined {
  if (!trip.ending) return undefined;
  const parts = listParts(trip);
  const isCommitted = trip.ending.type === 'commit';
  if (isCommitted && parts.some(({ status }) => status === 'gave up')) return 'wrong';
  const locked = parts.filter(({ status }) => status === 'prepared');
  if (locked.some(({ isOverdue }) => isOverdue)) return 'unknown';
  if (locked.length > 0 || parts.some(isUnvoted)) return undefined;
  return isCommitted ? 'right' : 'error';
}

function listTags({ ending, parts, faults }: Trip, status: Status): TripTag[] {
  const isContended = ending?.type === 'no' && faults.size === 0 && !parts[ending.voter].blocker?.hasFault;
  return isContended ? [status, 'contended'] : [status];
}

export function createTripsJudge(report: (outcome: Outcome<TripTag>) => void): RunningJudge<TripFacts> {
  const trips = new Map<number, Trip>();
  const purchases = new Map<number, Purchase>();
  const ledger = new Ledger(({ body }) => body as number, ['commit', 'abort']);
  const holders: Partial<Record<Participant, Trip | undefined>> = {};
  let isSiteDown = false;
  let facts: TripFacts = { brokenCount: 0, blockedCount: 0, broken: null, isBenServed: true };

  function end(
    invoked: EntryOf<'invoked'>,
    endUs: Micros,
    tags: TripTag[],
    explain: () => Explanation,
  ): void {
    const { op: id, node, at: startUs } = invoked;
    report({ id, node, startUs, endUs, status: tags[0] as Status, listTags: () => tags, explain });
  }

  function judge(trip: Trip, nowUs: Micros): void {
    const status = getStatus(trip);
    if (!status || trip.summary?.startsWith('wrong')) return;
    const explain = explainTrip(trip);
    const summary = `${status} ${explain().text}`;
    if (summary === trip.summary) return;
    trip.summary = summary;
    if (status === 'wrong') {
      const { node } = listParts(trip).find((part) => part.status === 'gave up') as Part;
      facts = {
        ...facts,
        brokenCount: facts.brokenCount + 1,
        broken: `#${trip.number} has no ${ITEMS[node]}`,
      };
    }
    end(trip.invoked, nowUs, listTags(trip, status), explain);
  }

  function update(trip: Trip, nowUs: Micros): void {
    judge(trip, nowUs);
    const isOpen = listParts(trip).some((part) => part.status === 'prepared' || isUnvoted(part));
    if (trip.ending && !isOpen) trips.delete(trip.number);
  }

  /** @param reply Undefined if the airline is down. */
  function endPurchase(number: number, at: Micros, reply?: LoggedMessage): void {
    const { invoked, request, holder } = purchases.get(number) as Purchase;
    purchases.delete(number);
    const kind = reply?.sent.kind;
    const isBlocked = kind === 'busy';
    facts = { ...facts, isBenServed: kind === 'sold', blockedCount: facts.blockedCount + Number(isBlocked) };
    const listOwnEntries = () => listEntries([request, reply]);
    if (!holder || !reply) {
      const failure = holder
        ? 'The airline crashed while Ben waited.'
        : 'Ben’s request found the airline down.';
      const text = reply ? 'No trip held the airline’s lock, so Ben got a seat at once.' : failure;
      const marks = holder ? [{ node: 'airline', at, label: 'crash', tone: 'fault' } as const] : [];
      const tags: TripTag[] = [reply ? 'right' : 'error'];
      if (reply && isSiteDown) tags.push('unlocked');
      return end(invoked, at, tags, () => ({
        text,
        marks,
        entries: listOwnEntries(),
      }));
    }
    const lockText = isBlocked
      ? `The airline still kept its lock for #${holder.number}, so Ben got no seat in ${formatDuration(LOCK_TIMEOUT_US)}.`
      : `Ben waited ${formatDuration(at - (request?.end?.at ?? 0))} for the lock of #${holder.number}, and got a seat.`;
    const explainHolder = explainTrip(holder, holder.parts.airline, lockText);
    end(invoked, at, isBlocked ? ['error', 'blocked'] : ['right'], () => {
      const explanation = explainHolder();
      return { ...explanation, entries: [...explanation.entries, ...listOwnEntries()] };
    });
  }

  function onTripSent(trip: Trip, message: LoggedMessage): void {
    const { kind, from, to, at } = message.sent;
    const part = trip.parts[(from === 'site' ? to : from) as Participant];
    if (kind === 'prepare') part.prepare = message;
    else if (kind === 'yes' || kind === 'no') {
      part.vote = message;
      const holder = holders[part.node];
      if (kind === 'no' && holder) part.blocker = { number: holder.number, hasFault: holder.faults.size > 0 };
    } else if (kind === 'inquiry') {
      part.isOverdue = true;
      part.inquiryCount++;
      if (!part.inquiries.some(({ sent }) => sent.to === to)) part.inquiries.push(message);
    } else if ((kind === 'commit' || kind === 'abort') && !getInquiry(message)) {
      part.announcement = message;
      const noVoter = listParts(trip).find(({ vote }) => vote && vote === ledger.trigger);
      trip.ending ??= kind === 'commit' ? { type: kind, at } : findAbortCause(trip, at, noVoter);
    }
    update(trip, at);
  }

  function onSent(message: LoggedMessage<number>): void {
    const { sent, subject: number } = message;
    const trip = trips.get(number);
    if (sent.from === 'ben') (purchases.get(number) as Purchase).request = message;
    else if (sent.to === 'ben') endPurchase(number, sent.at, message);
    else if (trip) onTripSent(trip, message);
  }

  function onEnded(message: LoggedMessage<number>, entry: EntryOf<'delivered' | 'dropped'>): void {
    const number = message.subject;
    if (entry.type === 'delivered') {
      if (entry.from === 'ben') (purchases.get(number) as Purchase).holder = holders.airline;
      return;
    }
    if (entry.from === 'ben') return endPurchase(number, entry.at);
    const trip = trips.get(number);
    if (!trip) return;
    trip.faults.add(entry.reason === 'receiver down' ? entry.to : 'network');
    if (entry.kind !== 'trip') return update(trip, entry.at);
    trips.delete(number);
    const text = `Trip #${number} found the site down, so it never began.`;
    end(trip.invoked, entry.at, ['error'], () => ({ text, marks: [], entries: listEntries([message]) }));
  }

  function onBookingSaved(entry: EntryOf<'persisted'>): void {
    const { trip: number, status } = entry.value as TripDisk['booking'];
    const trip = trips.get(number) as Trip;
    const part = trip.parts[entry.node as Participant];
    part.status = status;
    holders[part.node] = status === 'prepared' ? trip : undefined;
    if (status === 'prepared') part.lockedAt = entry.at;
    else {
      part.unlockedAt = entry.at;
      part.resolver = ledger.trigger;
      update(trip, entry.at);
    }
  }

  function onCrashed({ node, at }: EntryOf<'crashed'>): void {
    for (const trip of [...trips.values()].filter(({ parts }) => parts.hotel.prepare)) {
      trip.faults.add(node as string);
      if (node === 'site') {
        trip.ending ??= { type: 'crash', at };
        trip.isInterrupted = trip.ending.type !== 'crash' && !trip.parts.airline.announcement;
      }
      for (const part of listParts(trip))
        if (part.node === node && part.status === 'prepared') part.isOverdue = true;
      update(trip, at);
    }
    if (node !== 'airline') return;
    for (const [number, { holder }] of purchases) if (holder) endPurchase(number, at);
  }

  function onInvoked(invoked: EntryOf<'invoked'>): void {
    const number = getNumber(invoked.op);
    const parts = { hotel: createPart('hotel'), airline: createPart('airline') };
    if (invoked.node === 'ben') purchases.set(number, { invoked });
    else trips.set(number, { invoked, number, parts, faults: new Set() });
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (entry.node === 'site' && (entry.type === 'crashed' || entry.type === 'restarted'))
        isSiteDown = entry.type === 'crashed';
      if (message?.end) onEnded(message, message.end);
      else if (message) onSent(message);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'persisted' && entry.key === 'booking') onBookingSaved(entry);
      else if (entry.type === 'crashed') onCrashed(entry);
    },
    getFacts: () => facts,
  };
}
