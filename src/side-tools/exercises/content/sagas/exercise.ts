import {
  between,
  CRASHES,
  crash,
  cut,
  delay,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  oneWay,
  type RunFacts,
  schedule,
  withEvidence,
} from '../../model/author';

type Trip = { trip: string };
type Change = Trip & { status: 'booked' | 'cancelled' };
type Service = NonNullable<Exercise['nodes'][number]['service']>;

/** Each company has no room for one trip. */
const FULL = { flights: 'Lima', rooms: 'Oslo' };

function createCompany(output: keyof typeof FULL): Service {
  const getStatus = (changes: readonly Change[], trip: string) =>
    changes.findLast((c) => c.trip === trip)?.status;
  return {
    book: {
      shape: { trip: 'string' },
      description:
        "Replies `'booked'`, `'full'`, or `'cancelled'` if the trip was cancelled before. Safe to repeat.",
      handle({ trip }: Trip, company) {
        const status = getStatus(company.list<Change>(output), trip);
        if (status) return status;
        if (trip === FULL[output]) return 'full';
        company.append(output, { trip, status: 'booked' });
        return 'booked';
      },
    },
    cancel: {
      shape: { trip: 'string' },
      description: "Replies `'cancelled'`. Safe to repeat, and to send before `book` has arrived.",
      handle({ trip }: Trip, company) {
        if (getStatus(company.list<Change>(output), trip) !== 'cancelled')
          company.append(output, { trip, status: 'cancelled' });
        return 'cancelled';
      },
    },
  };
}

/** Returns what is booked for a trip, now or before a position in the run. */
function getBookings(run: RunFacts, trip: string, before = Number.POSITIVE_INFINITY) {
  const [flight, room] = ['flights', 'rooms'].map((output) => {
    const change = run
      .getOutputs<Change>(output)
      .findLast(({ value, order }) => value.trip === trip && order < before);
    return change?.value.status === 'booked' ? change : null;
  });
  return { flight, room };
}

function formatHalfTrip(trip: string, booked: keyof typeof FULL): string {
  const [kept, missing, company] =
    booked === 'flights' ? ['flight', 'room', 'hotel'] : ['room', 'flight', 'airline'];
  return Object.values(FULL).includes(trip) && trip !== FULL[booked]
    ? `The ${kept} for ${trip} was never cancelled, although the ${company} is full.`
    : `A ${kept} for ${trip} is booked, but no ${missing} is.`;
}

const format = ({ trip, status }: Change) => `${trip} ${status}`;

