import { crash, definePuzzles, goal, ms, not, now, restart, run, say, withoutNodes } from '#/course/author';
import lessonScenario from './scenario';

const arrivals = ['Ada', 'Ben', 'Cleo', 'Nora'].map((customer, i) => ({
  customer,
  atUs: (300 + 100 * i) * ms,
}));

const hasSent = (contains: string) => run.has({ type: 'sent', kind: 'order', contains });
const hasRestarted = run.has({ type: 'crashed' });
const isClockSetBack = run.has({ type: 'clock changed' });

export default definePuzzles({
  kind: 'break',
  id: 'overwrite-nora',
  isOptional: true,
  title: 'Get Nora’s order overwritten',
  rules:
    'Ada, Ben, Cleo and Nora order 100 ms apart. Server A makes IDs from the time, each larger than the last one in its memory. Of two orders with one ID, the last to arrive stays. Get Nora’s overwritten. You may delay orders, set A’s clock back, and restart A.',
  concept: 'Snowflake IDs need memory',
  hints: [
    'Nora needs the ID of the customer 200 ms before her. What must A’s clock show, and what must A forget?',
    'After Ben has ordered, set the clock back and restart A. Deliver Ben’s order after Nora’s.',
  ],
  scenario: { ...withoutNodes(lessonScenario, 'B'), scene: 'named orders', durable: { A: { arrivals } } },
  variant: { knobs: { scheme: 'snowflake' } },
  network: {
    holds: ['order'],
    untilUs: 600 * ms,
    opening: ['wait', 'deliver order 1 A>database'],
    actions: [
      {
        id: 'clock-back',
        label: 'Set clock back 200 ms',
        commands: [{ verb: 'clock', node: 'A', stepUs: -200 * ms }],
      },
      { id: 'restart', label: 'Restart A', commands: [crash('A'), restart('A')] },
    ],
  },
  goals: [
    goal(
      'Nora’s order is overwritten',
      'Nora’s order wasn’t overwritten',
      run.hasFacts({ lastOverwritten: 'Nora' }),
    ),
  ],
  outcomes: [
    {
      when: [run.hasFacts({ lastOverwritten: 'Nora' })],
      decidedBy: [{ type: 'crashed' }],
      text: 'Clock set back, same ID: Nora’s order lost',
      status: 'violated',
    },
    {
      when: [run.counts('overwritten', { atLeast: 1 })],
      text: '{lastOverwritten}’s order is gone, not Nora’s',
      status: 'violated',
    },
    {
      when: [run.counts('refused', { atLeast: 1 })],
      text: 'A refused to make an older ID',
      status: 'degraded',
    },
    {
      when: [run.counts('overwritten', 0)],
      text: 'No order was overwritten',
      status: 'ok',
    },
  ],
  explanations: [
    say(
      'A’s clock showed 400 ms twice, and the restart erased the last ID, so Nora got Ben’s ID. His late order then replaced hers. A generator must save how far it has got, or start with a new machine ID. A unique constraint would have kept her row.',
    ),
  ],
  deadEnds: [
    say(
      'Only Ben’s ID can match Nora’s. His order has arrived first, so it can’t replace hers.',
      now.stores('database', 'writes', 'Ben'),
    ),
    say(
      'Too early: Ben and Nora will both order after the jump, so their times can’t be the same.',
      isClockSetBack,
      run.has({ type: 'timer fired' }, 1),
    ),
    say(
      'Too early: A will remember Ben’s ID, and you have used your only restart.',
      hasRestarted,
      not(hasSent('Ben')),
    ),
    say('A’s clock never went back, so Nora got a new time in her ID.', hasSent('Nora'), not(isClockSetBack)),
    say('A now remembers Cleo’s ID, so it won’t make Ben’s again. No restart is left.', hasRestarted),
    say('Checkout A remembered its last ID, so it didn’t give Nora an old one.'),
  ],
  fix: { variant: { knobs: { unique: true } } },
});
