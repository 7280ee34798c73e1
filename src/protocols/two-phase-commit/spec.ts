/** The spec of Nora's trip: it commits everywhere or nowhere, and its locks are short. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { Micros, NodeId, RunHistory } from '#/engine/sim';
import { formatDuration, formatList } from '#/engine/text';
import { type BookingDisk, type ParticipantStatus, SOLD_OUT } from './types';

/** A lock that is held for this long makes the run degraded. */
const LONG_LOCK_US = 1_000_000;

const getItemName = (participant: string): string => (participant === 'airline' ? 'seat' : 'room');

export const isAborted = (status: ParticipantStatus | undefined): boolean =>
  status === 'aborted' || status === 'voted no' || status === 'gave up';

/** Returns how long a participant has held its latest lock by `now`, or null if it never took one. */
function getLockDuration(history: RunHistory, participant: NodeId, now: Micros): Micros | null {
  const writes = getEffects<ParticipantStatus>(history, 'status').filter(({ node }) => node === participant);
  const lock = writes.findLast(({ value }) => value === 'prepared');
  if (!lock) return null;
  const unlock = writes.find(({ event }) => event > lock.event);
  const wipe = history.outages.find(
    ({ node, from, isDiskLost }) => node === participant && isDiskLost && from >= lock.at,
  );
  return Math.min(unlock?.at ?? now, wipe?.from ?? now) - lock.at;
}

function measureBooking(run: RunSnapshot) {
  const writes = getEffects<ParticipantStatus>(run, 'status');
  const participants = getRoleNodes(run.view, 'participant').map((node) => {
    const ownWrites = writes.filter((write) => write.node === node.id);
    const { status, buyer } = getNodeDisk<BookingDisk>(node);
    return {
      id: node.id,
      name: run.getName(node.id),
      item: getItemName(node.id),
      status,
      writes: ownWrites,
      hasCommittedAlone: getEffects(run, 'committed alone').some((effect) => effect.node === node.id),
      isSold: buyer !== undefined,
      hasAborted: ownWrites.some(({ value }) => isAborted(value)),
      hasVotedNo: ownWrites.some(({ value }) => value === 'voted no'),
      hasLostVote: ownWrites.some((write) => write.value === 'prepared' && isErased(run, write)),
      lockedUs: getLockDuration(run, node.id, run.view.at) ?? 0,
    };
  });
  const log = getEffects<BookingDisk['log']>(run, 'log');
  const trip = run.requests.find(({ f }) => f === 'book');
  const purchase = run.requests.find(({ f }) => f === 'buy');
  const decision = log.find(({ value }) => value !== 'started');
  const restartedAt = run.outages.find(({ node }) => node === log[0]?.node)?.to ?? null;
  const isPurchaseAnswered = purchase?.outcome === 'ok' || purchase?.outcome === 'failed';
  const tripFault = trip && run.shortfall.includes(trip) && findFault(run, [trip.node], trip);
  // A request that waited for Ben's own restart was late, but not lost for that reason.
  const faults = run.faults.filter(({ nodes }) => isPurchaseAnswered || nodes.some((id) => id === 'airline'));
  const purchaseFault = purchase && findFault({ faults }, [purchase.node, 'airline'], purchase);
  const isPurchaseLost = purchase !== undefined && !isPurchaseAnswered && !run.abandoned.includes(purchase);
  const getLockedMs = (item: string) =>
    Math.round((participants.find((other) => other.item === item)?.lockedUs ?? 0) / 1000);
  return {
    participants,
    /** The status on each participant's disk, by node ID. */
    statuses: Object.fromEntries(participants.map(({ id, status }) => [id, status ?? null])),
    inDoubt: participants.filter(({ status }) => status === 'prepared'),
    seatLockedMs: getLockedMs('seat'),
    roomLockedMs: getLockedMs('room'),
    commitRecords: log.filter(({ value }) => value === 'commit'),
    trip: trip ? [trip] : [],
    shortfall: run.shortfall,
    isStarted: log.length > 0,
    isCommitLogged: log.some(({ value }) => value === 'commit'),
    isAbortLogged: decision?.value === 'abort',
    isTripBooked: trip?.outcome === 'ok',
    /** Commits that are in the log although the site crashed before it answered Nora. */
    unacknowledgedCommits: Number(decision?.value === 'commit' && trip?.outcome === 'unknown'),
    isAbortedAtRestart: decision?.value === 'abort' && decision.at === restartedAt,
    isCommittedAfterRestart:
      decision !== undefined &&
      restartedAt !== null &&
      decision.at < restartedAt &&
      writes.some(({ value, at }) => value === 'committed' && at > restartedAt) &&
      run.outages.length === 1,
    hasVoteTimedOut: trip?.observation?.value === 'aborted',
    purchaseUs: isPurchaseAnswered ? (purchase.endedAt ?? 0) - purchase.startedAt : 0,
    isPurchaseLost,
    /** What was in the way of Ben's request, apart from the lock. */
    purchaseFault: purchaseFault ? formatFault(run, purchaseFault) : null,
    tripFault: tripFault ? formatFault(run, tripFault) : null,
    lostSales: getEffects(run, 'buyer').filter((write) => isErased(run, write)),
    unanswered: [
      ...(trip && trip.outcome !== 'ok' && trip.outcome !== 'failed' ? ['Nora'] : []),
      ...(isPurchaseLost ? ['Ben'] : []),
    ],
    hasLostDisk: hasLostDisk(run),
  };
}

