import { allOf, anyOf, defineSandbox, keyMoment, ms, not, now, run, say, sayTiming } from '#/course/author';
import {
  givesUp,
  hasSiteCrashed,
  isDisturbed,
  isUndone,
  keeps,
  onlyFlight,
  onlyHotel,
  siteCrash,
  wasTold,
} from './conditions';
import { shortTrip } from './scenario';
import timeline from './timeline';

const isBroken = run.hasStatus('violated');
const isSplit = anyOf(keeps('flight'), keeps('hotel'));
/** The site may still be down, but its restart would undo nothing. */
const isAbandoned = [
  hasSiteCrashed,
  anyOf(now.params({ keepsLog: false }), now.params({ compensates: false })),
];
const COMPANIES = Object.entries({ flight: 'airline', hotel: 'hotel' });
const arrival = (kind: string, to: string) => ({ type: 'delivered', kind, to }) as const;
const cancelsFirst = (to: string) => run.inOrder(arrival('compensation', to), arrival('transaction', to));
const hasTombstones = now.params({ remembersCompensations: true });
const hasNoAnswer = run.hasFacts({ answer: null });
const isUntested = [wasTold('booked'), not(isDisturbed)];
const undoesWholeTrip = [
  hasSiteCrashed,
  isUndone,
  keeps(),
  run.has({ type: 'persisted', contains: 'done' }, 2),
];

export default defineSandbox({
  replays: 'flight-without-hotel',
  attack: ['crash hotel from 0ms to 1000ms'],
  rules: 'Try to leave Nora with half a trip.',
  healthy: 'The airline books, then the hotel books, and Nora has her trip.',
  scenario: shortTrip,
  variant: { knobs: { late: 0, 'hotel-full': false, remembers: true } },
  slider: 'late',
  timeline: { ...timeline, untilUs: 2400 * ms },
  switches: [
    {
      id: 'cancel',
      label: 'Compensations',
      off: { knobs: { compensates: false } },
      attack: ['off cancel', 'crash hotel from 0ms to 1000ms'],
    },
    {
      id: 'tombstones',
      label: 'Tombstones',
      off: { knobs: { remembers: false } },
      attack: ['off tombstones', 'slider 1'],
    },
    {
      id: 'log',
      label: 'Site’s log',
      off: { knobs: { log: false } },
      attack: ['off log', 'crash site from 190ms to 600ms'],
    },
  ],
  guarantee: {
    text: 'Nora ends with the whole trip, or nothing',
    keptIf: not(anyOf(isSplit, allOf(isBroken, keeps('flight', 'hotel')))),
    failures: [
      { ...say('Nora was left with a flight, but no hotel', keeps('flight')), reaction: onlyFlight.reaction },
      { ...say('Nora was left with a hotel, but no flight', keeps('hotel')), reaction: onlyHotel.reaction },
      say('The trip failed, but both stayed booked'),
    ],
  },
  price: {
    text: 'Nora hears that her trip is booked',
    covers: ['the customer is told the truth'],
    keptIf: wasTold('booked'),
    failures: [
      say('Nora had a booking, but no answer', hasNoAnswer, not(keeps())),
      say('Nora got no trip, and no answer', hasNoAnswer),
      say('Nora heard that her trip had failed'),
    ],
  },
  reasons: [
    say(
      'By luck, a repeated “cancel” undid a late “book”. No tombstone had stopped that booking for a failed trip.',
      isBroken,
      keeps(),
      not(hasTombstones),
    ),
    ...COMPANIES.map(([to, name]) => ({
      ...say(
        `“Cancel” came first, and left no tombstone. So the ${name} treated the late “book” as a new trip.`,
        isBroken,
        cancelsFirst(to),
        not(hasTombstones),
      ),
      keyMoment: keyMoment(
        { after: arrival('compensation', to) },
        `“Cancel” is ahead of “book”, and the ${name} doesn’t save it.`,
        not(run.inOrder(arrival('transaction', to), arrival('compensation', to))),
        not(hasTombstones),
      ),
    })),
    {
      ...say(
        'The site crashed before it answered Nora. It restarted, found only “begun” in its log, and cancelled both steps.',
        hasSiteCrashed,
        isUndone,
      ),
      keyMoment: keyMoment(
        { after: { type: 'restarted', node: 'site' } },
        'The site is back, and its log says only “begun”.',
        run.hasFacts({ loggedStatus: 'begun' }),
      ),
    },
    say('Your fault hit no step of the trip. Try stopping a “book” or its answer.', ...isUntested),
    say('Despite your delay, each answer came within 1 s, so there was nothing to undo.', wasTold('booked')),
    say(
      'By luck, no request reached the airline, so the trip failed with nothing booked. This site can’t undo a booking.',
      wasTold('failed'),
      keeps(),
    ),
    {
      ...say(
        'An answer didn’t come in time. Without compensations, the site gives up and undoes nothing.',
        wasTold('failed'),
      ),
      keyMoment: givesUp,
    },
    say(
      'The site was down when Nora asked. A saga covers only a trip that has begun.',
      run.hasFacts({ isStarted: false }),
    ),
    say(
      'By luck, the site’s crash didn’t split the trip. But the site forgot Nora’s request, and never answered it.',
      ...isAbandoned,
      not(isSplit),
    ),
    {
      ...say(
        'The crash erased the trip from the site’s memory. Without a log, nothing finishes or undoes it.',
        hasSiteCrashed,
        now.params({ keepsLog: false }),
      ),
      keyMoment: keyMoment(
        { after: siteCrash },
        'The site crashes in the middle of the trip, with no log.',
        hasSiteCrashed,
      ),
    },
    {
      ...say(
        'The site crashed in the middle of the trip, before it answered Nora. Without compensations, a restart undoes nothing.',
        ...isAbandoned,
      ),
      keyMoment: keyMoment(
        { after: siteCrash },
        'The site crashes after it has asked for the flight.',
        hasSiteCrashed,
      ),
    },
    {
      ...sayTiming(
        'A saga needs its site to come back. To restart the site, drag its bar’s end left.',
        hasSiteCrashed,
        run.hasFacts({ isSiteDown: true }),
      ),
      unreached: 'The sample lacks it: crash site from 190ms.',
    },
    ...COMPANIES.map(([, name]) =>
      sayTiming(
        `A saga assumes that faults end. Until the ${name} confirms “cancel”, the site can’t finish undoing, or answer Nora.`,
        run.hasFacts({ companies: { awaited: name } }),
      ),
    ),
    ...COMPANIES.map(([to, name]) => ({
      ...say(
        `“Cancel” came first, and left a tombstone. So the ${name} ignored the late “book”.`,
        hasTombstones,
        cancelsFirst(to),
      ),
      keyMoment: keyMoment(
        { after: arrival('transaction', to) },
        `The ${name} has saved “cancelled”, so it ignores “book”.`,
        run.has({ type: 'persisted', node: to, contains: 'compensated' }),
      ),
    })),
    {
      ...say(
        'An answer didn’t come in time, so the site cancelled every step that may have run.',
        wasTold('cancelled'),
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'compensation' } },
        'After 1 s without an answer, the site starts to undo.',
        run.has({ type: 'timer fired' }),
      ),
    },
  ],
  // Adds that a saga undoes whatever its log doesn't show as finished.
  harderGoal: {
    id: 'sandbox-2',
    text: 'Crash the site so that it cancels a fully booked trip.',
    when: undoesWholeTrip,
    hint: 'What does the site’s log say while the last answer is on its way?',
    solution: ['crash site from 370ms to 800ms'],
  },
});
