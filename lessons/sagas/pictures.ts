import { crash, delay, inFlight, message, ms, now, restart, run, second } from '#/course/author';
import { control, type PictureRun, picture, still, type Token, type Wording } from '#/course/author/pictures';

const MESSAGES = { transaction: 'book', done: 'booked', rejected: 'full', compensation: 'cancel' } as const;
const booked = { type: 'persisted', node: 'flight' } as const;
const cancelled = { ...booked, nth: 2 };
const cancelArrives = { type: 'delivered', kind: 'compensation' } as const;

const keeps = (...bookedServices: string[]) => run.hasFacts({ bookedServices });

export const undo = picture.timeline({
  controls: { compensates: control.toggle('Compensate', true) },
  variant: ({ compensates }) => ({ knobs: { late: 0, compensates } }),
  lanes: ['flight', 'site', 'hotel'],
  messages: MESSAGES,
  bands: (facts) => [
    {
      text: 'flight booked',
      tone: facts.status === 'ok' ? 'stored' : 'harm',
      isSolid: true,
      from: booked,
      until: cancelled,
    },
    { text: 'cancelled', tone: 'plain', isSolid: true, from: cancelled },
  ],
  verdict: (facts) =>
    facts.number('booked') === 0
      ? ['Nora has neither.', 'The hotel is full, so the site cancels the flight.']
      : ['Nora has a flight, but no hotel.', 'The flight was committed, and nothing undoes it.'],
  caption:
    'With the compensation, the flight is really booked, and then really cancelled. Without it, Nora keeps half a trip.',
  checks: [
    { at: { compensates: true }, expect: [run.has(booked, 2), keeps()] },
    { at: { compensates: false }, expect: [keeps('flight')] },
  ],
});

const roomBooked = { type: 'persisted', node: 'hotel' } as const;

export const overtaken = picture.timeline({
  variant: {
    knobs: { late: 0, 'hotel-full': false },
    script: [
      inFlight(delay(message('site', 'hotel', 'transaction'), 250 * ms), ms),
      { at: 140 * ms, command: crash('site') },
      { at: 200 * ms, command: restart('site') },
    ],
  },
  lanes: ['site', 'hotel'],
  messages: { transaction: 'book', compensation: 'cancel' },
  bands: [{ text: 'room booked', tone: 'harm', isSolid: true, from: roomBooked }],
  notes: [
    {
      at: cancelArrives,
      title: 'There is nothing to cancel.',
      text: 'The hotel just confirms.',
      edge: 'below',
    },
    {
      at: roomBooked,
      title: 'The request arrives.',
      text: 'It looks like any other.',
      tone: 'harm',
      edge: 'below',
    },
  ],
  verdict: () => ['The trip is cancelled, and the room is booked.', 'The undo came before the step.'],
  caption: 'The cancellation leaves after the site’s restart, and still arrives first.',
  checks: [{ expect: [run.inOrder(cancelArrives, roomBooked), keeps('hotel')] }],
});

/** Returns the airline's record of the only trip. */
const getRecord = ({ nodes }: ReturnType<PictureRun['viewAt']>) =>
  Object.values(nodes.find(({ id }) => id === 'flight')?.durable ?? {})[0] ?? null;

export const eitherOrder = picture.interleaving({
  controls: { remembers: control.toggle('Remember cancellations', true) },
  actors: [
    { label: 'Request', icon: 'plane' },
    { label: 'Compensation', icon: 'mail' },
  ],
  steps: { book: { actor: 0, label: 'Book trip 17' }, cancel: { actor: 1, label: 'Cancel trip 17' } },
  start: 'cancel book',
  stepUs: second,
  // The site times out after 200 ms, so the two messages would arrive at 60 ms and 260 ms.
  variant: (at, { remembers }) => ({
    knobs: { late: 0, timeout: 0.2, remembers },
    params: { retryIntervalUs: 5 * second },
    script: [
      inFlight(delay(message('site', 'flight', 'transaction'), at.book - 60 * ms), ms),
      inFlight(delay(message('site', 'flight', 'compensation'), at.cancel - 260 * ms), ms),
    ],
  }),
  properties: ['all or nothing'],
  describe({ tag, before, after, run: facts }) {
    if (tag === 'book')
      return getRecord(after) === 'done'
        ? { text: 'books the flight', tone: facts.status === 'violated' ? 'harm' : 'plain' }
        : { text: 'finds the record, books nothing', tone: 'ok' };
    if (getRecord(before) === 'done') return { text: 'cancels the flight', tone: 'ok' };
    return {
      text: getRecord(after) === null ? 'finds nothing, does nothing' : 'finds nothing, leaves a record',
    };
  },
  state: {
    label: 'Airline’s record',
    read({ after }) {
      const record = getRecord(after);
      if (record === null) return [{ text: 'none', look: 'hole' }];
      return [{ text: record === 'done' ? 'booked' : 'cancelled', tone: 'stored' }];
    },
  },
  harm: 'The flight stays booked',
  verdict: (facts, { order }) =>
    facts.number('booked') > 0
      ? ['The flight stays booked.', 'The cancellation left no trace.']
      : [
          'Nothing is booked.',
          order === 'book cancel'
            ? 'The undo follows its step.'
            : 'The record of the cancellation stops the late request.',
        ],
  caption: 'Swap the two messages, with and without the record.',
  checks: [
    { at: { remembers: true }, expect: [keeps()] },
    { at: { remembers: false, order: 'book cancel' }, expect: [keeps()] },
    { at: { remembers: false, order: 'cancel book' }, expect: [keeps('flight')] },
  ],
});