type Booking = ReturnType<typeof measureBooking>;

const formatNames = (participants: Booking['participants']) =>
  formatList(participants.map(({ name }) => name));

const getWrites = (participants: Booking['participants']) => participants.flatMap(({ writes }) => writes);

function describeInDoubt({ inDoubt }: Booking): string | null {
  const [first, second] = inDoubt;
  if (!first) return null;
  return second
    ? `${formatNames(inDoubt)} are in doubt, and keep their locks.`
    : `${first.name} is in doubt, and keeps the ${first.item} locked.`;
}

function describeTrip(booking: Booking): string {
  const { participants, inDoubt, isCommitLogged, isAbortLogged, unacknowledgedCommits } = booking;
  if (participants.every(({ status }) => status === 'committed'))
    return unacknowledgedCommits > 0 ? 'Booked, but Nora doesn’t know.' : 'Nora has her trip.';
  if (inDoubt.length === 0 || isAbortLogged) return 'Nora has no trip.';
  return isCommitLogged ? 'Site decided to commit.' : 'Nora’s trip is open.';
}

function describeOutcome({ participants, isTripBooked }: Booking): string | null {
  if (isTripBooked) return 'Both committed. Nora has a room and a seat.';
  const refusers = participants.filter(({ hasVotedNo }) => hasVotedNo);
  return refusers.length > 0 ? `${formatNames(refusers)} voted no, so nothing is half booked.` : null;
}

function explainOutcome(booking: Booking): string | null {
  const { participants, inDoubt, isCommitLogged } = booking;
  if (booking.hasLostDisk) return null;
  const guessers = participants.filter(({ hasCommittedAlone }) => hasCommittedAlone);
  if (guessers.length > 0) return `${formatNames(guessers)} committed without knowing the decision.`;
  const quitters = participants.filter(({ status }) => status === 'gave up');
  if (quitters.length > 0 && isCommitLogged)
    return `${formatNames(quitters)} gave up before “commit” arrived.`;
  if (inDoubt.length > 0) return 'After a yes vote, only the decision may release the lock.';
  if (quitters.length > 0) return 'Site never got two yes votes, so giving up was right by luck.';
  if (booking.isAbortedAtRestart) return 'The restarted site found no decision in its log, so it aborted.';
  if (booking.hasVoteTimedOut) return 'Site’s timeout ran out before it had both votes, so it aborted.';
  if (booking.isPurchaseLost && booking.purchaseFault)
    return `Ben asks only once, and ${booking.purchaseFault}.`;
  if (participants.every(({ lockedUs }) => lockedUs < LONG_LOCK_US)) {
    if (booking.tripFault) return `Only the coordinator can answer Nora, and ${booking.tripFault}.`;
    return booking.isTripBooked && !booking.isPurchaseLost
      ? 'Both voted yes, and kept their locks until “commit” arrived.'
      : null;
  }
  return booking.isCommittedAfterRestart
    ? 'The lock stayed until the restarted site’s “commit” arrived.'
    : 'A yes vote keeps its lock until the decision arrives.';
}

