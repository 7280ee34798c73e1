/** The spec of Nora's trip: what is booked, compared with what she was told. */

import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, type RunSnapshot, type Subject } from '#/engine/contracts/spec';
import type { Micros, RequestRecord } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { CoordinatorDisk, CoordinatorState } from './coordinator';
import type { ServiceDisk } from './service';

interface Booking {
  readonly service: string;
  readonly write: Subject;
  readonly from: Micros;
  /** When it was cancelled, or its service restarted with an empty disk. Infinite if neither has happened. */
  readonly to: Micros;
  readonly state: 'booked' | 'cancelled' | 'lost';
}

type Write = ServiceDisk[string];

function getBookings(run: RunSnapshot, sagaId: string): readonly Booking[] {
  const writes = getEffects<Write>(run, sagaId);
  return writes.flatMap((booked): Booking[] => {
    const { node, at, event, value } = booked;
    if (value !== 'done') return [];
    const next = writes.find((write) => write.node === node && write.event > event);
    const wipe = run.outages.find((outage) => outage.node === node && outage.isDiskLost && outage.from >= at);
    const booking = { service: node, write: booked, from: at };
    if (wipe && wipe.from < (next?.at ?? Infinity))
      return [{ ...booking, to: wipe.to ?? Infinity, state: 'lost' }];
    return [{ ...booking, to: next?.at ?? Infinity, state: next ? 'cancelled' : 'booked' }];
  });
}

function measureTrip(run: RunSnapshot, request: RequestRecord | undefined) {
  const sagaId = String(request?.id);
  const bookings = getBookings(run, sagaId);
  const services = getRoleNodes(run.view, 'service').map(({ id }) => id);
  const getServices = (isIncluded: (booking: Booking) => boolean) =>
    services.filter((id) => bookings.some((booking) => booking.service === id && isIncluded(booking)));
  const answer = request?.observation?.value === undefined ? null : String(request.observation.value);
  const answeredAt = request?.endedAt ?? Infinity;
  const bookedServices = getServices(({ state }) => state === 'booked');
  const kept = getServices(({ state, from }) => state === 'booked' && from <= answeredAt);
  const [site] = getRoleNodes(run.view, 'coordinator');
  const isSiteIdle = run.isSettled && site?.status === 'running';
  const steps = getEffects<string>(run, `step of ${sagaId}`).map(({ value }) => value.split(' '));
  const findService = (outcome: string) => steps.find((step) => step[1] === outcome)?.[0];
  const getCompany = (id: string | undefined) => id && run.getName(id).toLowerCase();
  const saga = getNodeState<CoordinatorState>(site)?.sagas[sagaId];
  const lastRecord = getEffects<CoordinatorDisk['log'][number]>(run, 'log').findLast(
    ({ value }) => value.saga === sagaId,
  );
  const timedOut = findService('timeout');
  return {
    /** The companies that play a part in the outcome, by their part. */
    companies: {
      bookedAfterCancelling: getCompany(
        bookedServices.find((id) =>
          steps.some(([service, outcome]) => service === id && outcome === 'compensated'),
        ),
      ),
      full: getCompany(findService('rejected')),
      timedOut: getCompany(timedOut),
      awaited: getCompany(saga?.status === 'compensating' ? saga.remaining[0] : undefined),
    },
    isTimeoutRemembered:
      getNodeDisk<ServiceDisk>(run.view.nodes.find(({ id }) => id === timedOut))[sagaId] === 'compensated',
    isSiteDown: site?.status === 'crashed',
    hasRecovered: run.outages.some(
      ({ node, to }) => node === site?.id && lastRecord && to !== null && to <= lastRecord.at,
    ),
    keepsLog: run.view.params.keepsLog,
    bookings,
    requests: request ? [request] : [],
    booked: bookedServices.length,
    bookedServices,
    lacks: services.filter((id) => !bookedServices.includes(id)),
    /** What Nora was told: booked, cancelled or failed. An answer after a restart doesn't reach her. */
    answer,
    /** The trip's last status in the site's log, whether or not Nora heard of it. */
    loggedStatus: lastRecord?.value.status,
    bookedAfterAnswer: getServices(({ to }) => to > answeredAt),
    lost: services.filter((id) => !kept.includes(id)),
    isRequested: request !== undefined,
    isStarted: (request?.id ?? null) !== null,
    isInterrupted: request?.observation?.as === 'crash',
    /** A rejection that reaches the site after its timeout isn't why the trip failed. */
    isRejected: findService('rejected') !== undefined,
    isSiteIdle,
    isForgotten: isSiteIdle && !saga,
    hasLostDisk: hasLostDisk(run),
  };
}

type Trip = ReturnType<typeof measureTrip>;

/** Formats "a flight and a hotel". */
const formatBookings = (services: readonly string[]): string => `a ${services.join(' and a ')}`;

const isHalfBooked = ({ bookedServices, lacks }: Trip): boolean =>
  bookedServices.length > 0 && lacks.length > 0;

const describeHalfTrip = ({ bookedServices, lacks }: Trip): string =>
  `Nora has ${formatBookings(bookedServices)}, but no ${lacks.join(' or ')}.`;

