import { crash, definePuzzles, goal, ms, not, restart, run, say } from '#/course/author';
import brief from './brief';
import scenario from './scenario';

const isUndone = run.hasFacts({ loggedStatus: 'compensated' });

export default definePuzzles(
  {
    kind: 'break',
    id: 'hotel-without-flight',
    title: 'Leave Nora with only a hotel',
    rules:
      'A travel site books Nora a flight, then a hotel, and never times out. After a crash, it cancels both, unless the trip was complete. The services keep no record of a cancel. Leave only the hotel booked. You deliver the messages, and may crash the site once.',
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
        reaction: { person: 'Nora', mood: 'annoyed', says: 'Where will I sleep?' },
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
        '“Cancel” reached the hotel first, and found nothing to undo. Then “book” arrived. The site’s log says “undone”, so it won’t cancel again. A service must remember each cancelled trip, and refuse to book it later.',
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