export const bookingSpec = defineSpec({
  requests: { noun: ['booking', 'bookings'], serverRoles: ['coordinator'], validRefusals: [SOLD_OUT] },
  measure: measureBooking,
  safety: {
    atomic: {
      label: 'the trip is booked in full or not at all',
      findViolation({ participants, isCommitLogged, commitRecords, trip, isAbortLogged }) {
        const guessers = participants.filter(({ hasCommittedAlone }) => hasCommittedAlone);
        if (guessers.length > 0 && (isAbortLogged || participants.some(({ hasAborted }) => hasAborted)))
          return {
            text: `The trip was aborted, but ${formatNames(guessers)} committed.`,
            involved: [...trip, ...getWrites(guessers)],
          };
        const aborters = participants.filter(({ hasAborted }) => hasAborted);
        if (!isCommitLogged || aborters.length === 0) return null;
        const booked = participants.find(({ status }) => status === 'committed');
        const missing = participants.find(({ status }) => isAborted(status));
        const involved = [...trip, ...commitRecords, ...getWrites(booked ? [booked, ...aborters] : aborters)];
        if (!booked || !missing)
          return { text: `Site decided to commit, but ${formatNames(aborters)} aborted.`, involved };
        const text = missing.isSold
          ? `Nora has a ${booked.item}, but her ${missing.item} was sold to Ben.`
          : `Nora has a ${booked.item}, but no ${missing.item}.`;
        return { text, involved };
      },
      isExercised: ({ participants }) => participants.some(({ status }) => status && status !== 'prepared'),
    },
    'bookings are durable': {
      findViolation({ participants, isCommitLogged, lostSales, trip }) {
        const losers = participants.filter(({ hasLostVote }) => hasLostVote);
        if (isCommitLogged && losers.length > 0)
          return {
            text: `${formatNames(losers)} lost Nora’s committed booking.`,
            involved: [...trip, ...getWrites(losers), ...lostSales],
          };
        return lostSales.length > 0 ? { text: 'Airline lost Ben’s booking.', involved: lostSales } : null;
      },
    },
  },
  liveness: {
    'every participant learns the decision': {
      label: 'every yes voter learns the decision',
      harm: 'stuck',
      findViolation(booking, isPermanent) {
        const { inDoubt } = booking;
        if (inDoubt.length === 0) return null;
        const text = `${formatNames(inDoubt)} ${inDoubt.length > 1 ? 'are' : 'is'} in doubt.`;
        return {
          text: isPermanent
            ? `${formatNames(inDoubt)} will never learn the decision.`
            : `${describeTrip(booking)} ${text}`,
          involved: getWrites(inDoubt),
        };
      },
      isExercised: ({ seatLockedMs, roomLockedMs }) => seatLockedMs + roomLockedMs > 0,
    },
    'locks are short': {
      findViolation(booking) {
        const { participants, purchaseUs } = booking;
        const slow = participants.findLast(({ lockedUs }) => lockedUs >= LONG_LOCK_US);
        if (!slow) return null;
        const silent = participants.filter(({ writes }) => writes.length === 0);
        if (silent.length > 0)
          return {
            text: `Nora has no trip, because ${formatNames(silent)} never voted.`,
            involved: slow.writes,
          };
        if (booking.isPurchaseLost)
          return {
            text: `${describeTrip(booking)} Ben got no answer.`,
            involved: [...slow.writes, ...booking.shortfall],
          };
        const hasBenWaited = slow.item === 'seat' && purchaseUs >= LONG_LOCK_US && !booking.purchaseFault;
        const lock = hasBenWaited
          ? `Ben waited ${formatDuration(purchaseUs)} for the locked seat.`
          : `The ${slow.item} was locked for ${formatDuration(slow.lockedUs)}.`;
        return {
          text: `${describeTrip(booking)} ${lock}`,
          involved: slow.writes,
        };
      },
      isExercised: ({ seatLockedMs, roomLockedMs }) => seatLockedMs + roomLockedMs > 0,
    },
    'only a no vote aborts the trip': {
      findViolation: ({ hasVoteTimedOut, trip }) =>
        hasVoteTimedOut ? { text: 'Nora has no trip. A vote didn’t arrive in time.', involved: trip } : null,
    },
    'every customer gets an answer': {
      findViolation: (booking) =>
        booking.unanswered.length > 0
          ? {
              text: `${describeTrip(booking)} ${formatList(booking.unanswered)} got no answer.`,
              involved: booking.shortfall,
            }
          : null,
    },
  },
  describeProgress(booking) {
    if (!booking.isStarted) return 'Site hasn’t started Nora’s trip yet.';
    const statuses = booking.participants.map(({ status }) => status);
    if (statuses.every((status) => status === undefined)) return 'No participant has voted yet.';
    if (statuses.every((status) => status === 'committed'))
      return 'Both committed. Nora has a room and a seat.';
    return describeInDoubt(booking) ?? 'Nothing is locked now.';
  },
  describeSuccess: describeOutcome,
  explain: explainOutcome,
});