const RESTART_US = second;

/** The trip starts at 10 ms. The airline's reply arrives at 110 ms, and the hotel's at 210 ms. */
const CRASHES = [
  { at: 0, command: crash('site', { afterEffect: 0 }) },
  { at: 0, command: crash('site', { afterEffect: 1 }) },
  { at: 0, command: crash('site', { afterEffect: 0, on: 'done' }) },
  { at: 150 * ms, command: crash('site', { afterEffect: 0, on: 'done' }) },
  { at: 250 * ms, command: crash('site') },
];

const LOG_TEXT: Readonly<Record<string, string>> = {
  begun: 'begun',
  completed: 'booked',
  compensated: 'cancelled',
};

const readLog = (facts: PictureRun, atUs: number) =>
  facts.effects<{ status: string }>('log').findLast(({ at }) => at <= atUs)?.value.status;

function getLists(facts: PictureRun, atUs: number) {
  const { nodes } = facts.viewAt(atUs);
  const getToken = (service: string, icon: 'plane' | 'hotel'): Token =>
    Object.values(nodes.find(({ id }) => id === service)?.durable ?? {}).includes('done')
      ? { text: service, icon, tone: 'ok' }
      : { text: `no ${service}`, look: 'hole' };
  const entry = LOG_TEXT[readLog(facts, atUs) ?? ''];
  const log: Token = entry ? { text: entry, tone: 'stored' } : { text: 'none', look: 'hole' };
  return [
    { label: 'last log entry', tokens: [log] },
    { label: 'Nora has', tokens: [getToken('flight', 'plane'), getToken('hotel', 'hotel')] },
  ];
}

export const log = picture.crashPoint({
  code: [
    "await log.write(trip, 'begun');",
    'await airline.book(trip);',
    'await hotel.book(trip);',
    "await log.write(trip, 'booked');",
  ],
  start: 2,
  after: 'The site crashes, and comes back',
  variant: ({ gap }) => ({
    knobs: { late: 0, remembers: true, 'hotel-full': false },
    script: [...CRASHES.slice(gap, gap + 1), { at: RESTART_US, command: restart('site') }],
  }),
  properties: ['all or nothing'],
  cards: (facts) => [
    { icon: 'crashed', title: 'While down', lists: getLists(facts, RESTART_US - 1) },
    { icon: 'globe', title: 'Restarted', lists: getLists(facts, 2 * RESTART_US) },
  ],
  verdict(facts): Wording {
    if (facts.number('booked') === 2)
      return ['Nora has the whole trip.', 'The log says “booked”, so the site leaves it alone.'];
    return [
      'Nora has neither.',
      readLog(facts, RESTART_US - 1) === 'begun'
        ? 'The log only says “begun”, so the site cancels both steps.'
        : 'The trip never began.',
    ];
  },
  caption:
    'Drag the crash. In the end, Nora never has half a trip. She keeps the whole trip only after the last line.',
  checks: [
    { at: { gap: [0, 1, 2, 3] }, expect: [keeps()] },
    { at: { gap: 4 }, expect: [keeps('flight', 'hotel')] },
  ],
});

const getTakenMs = (facts: PictureRun) =>
  (Number(facts.find(cancelled)?.at) - Number(facts.find(booked)?.at)) / ms;

export const visible = picture.timeline({
  controls: {
    slowness: control.slider('Hotel is slower by', [0, 200, 400, 600, 800], { start: 600, unit: 'ms' }),
  },
  variant: ({ slowness }) => ({
    knobs: { late: 0 },
    script: slowness > 0 ? [inFlight(delay(message('hotel', 'site', 'rejected'), slowness * ms), ms)] : [],
  }),
  lanes: ['flight', 'site', 'hotel'],
  isToScale: true,
  until: 1200 * ms,
  messages: { transaction: 'book', rejected: 'full', compensation: 'cancel' },
  bands: [{ text: 'sold out', isSolid: true, from: booked, until: cancelled }],
  notes: [
    {
      at: booked,
      title: 'Nora gets the last seat.',
      text: 'Other customers see that at once.',
      edge: 'above',
    },
  ],
  verdict: (facts) => [
    'The seat is free again.',
    `But for ${getTakenMs(facts)} ms, the flight was sold out for a trip that never happened.`,
    'neutral',
  ],
  caption: 'The saga ends with nothing booked, but the seat is taken until the compensation arrives.',
  checks: [{ expect: [run.has(booked, 2), keeps()] }],
});

export const flightWithoutHotel = still({
  checks: [
    { quote: 'One way to do it: the hotel is down.', expect: [now.node('hotel', { status: 'crashed' })] },
    { quote: 'Nora hears “failed”,', expect: [run.hasFacts({ answer: 'failed' })] },
    { quote: 'and still has a flight.', expect: [run.hasFacts({ bookedServices: ['flight'] })] },
  ],
});
