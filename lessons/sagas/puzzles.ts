import {
  crash,
  definePuzzles,
  goal,
  keyMoment,
  lose,
  message,
  ms,
  not,
  now,
  restart,
  run,
  say,
  sayMissed,
  sayTiming,
  used,
} from '#/course/author';
import brief from './brief';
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
import scenario, { createLinks, shortTrip } from './scenario';
import timeline from './timeline';

const withoutUndo = { knobs: { late: 0, 'hotel-full': false, compensates: false } };
const nothing = { when: [keeps()], text: 'Nothing is booked', status: 'ok' } as const;
const bothUnknown = {
  when: [keeps('flight', 'hotel'), wasTold('failed')],
  text: '“Failed”, but both are booked',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'annoyed', says: 'Why the bill?' },
} as const;
const undoesNothing = say(
  'The site told Nora “failed”, but never sent “cancel”. An error undoes no booking.',
  now.params({ compensates: false }),
);
const hotelRequest = { type: 'sent', kind: 'transaction', to: 'hotel' } as const;
const lostHotelRequest = { ...hotelRequest, type: 'dropped' } as const;
const hotelReply = { type: 'sent', kind: 'done', from: 'hotel' } as const;
const losesHotelReply = keyMoment(
  { after: { ...hotelReply, type: 'dropped' } },
  'The room is booked, but the hotel’s answer is lost.',
  keeps('flight', 'hotel'),
);

