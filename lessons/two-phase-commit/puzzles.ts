import { crash, definePuzzles, ms, not, now, run, say } from '#/course/author';
import scenario from './scenario';

const workload = [
  { id: 'ben-buys', at: 0, node: 'ben', op: { f: 'buy', value: 'seat' } },
  { id: 'nora-books', at: 0, node: 'site', op: { f: 'book', value: 'trip' } },
];
const params = { maxInquiries: 1 };
const network = {
  holds: ['prepare', 'vote', 'commit', 'abort', 'purchase'],
  keepsLatest: ['commit', 'abort'],
  untilUs: 2_000 * ms,
};

const hasStatus = (node: string, status: string) => now.node(node, { durable: { status } });
const hasRoom = say('Nora has the room', hasStatus('hotel', 'committed'));
const hasBenSeat = run.endsWith('ben-buys', 'ok');
const isSiteDown = now.node('site', { status: 'crashed' });
const isCommitComing = now.waiting({ kind: 'commit', to: 'airline' });
const abortDeadEnds = [
  say(
    'Ben got the seat before it was locked. The airline can’t vote yes now, so Nora gets no room.',
    hasBenSeat,
  ),
  say(
    'The site didn’t get two yes votes in time. It has aborted the whole trip, including the room.',
    now.node('site', { durable: { log: 'abort' } }),
  ),
];

export default definePuzzles(
  {
    kind: 'break',
    id: 'half-a-trip',
    title: 'Sell Nora’s seat to Ben',
    rules:
      'Nora wants a room and the last seat, or neither. The hotel and airline lock them and vote. After two yes votes, the site sends “commit”. The bug: a voter with no decision after 2 s unlocks.',
    concept: 'In-doubt transaction',
    hints: [
      'Nora gets the room only if the airline votes yes. How can the seat become free after that?',
      'Deliver both votes, but let only the hotel hear the decision.',
    ],
    scenario,
    variant: { workload, params: { ...params, sendIntervalUs: 0 } },
    network,
    goals: [hasRoom, say('Ben has the seat', hasBenSeat)],
    explanations: [
      say(
        'The airline voted yes, heard no decision, and guessed “abort”. But the site had committed, so Nora has half a trip. After a yes vote, silence can hide either decision. In correct two-phase commit, the voter keeps its lock until it knows.',
      ),
    ],
    deadEnds: [
      say('The hotel has given up too, so Nora gets no room.', hasStatus('hotel', 'gave up')),
      say('The airline has heard “commit”, so the seat is Nora’s.', hasStatus('airline', 'committed')),
      ...abortDeadEnds,
    ],
    fix: { variant: { knobs: { 'gives-up': false } } },
  },
  {
    kind: 'break',
    id: 'block-ben',
    title: 'Leave Ben without an answer',
    rules:
      'Now a yes voter keeps its lock until it hears the decision. The site tells the hotel first, and the airline 200 ms later. You can’t drop the airline’s “commit”, but you may crash the site.',
    concept: 'Two-phase commit blocks',
    hints: [
      'Ben waits while the seat is locked. Which message unlocks it, and when is that message sent?',
      'Crash the site after it has decided, but before it tells the airline.',
    ],
    scenario,
    variant: { workload, params, knobs: { 'gives-up': false } },
    network: {
      ...network,
      actions: [{ id: 'crash-site', label: 'Crash the site', commands: [crash('site')] }],
    },
    goals: [
      hasRoom,
      say('Ben waits at the lock', now.node('airline', { state: { waiting: [{ customer: 'ben' }] } })),
      say('No decision can come', isSiteDown, not(isCommitComing)),
    ],
    oldTrick: {
      moves: [
        'deliver prepare 1 site>hotel',
        'deliver prepare 1 site>airline',
        'deliver vote 1 hotel>site',
        'deliver vote 1 airline>site',
        'deliver commit 1 site>hotel',
        'deliver purchase 1 ben>airline',
        'wait',
        'wait',
        'deliver commit 2 site>airline',
      ],
      text: 'A late “commit” no longer splits the trip. The airline waits for it, and then tells Ben “sold out”.',
    },
    explanations: [
      say(
        'The airline can’t sell the seat, because Nora may have it. It can’t say “sold out”, because she may not. It asks only the site, so Ben waits until the site restarts. Two-phase commit stays correct by blocking, even for other customers.',
      ),
    ],
    deadEnds: [
      ...abortDeadEnds,
      say(
        'The airline’s “commit” has left the site. When it arrives, Ben can get his answer.',
        isCommitComing,
      ),
      say('The site crashed before it decided, so the hotel can’t give Nora the room.', isSiteDown),
    ],
  },
);