const describeBookings = ({ bookedServices }: Trip): string =>
  bookedServices.length === 0 ? 'Nothing is booked.' : `She has ${formatBookings(bookedServices)}.`;

function describeOutcome(trip: Trip): string {
  if (trip.answer === 'booked') return `Nora has ${formatBookings(trip.bookedServices)}.`;
  if (trip.answer !== null) return `Nora was told “${trip.answer}”. ${describeBookings(trip)}`;
  if (!trip.isStarted) return 'The site never started Nora’s trip. Nothing is booked.';
  return `${trip.isForgotten ? 'The site forgot Nora’s trip' : 'Nora got no answer'}. ${describeBookings(trip)}`;
}

/** Returns Nora's request, with her bookings at these services. */
const getInvolved = ({ requests, bookings }: Trip, services: readonly string[]): readonly Subject[] => [
  ...requests,
  ...bookings.flatMap(({ service, write }) => (services.includes(service) ? write : [])),
];

function explainOutcome(trip: Trip): string | null {
  const { companies, answer, loggedStatus } = trip;
  if (trip.hasLostDisk) return 'A disk was wiped. A saga needs its log and its bookings to survive a crash.';
  if (companies.bookedAfterCancelling)
    return `The ${companies.bookedAfterCancelling} kept no record of “cancel”, and “book” arrived after it.`;
  if (answer === 'failed') return 'This site doesn’t compensate, so nothing undoes a step.';
  if (answer === 'cancelled' && trip.booked === 0 && trip.bookedAfterAnswer.length > 0)
    return '“book” arrived after “cancel”. By luck, a repeated “cancel” came even later.';
  if (!trip.isStarted && trip.isSiteDown) return 'The site is down.';
  if (companies.awaited)
    return `The site needs the ${companies.awaited} to confirm “cancel” before it goes on.`;
  if (trip.isInterrupted) {
    if (trip.isSiteDown && loggedStatus === 'begun' && trip.booked > 0)
      return 'The site is down, and only the site can undo the steps of its saga.';
    if (!trip.keepsLog) return 'The site keeps no log, so the crash erased the trip from its memory.';
    return trip.hasRecovered && loggedStatus === 'compensated'
      ? 'After its restart, the site found the unfinished trip in its log, and undid it.'
      : 'The site crashed before it could answer.';
  }
  if (answer !== 'cancelled') return null;
  if (companies.full) return `The ${companies.full} was full, so the site undid the step before.`;
  if (!companies.timedOut) return null;
  return trip.isTimeoutRemembered
    ? `The ${companies.timedOut} remembers the cancellation, so a late “book” can’t do harm.`
    : `The ${companies.timedOut}’s answer didn’t come in time, so the site cancelled.`;
}

export const tripSpec = defineSpec({
  requests: { noun: ['trip', 'trips'], serverRoles: ['coordinator'], validRefusals: ['cancelled'] },
  measure: (run) => measureTrip(run, run.requests[0]),
  safety: {
    'the customer is told the truth': {
      findViolation(trip) {
        const { answer, bookedServices, lost, bookedAfterAnswer } = trip;
        if (answer === 'booked')
          return lost.length > 0
            ? {
                text: `Nora was told “booked”, but lost her ${lost.join(' and ')}.`,
                involved: getInvolved(trip, lost),
              }
            : null;
        if (answer === null || bookedAfterAnswer.length === 0) return null;
        const involved = getInvolved(trip, bookedAfterAnswer);
        if (answer === 'failed' && isHalfBooked(trip)) return { text: describeHalfTrip(trip), involved };
        const [verb, services] =
          bookedServices.length > 0 ? ['has', bookedServices] : ['had', bookedAfterAnswer];
        return { text: `Nora was told “${answer}”, but she ${verb} ${formatBookings(services)}.`, involved };
      },
      isExercised: ({ answer }) => answer !== null,
    },
    // A site that is down or still retrying may yet cancel the rest.
    'all or nothing': {
      label: 'the trip is booked in full or not at all',
      findViolation(trip) {
        if (!trip.isSiteIdle || !isHalfBooked(trip)) return null;
        const text = trip.isForgotten ? describeOutcome(trip) : describeHalfTrip(trip);
        return { text, involved: getInvolved(trip, trip.bookedServices) };
      },
      isExercised: ({ isStarted, isSiteIdle }) => isStarted && isSiteIdle,
    },
  },
  liveness: {
    'the customer gets an answer': {
      findViolation: (trip) =>
        trip.isRequested && trip.answer === null
          ? { text: describeOutcome(trip), involved: trip.requests }
          : null,
    },
    'a trip only fails if a service is full': {
      findViolation: ({ answer, isRejected, requests }) =>
        answer !== null && answer !== 'booked' && !isRejected
          ? { text: 'The site gave up after a timeout. Nothing is booked.', involved: requests }
          : null,
    },
  },
  describeProgress(trip) {
    if (!trip.isRequested) return 'Nora hasn’t booked a trip yet.';
    if (trip.answer !== null || trip.isInterrupted) return describeOutcome(trip);
    return `Nora waits. ${formatCount(trip.booked, 'booking')} so far.`;
  },
  describeSuccess: describeOutcome,
  explain: explainOutcome,
});