export default definePuzzles(
  {
    kind: 'live',
    id: 'flight-without-hotel',
    title: 'Leave Nora with only a flight',
    situation:
      'A travel site books Nora a flight, and then a hotel. If an answer takes more than 1 s, it tells her “failed”.',
    rules: 'Leave Nora with a flight, but no hotel.',
    concept: 'Each step commits alone',
    hints: ['The airline books as soon as it is asked. What can go wrong after that?'],
    scenario: shortTrip,
    variant: withoutUndo,
    healthy: 'The airline books, then the hotel books, and Nora has her trip.',
    slider: 'late',
    timeline,
    goal: [keeps('flight')],
    solution: ['crash hotel'],
    outcomes: [
      onlyFlight,
      nothing,
      bothUnknown,
      {
        when: [keeps('flight', 'hotel'), hasSiteCrashed],
        text: 'Booked, but Nora doesn’t know',
        status: 'degraded',
      },
      { when: [keeps('flight', 'hotel')], text: 'Nora has her whole trip', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'The flight was already booked when the second step failed, and nothing undoes it.',
          run.has({ type: 'sent', to: 'hotel' }),
        ),
        keyMoment: keyMoment(
          { after: lostHotelRequest },
          'The flight is booked, but “book” doesn’t reach the hotel.',
          keeps('flight'),
        ),
      },
      {
        ...say(
          'The site crashed before it asked the hotel. But the airline did book, and nothing undoes that.',
          hasSiteCrashed,
        ),
        keyMoment: keyMoment(
          { after: siteCrash },
          'The site crashes. It has asked the airline, but not the hotel.',
          run.has({ type: 'sent', to: 'flight' }),
          run.has(hotelRequest, 0),
        ),
      },
      {
        ...say(
          'The site got no answer from the airline in time, and never asked the hotel. But the airline did book.',
        ),
        keyMoment: keyMoment(
          { before: { type: 'timer fired' } },
          'The site’s 1 s is running out, with no answer from the airline.',
          run.has({ type: 'delivered', to: 'site' }, 0),
        ),
      },
    ],
    misses: [
      say(
        'No request reached the airline, so the trip ended before it began. Break a later step instead.',
        keeps(),
      ),
      say(
        'The site gave up, but the hotel did book. That is a bug too. Can you stop the request itself?',
        ...bothUnknown.when,
      ),
      sayTiming(
        'The site crashed {gap} after its “book” had left for the hotel.',
        run.inOrder(hotelRequest, siteCrash),
      ),
      sayTiming(
        'The trip began only after the site’s restart, so your crash hit no step.',
        run.inOrder(siteCrash, hotelRequest),
      ),
      sayMissed({ on: hotelRequest, name: 'the request for the room' }, '{miss}', not(used('delay'))),
      say('Despite your delay, each answer came within 1 s. What if a request never arrives?', isDisturbed),
      say('Your fault hit no request and no answer.'),
    ],
    harderGoal: {
      id: 'failed-but-booked',
      text: 'Get both booked, but make the site say “failed”.',
      when: bothUnknown.when,
      system: {
        scenario: { ...shortTrip, links: createLinks(170 * ms), playbackUsPerSecond: 200 * ms },
        timeline: {
          ...timeline,
          arrows: [{ on: hotelReply, label: 'answer', isDeciding: true }, ...timeline.arrows],
        },
      },
      start: ['cut site hotel from 150ms'],
      prompt: 'With this cut, the site says “failed”, but the hotel never books. Drag the cut.',
      hint: 'Two messages cross this link. Which does the hotel need, and which does the site need?',
      solution: ['cut site hotel from 600ms'],
      explanations: [
        {
          ...say(
            'To the site, a lost answer looks just like a lost request. A step that “failed” may have run.',
          ),
          keyMoment: losesHotelReply,
        },
      ],
      misses: [
        sayTiming(
          'Your cut stopped the request itself, so the hotel had nothing to book.',
          run.has(lostHotelRequest),
        ),
        sayMissed({ on: hotelReply, name: 'the hotel’s answer' }, '{miss}'),
      ],
    },
  },
  {
    kind: 'defend',
    id: 'cancel-the-trip',
    title: 'Clean up after a failed trip',
    situation:
      'A travel site books Nora a flight, and then a hotel. If a step is refused or times out, the site can send “cancel”.',
    rules: 'The trip fails in both tests. Make sure that nothing stays booked.',
    concept: 'Compensation',
    hints: ['What does the site know about a step that timed out? And about a “cancel” that got no answer?'],
    scenario: shortTrip,
    variant: withoutUndo,
    timeline: { ...timeline, untilUs: 1900 * ms },
    choices: [
      {
        label: 'Steps to cancel',
        options: [
          { id: 'confirmed', label: 'confirmed', variant: { params: { compensatesInDoubt: false } } },
          { id: 'sent', label: 'also unanswered', variant: {} },
        ],
      },
      {
        label: 'Send “cancel”',
        options: [
          { id: 'never', label: 'never', variant: {} },
          {
            id: 'once',
            label: 'once',
            variant: { knobs: { compensates: true }, params: { compensationTries: 1 } },
          },
          { id: 'repeat', label: 'until answered', variant: { knobs: { compensates: true } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Hotel is silent',
        variant: { script: [lose(message('hotel', 'site', 'done'), 60 * ms)] },
        failures: [
          undoesNothing,
          say(
            'The hotel had booked, and only its reply was lost. The site cancelled just the flight.',
            keeps('hotel'),
          ),
        ],
        success: 'The hotel might have booked, so the site cancelled both steps.',
        keyMoments: [
          keyMoment(
            { before: { type: 'delivered', kind: 'compensation', to: 'hotel' } },
            'The silent hotel did book, and “cancel” is on its way.',
            keeps('flight', 'hotel'),
          ),
          givesUp,
          losesHotelReply,
        ],
      },
      {
        title: 'Hotel is full',
        variant: {
          knobs: { 'hotel-full': true },
          script: [lose(message('site', 'flight', 'compensation'), 60 * ms)],
        },
        failures: [
          undoesNothing,
          say('The only “cancel” got lost. An undo is a message like any other.', keeps('flight')),
        ],
        success: 'The first “cancel” got lost, and the second freed the seat.',
        keyMoments: [
          keyMoment(
            { before: { type: 'delivered', kind: 'compensation', message: 2 } },
            'The airline hasn’t confirmed, so here comes “cancel” again.',
            keeps('flight'),
          ),
          keyMoment(
            { after: { type: 'dropped', kind: 'compensation' } },
            '“Cancel” is lost, and the flight is still booked.',
            keeps('flight'),
          ),
          givesUp,
        ],
      },
    ],
    outcomes: [onlyFlight, nothing, bothUnknown, onlyHotel],
    explanation:
      'A step that timed out may have run, so cancel it too. A “cancel” can get lost, so repeat it until it is confirmed.',
  },
  {
    kind: 'break',
    id: 'hotel-without-flight',
    title: 'Leave Nora with only a hotel',
    situation:
      'A travel site books Nora a flight, then a hotel, and never times out. After a crash, it cancels both, unless the trip was complete. A service cancels whatever booking it finds.',
    rules:
      'Let the site undo the trip, but leave the hotel booked. You deliver the messages, and may crash the site once.',
    concept: 'Overtaken compensation',
    hints: [
      'What does the hotel do with a “cancel” if it has no booking yet?',
      'A message that is on its way survives the crash of its sender.',
    ],
    scenario,
    variant: { knobs: { 'hotel-full': false } },
    network: {
      holds: ['transaction', 'done', 'compensation'],
      untilUs: 10 * ms,
      opening: ['wait'],
      actions: [{ id: 'crash', label: 'Crash the site', commands: [crash('site'), restart('site')] }],
    },
    goals: [
      goal(
        'Only the hotel is booked',
        'Nora isn’t left with only a hotel',
        run.hasFacts({ loggedStatus: 'compensated', bookedServices: ['hotel'] }),
      ),
    ],
    outcomes: [
      {
        when: [isUndone, run.hasFacts({ bookedServices: ['hotel'] })],
        decidedBy: [{ type: 'delivered', kind: 'compensation', to: 'hotel' }],
        text: '“Cancel” overtook “book”: hotel still booked',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'upset', says: 'A hotel, but no flight!' },
      },
      {
        when: [isUndone, run.hasFacts({ bookedServices: ['flight'] })],
        text: 'The flight stayed booked, not the hotel',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'annoyed', says: 'Only a flight?' },
      },
      {
        when: [isUndone, run.counts('booked', 0)],
        text: 'Undone: nothing is booked',
        status: 'ok',
      },
      {
        when: [run.hasFacts({ answer: 'booked' }), run.counts('booked', 2)],
        text: 'Flight and hotel are booked',
        status: 'ok',
        reaction: { person: 'Nora', mood: 'pleased', says: 'The site finished my whole trip.' },
      },
      {
        when: [not(isUndone)],
        text: 'The site still waits for an answer',
        status: 'degraded',
        reaction: { person: 'Nora', mood: 'waiting', says: 'Is anything booked?' },
      },
    ],
    explanations: [
      say(
        '“Cancel” reached the hotel first, and found nothing to undo. Then “book” arrived. The site’s log says “undone”, so it won’t cancel again.',
      ),
    ],
    deadEnds: [
      say(
        'The hotel has booked before any “cancel” arrived, so a “cancel” would undo the booking.',
        run.has({ type: 'persisted', node: 'hotel' }),
      ),
      say('The site crashed before it asked for a hotel, and now it never will ask.'),
    ],
    fix: { variant: { knobs: { remembers: true } } },
  },
  brief,
);
