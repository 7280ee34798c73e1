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
const findsBegun = keyMoment(
  { after: { type: 'restarted', node: 'site' } },
  'The site is back, and its log says only “begun”.',
  run.hasFacts({ loggedStatus: 'begun' }),
);
const ignoresBooking = (to: string, name: string) =>
  keyMoment(
    { after: arrival('transaction', to) },
    `The ${name} has saved “cancelled”, so it ignores “book”.`,
    run.has({ type: 'persisted', node: to, contains: 'compensated' }),
  );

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
      round: {
        goal: 'When a step fails, the site now gives up, and cancels nothing.',
        prompt: 'The trip fails halfway. Watch what stays booked.',
        timeline: { ...timeline, untilUs: 2000 * ms },
        cures: [
          {
            ...say(
              'The hotel didn’t answer in time, so the site cancelled both steps. Nora has no trip, but no useless flight either.',
              not(hasSiteCrashed),
              wasTold('cancelled'),
              keeps(),
              run.has({ type: 'persisted', node: 'flight', contains: 'done' }),
              run.inOrder(arrival('compensation', 'hotel'), arrival('compensation', 'flight')),
            ),
            keyMoment: keyMoment(
              { before: arrival('compensation', 'flight') },
              'The flight is still booked, but “cancel” is on its way.',
              keeps('flight'),
            ),
          },
        ],
      },
    },
    {
      id: 'tombstones',
      label: 'Tombstones',
      off: { knobs: { remembers: false } },
      attack: ['off tombstones', 'late transaction 1 site>hotel 1400ms'],
      round: {
        goal: 'The hotel now forgets an early “cancel”. Leave Nora with only a room.',
        start: ['off tombstones', 'late transaction 1 site>hotel 200ms'],
        deadline: { type: 'timer fired', node: 'site', name: 'wait for site/1' },
        prompt: 'The site’s “book” to the hotel is a little late. Drag the head of its arrow to the right.',
        timeline: { ...timeline, untilUs: 2000 * ms },
        misses: [
          say(
            'The hotel answered within 1 s, so the site had nothing to cancel. Make “book” later.',
            wasTold('booked'),
          ),
          say(
            'The trip failed, but “book” still arrived before “cancel”, which undid it. Can “cancel” arrive first?',
            wasTold('cancelled'),
            run.inOrder(arrival('transaction', 'hotel'), arrival('compensation', 'hotel')),
          ),
        ],
        cures: [
          {
            ...say(
              'The hotel saved “cancelled”, although it had no booking yet. The late “book” found that tombstone, and booked nothing.',
              cancelsFirst('hotel'),
              run.has({ type: 'persisted', node: 'hotel', contains: 'done' }, 0),
            ),
            keyMoment: ignoresBooking('hotel', 'hotel'),
          },
        ],
      },
    },
    {
      id: 'log',
      label: 'The site keeps a log',
      off: { knobs: { log: false } },
      // A crash between the two steps is the quiz's case, so the learner drags the last answer, and not the crash.
      attack: ['off log', 'crash site from 700ms to 900ms', 'late done 1 hotel>site 300ms'],
      round: {
        goal: 'The site has no log. Book a trip that Nora never hears about.',
        start: ['off log', 'crash site from 700ms to 900ms', 'late done 1 hotel>site 30ms'],
        prompt:
          'The hotel’s “booked” arrives before the site crashes. Drag the head of its arrow to the right.',
        harm: [hasNoAnswer, keeps('flight', 'hotel')],
        timeline: {
          ...timeline,
          arrows: [
            { on: { type: 'sent', kind: 'done', from: 'hotel' }, isDeciding: true },
            ...timeline.arrows,
          ],
        },
        misses: [
          say(
            'The site answered Nora before it crashed, so the crash interrupted nothing. Make “booked” later.',
            wasTold('booked'),
          ),
        ],
        breaks: [
          {
            ...say(
              'The site crashed before the last “booked” came. Both bookings stand, and Nora doesn’t know that she has them.',
              hasSiteCrashed,
            ),
            keyMoment: keyMoment(
              { after: siteCrash },
              'Both steps are done, but the site hasn’t told Nora.',
              keeps('flight', 'hotel'),
              hasNoAnswer,
            ),
          },
        ],
        cures: [
          {
            ...say(
              'The site found only “begun” in its log, and cancelled both steps. Nora loses the trip, but has no hidden bookings.',
              ...undoesWholeTrip,
            ),
            keyMoment: findsBegun,
          },
        ],
      },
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
      keyMoment: findsBegun,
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
      keyMoment: ignoresBooking(to, name),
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
});
