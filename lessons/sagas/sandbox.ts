import { anyOf, defineSandbox, ms, not, now, run, say } from '#/course/author';
import { hasSiteCrashed, isUndone, keeps, onlyFlight } from './conditions';
import { shortTrip } from './scenario';
import timeline from './timeline';

const isBroken = run.hasStatus('violated');
/** The site may still be down, but its restart would undo nothing. */
const isAbandoned = [
  hasSiteCrashed,
  anyOf(now.params({ keepsLog: false }), now.params({ compensates: false })),
];
const wasTold = (answer: string) => run.hasFacts({ answer });
const isOvertaken = [wasTold('cancelled'), run.counts('booked', { atLeast: 1 })];
const undoesWholeTrip = [
  hasSiteCrashed,
  isUndone,
  keeps(),
  run.has({ type: 'persisted', contains: 'done' }, 2),
];

export default defineSandbox({
  replays: 'flight-without-hotel',
  attack: ['crash hotel from 0ms to 1000ms'],
  rules: 'Try to leave Nora with half a trip now.',
  healthy: 'The airline books, then the hotel books, and Nora has her trip.',
  scenario: shortTrip,
  variant: { knobs: { late: 0, 'hotel-full': false, remembers: true } },
  slider: 'late',
  timeline: { ...timeline, untilUs: 2400 * ms },
  switches: [
    { id: 'cancel', label: 'Compensations', off: { knobs: { compensates: false } } },
    { id: 'tombstones', label: 'Tombstones', off: { knobs: { remembers: false } } },
    { id: 'log', label: 'Site’s log', off: { knobs: { log: false } } },
  ],
  outcomes: [
    { ...onlyFlight, when: [...onlyFlight.when, isBroken] },
    { ...onlyFlight, when: [...onlyFlight.when, ...isAbandoned] },
    {
      when: [isBroken],
      text: 'A failed trip had a booking left',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'annoyed', says: 'Why the bill?' },
    },
    { when: [wasTold('booked')], text: 'The whole trip', status: 'ok' },
    {
      when: [keeps(), anyOf(wasTold('cancelled'), wasTold('failed'))],
      text: 'Nothing stays booked',
      status: 'ok',
    },
    { when: [keeps()], text: 'No booking, and no answer', status: 'degraded' },
    { when: [keeps('flight', 'hotel')], text: 'Both booked, but no answer', status: 'degraded' },
    { when: [not(keeps())], text: 'Half a trip, for now', status: 'degraded' },
  ],
  reasons: [
    say(
      '“Cancel” came first, and left no tombstone. So the late “book” looked like a new trip.',
      ...isOvertaken,
    ),
    say(
      'The restarted site found only “begun” in its log, so it cancelled both bookings.',
      ...undoesWholeTrip,
    ),
    say('Both answers came within 1 s, so there was nothing to undo.', wasTold('booked')),
    say('No request reached the airline, so there was nothing to undo.', wasTold('failed'), keeps()),
    say(
      'The restarted site found the unfinished trip, but it sends no “cancel”.',
      hasSiteCrashed,
      now.params({ compensates: false }),
      run.hasFacts({ loggedStatus: 'left halfway' }),
    ),
    ...Object.entries({ flight: 'airline', hotel: 'hotel' }).flatMap(([to, name]) => [
      say(
        `The site repeats “cancel” until the ${name} confirms. Repair the fault, and the cleanup goes on.`,
        not(isBroken),
        run.hasFacts({ companies: { awaited: name } }),
      ),
      say(
        `“Cancel” came first, and left a tombstone. So the ${name} ignored the late “book”.`,
        now.params({ remembersCompensations: true }),
        keeps(),
        run.inOrder(
          { type: 'delivered', kind: 'compensation', to },
          { type: 'delivered', kind: 'transaction', to },
        ),
      ),
    ]),
    say(
      'An answer didn’t come in time, so the site cancelled every step that may have run.',
      wasTold('cancelled'),
      not(isBroken),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Let Nora hear “cancelled”, and still keep a booking.',
      when: isOvertaken,
      hint: 'Switch the tombstones off. Then make “book” slower than the timeout and the “cancel” after it.',
      solution: ['off tombstones', 'slider 2'],
    },
    {
      id: 'sandbox-2',
      text: 'Use a crash to make the site cancel a trip that is fully booked.',
      when: undoesWholeTrip,
      hint: 'Crash the site while the hotel’s answer is on its way, and restart it. What does its log say?',
      solution: ['crash site from 370ms to 800ms'],
    },
  ],
});
