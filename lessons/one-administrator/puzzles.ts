import { definePuzzles, goal, ms, not, now, run, say } from '#/course/author';
import scenario from './scenario';

const hasLostAddress = run.counts('lost', { atLeast: 1 });
const hasTimeout = run.counts('timeouts', { atLeast: 1 });

export default definePuzzles({
  kind: 'break',
  id: 'fool-the-count',
  replaces: ['rename-the-field'],
  title: 'Make Sam drop a name still in use',
  rules:
    'Sam is renaming a field in orders. He stops reading the old “address” after 2.5 s without it, but the phone app still sends it every second. Within 4 s, make him miss an address. You may delay the phone’s orders, which time out after 1.8 s.',
  concept: 'Silence isn’t proof',
  hints: [
    'Sam sees when orders arrive, not when they are sent. How far apart can two arrivals be?',
    'Make one order as fast as you can, and the next ones slow.',
  ],
  scenario,
  variant: {
    knobs: { 'dual-read': 2.5 },
    params: { extendsDualRead: true, orders: 4, initialDelayUs: 10, staggerUs: 0, timeoutUs: 1800 * ms },
    workload: ['kitchen', 'web'].map((node) => ({ at: 0, node, op: { f: 'deploy' } })),
  },
  network: { holds: [{ kind: 'order', from: 'phone' }], untilUs: 4000 * ms },
  goals: [
    goal('A pizza has no address', 'No pizza lost its address', hasLostAddress),
    goal(
      'All orders arrive in time',
      'Not every order arrived in time',
      not(hasTimeout),
      not(now.waiting('order')),
    ),
  ],
  explanations: [
    say(
      'A fast order and then a slow one left a gap, which Sam took for the end. A count of zero shows only what has arrived. Watch it for far longer than a sender’s longest pause plus the longest delay, and check which versions still run.',
    ),
  ],
  deadEnds: [
    say('An order waited for 1.8 s, so it timed out.', hasTimeout),
    say(
      'A waiting order will time out before Sam’s countdown ends, and the run is too short to begin again.',
      now.waiting('order'),
    ),
    say('That order restarted Sam’s 2.5 s, and the run ends before they are over.'),
  ],
  outcomes: [
    {
      when: [hasLostAddress, hasTimeout],
      text: 'An address is lost, but an order timed out',
      status: 'violated',
    },
    {
      when: [hasLostAddress],
      decidedBy: [{ type: 'timer fired', node: 'kitchen' }],
      text: 'After a gap, Sam dropped “address” too soon',
      status: 'violated',
      reaction: { person: 'Sam', mood: 'annoyed', says: 'I thought no app still used it!' },
    },
    { when: [hasTimeout], text: 'An order timed out. No address is lost', status: 'degraded' },
    {
      when: [run.counts('lost', 0)],
      text: 'Every pizza has an address',
      status: 'ok',
      reaction: { person: 'Sam', mood: 'pleased', says: 'I could read every order.' },
    },
  ],
});