export default {
  title: 'Book a trip, or undo it',
  summary: 'Book a flight and a room at two companies, and never leave half a trip.',
  difficulty: 'hard',
  task: [
    "You write the travel site. For each `trip` call, book a flight and a room. Return `'booked'`, or `'cancelled'` if the trip can’t take place. Faultline runs the airline and the hotel, and either may be full.",
    'In the end, a trip must have both bookings or neither, also if the site crashes halfway. After a restart, your file runs again from the top, and the customer’s call is gone.',
  ],
  nodes: [
    { id: 'airline', label: 'Airline', icon: 'plane', service: createCompany('flights') },
    { id: 'hotel', label: 'Hotel', icon: 'hotel', service: createCompany('rooms') },
    { id: 'site', label: 'Travel site', icon: 'globe' },
  ],
  links: [
    ['site', 'airline'],
    ['site', 'hotel'],
  ],
  calls: [
    [100, 'site', 'trip', { trip: 'Rome' }],
    [600, 'site', 'trip', { trip: 'Oslo' }],
    [1100, 'site', 'trip', { trip: 'Lima' }],
  ],
  extraCalls: ['Cairo', 'Kyoto'].map((trip) => ['site', 'trip', { trip }]),
  handlers: [
    {
      usage: "node.on('trip', ({ trip }) => …)",
      description:
        "Called on `site`. Each trip has its own name. Return `'booked'` or `'cancelled'`. You may finish undoing a trip after that.",
    },
  ],
  outputs: {
    flights: { nodes: ['airline'], label: 'Bookings', format },
    rooms: { nodes: ['hotel'], label: 'Bookings', format },
  },
  faults: [...NETWORK_FAULTS, ...CRASHES],
  schedules: ['airline', 'hotel'].flatMap((company) => [
    schedule('a request that is 10 s late', delay(oneWay(['site'], [company]), 10_000, 50, 300)),
    schedule(
      'a crash during a partition',
      cut(between(['site'], [company]), 50, 3000),
      crash('site', 2000, 2100),
    ),
    schedule(
      'two crashes during a partition',
      cut(between(['site'], [company]), 50, 6000),
      crash('site', 400, 450),
      crash('site', 3000, 3050),
    ),
    schedule(
      'a late answer, while the other company is cut off',
      cut(oneWay([company], ['site']), 50, 70_000),
      cut(oneWay(['site'], [company === 'hotel' ? 'airline' : 'hotel']), 400, 80_000),
    ),
    schedule(
      'a crash that lasts 90 s',
      cut(between(['site'], [company]), 50, 1000),
      crash('site', 400, 90_000),
    ),
    ...longPartitions(oneWay([company], ['site'])),
    ...longPartitions(between(['site'], [company]), 690),
  ]),
  safety: {
    'Booked means both': {
      description: "After `'booked'`, the trip has a flight and a room, and keeps them.",
      findViolation: (run) =>
        findFirst(run.getCalls<Trip>(), (call) => {
          const {
            value: { trip },
            answer,
          } = call;
          if (!answer || answer.value === 'cancelled') return null;
          if (answer.value !== 'booked') return "'trip' must return 'booked' or 'cancelled'.";
          return findFirst(
            [getBookings(run, trip, answer.order), getBookings(run, trip)],
            ({ flight, room }) =>
              !(flight && room) &&
              withEvidence(`The site said “booked”, but ${trip} has no ${flight ? 'room' : 'flight'}.`, call),
          );
        }),
    },
  },
  liveness: {
    'All or nothing': {
      harm: 'lost',
      description:
        "Once the faults are over, each trip has both bookings or neither. A `'cancelled'` trip has neither.",
      findViolation: (run) =>
        findFirst(run.getCalls<Trip>(), ({ value: { trip }, answer }) => {
          const { flight, room } = getBookings(run, trip);
          if (flight && !room) return withEvidence(formatHalfTrip(trip, 'flights'), flight);
          if (room && !flight) return withEvidence(formatHalfTrip(trip, 'rooms'), room);
          const isCancelled = answer?.value === 'cancelled';
          return (
            flight &&
            room &&
            isCancelled &&
            withEvidence(`The site said “cancelled”, but ${trip} is still booked.`, flight, room)
          );
        }),
    },
    'Booked when possible': {
      harm: 'stuck',
      description: 'Without faults, a trip is booked unless a company is full.',
      requiredIn: 'fault-free',
      findViolation: (run) =>
        findFirst(
          run.getCalls<Trip>(),
          ({ value: { trip }, answer }) =>
            answer?.value === 'cancelled' &&
            !Object.values(FULL).includes(trip) &&
            `${trip} was cancelled, although there was room.`,
        ),
    },
  },
  hints: [
    'A booking that timed out may still have happened. Either retry it until you know, or cancel it too. A cancellation can be lost as well.',
    'Save the trip on the disk before the first request. At the top of the file, finish or undo every saved trip.',
    'Every request is safe to repeat, so after a restart you can run the whole trip again from its first step.',
  ],
  explanation: [
    'The site writes the trip to its saga log before it does anything else, and removes it when the trip is complete or undone. After a restart, it runs every logged trip again.',
    'Each step is retried until it has a definite answer, so a timeout never needs a guess. That works because the companies make every request idempotent, and remember cancellations.',
  ],
} satisfies Exercise;
