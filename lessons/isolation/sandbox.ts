import { allOf, defineSandbox, keyMoment, ms, not, now, run, say } from '#/course/author';
import {
  areBothSold,
  commitOf,
  commits,
  commitsOldCount,
  hasWaited,
  isUpdateLost,
  lostUpdate,
  readOf,
} from './conditions';
import { withAnnsDelay } from './scenario';
import timeline from './timeline';

const areBothTold = run.hasFacts({ areAllAnswered: true });
const hasRetried = run.has({ type: 'timer fired', name: 'backoff' });
const waitsForRollback = [
  hasWaited,
  run.inOrder({ type: 'timer fired', node: 'database' }, { type: 'sent', kind: 'updated', to: 'ben' }),
];
const outlastsAnn = [
  ...waitsForRollback,
  run.has({ type: 'crashed', node: 'ann' }),
  run.endsWith('ben-runs', 'ok'),
  run.counts('sold', 1),
];
const abort = { type: 'delivered', kind: 'error', contains: '40001' } as const;
const takeTurns = [
  areBothSold,
  not(hasRetried),
  run.inOrder(commits, { type: 'sent', kind: 'rows', nth: 2 }),
];
const BOTH_WRITE_ONE = 'Both read 0, and both wrote “set to 1”. Read Committed allows that';
/** Either safeguard is enough. */
const withoutFixes = ['off atomic', 'off serializable'];
const attack = [...withoutFixes, 'late commit 1 ann>database 300ms'];
const bensReadIsOld = run.inOrder(readOf('ben'), commitOf('ann'));
const losesUpdate = {
  ...say(
    'Ben read 0 before Ann had committed. So he wrote “set to 1” over her 1, and got no error.',
    bensReadIsOld,
    not(hasRetried),
  ),
  keyMoment: commitsOldCount,
};
const abortsSecondSale = keyMoment(
  { before: abort },
  'One sale has committed, so the database aborts the other.',
  run.counts('sold', 1),
  now.waiting('error'),
);

export default defineSandbox({
  replays: 'miss-a-sale',
  attack: ['slider 100'],
  rules: 'Try to make two sales count as one.',
  healthy: 'Ann adds 1, and then Ben adds 1. The counter says 2.',
  scenario: withAnnsDelay,
  variant: { knobs: { 'ben-starts': 410, level: 'serializable', fix: 'atomic' } },
  slider: 'latency',
  timeline: { ...timeline, untilUs: 1050 * ms },
  switches: [
    {
      id: 'atomic',
      label: 'Atomic update',
      off: { knobs: { fix: 'none' } },
      attack,
      round: {
        goal: 'Atomic updates and Serializable are both off. Make two sales count as one.',
        start: [...withoutFixes, 'late commit 1 ann>database 20ms'],
        prompt: 'Ann’s “commit” is a little late. Drag its arrow’s head to make it later.',
        misses: [
          say(
            'Ann committed before Ben read the counter, so he read 1 and wrote 2. Can he read before her commit?',
            run.inOrder(commitOf('ann'), readOf('ben')),
            run.counts('counter', 2),
          ),
        ],
        breaks: [losesUpdate],
        cures: [
          {
            ...say(
              'Ben still read 0, but his write said “add 1”. The database added that to Ann’s 1, and neither had to retry.',
              bensReadIsOld,
              run.counts('counter', 2),
              not(hasRetried),
            ),
            keyMoment: keyMoment(
              { before: { type: 'delivered', kind: 'update', from: 'ben' } },
              'Ben’s write says “add 1”, so his old read doesn’t matter.',
              now.waiting({ kind: 'update', from: 'ben' }),
            ),
          },
        ],
      },
    },
    {
      id: 'serializable',
      label: 'Serializable',
      off: { knobs: { level: 'read committed' } },
      attack,
      round: {
        goal: 'Both safeguards are off again. Could a stricter isolation level help?',
        prompt: 'Ann’s “commit” is late, as before. Watch what Ben reads, and what he writes.',
        timeline: { ...timeline, untilUs: 1100 * ms },
        breaks: [losesUpdate],
        cures: [
          {
            ...say(
              'Ann committed after Ben had read 0, so the database aborted his sale. The price: he had to start again.',
              bensReadIsOld,
              run.has({ ...abort, to: 'ben' }),
              hasRetried,
              run.counts('counter', 2),
            ),
            keyMoment: abortsSecondSale,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Every completed sale is counted',
    keptIf: not(isUpdateLost),
    failures: [{ ...say('2 pizzas were sold, but only 1 was counted'), reaction: lostUpdate.reaction }],
  },
  price: {
    text: 'Both sales are confirmed at the first try',
    keptIf: allOf(areBothSold, areBothTold, not(hasRetried)),
    failures: [
      say('Only {sold} of 2 sales went through', not(areBothSold)),
      say('A seller didn’t hear “committed” in time', not(areBothTold)),
      say('A sale had to be retried'),
    ],
  },
  reasons: [
    ...[
      say(`${BOTH_WRITE_ONE}. A fault also kept a reply from its seller.`, isUpdateLost, not(areBothTold)),
      say(`${BOTH_WRITE_ONE}. The retry came from a fault, not from that.`, isUpdateLost, hasRetried),
      say(`${BOTH_WRITE_ONE}, so there was no error to retry.`, isUpdateLost),
    ].map((reason) => ({ ...reason, keyMoment: commitsOldCount })),
    {
      ...say(
        'Ann’s lock blocked Ben until the database undid her sale. She had crashed, so her sale is gone.',
        ...outlastsAnn,
      ),
      keyMoment: keyMoment(
        { after: { type: 'delivered', kind: 'update', from: 'ben' } },
        'Ann’s sale has crashed, but its lock still makes Ben wait.',
        hasWaited,
        run.has({ type: 'crashed', node: 'ann' }),
      ),
    },
    {
      ...say(
        'The count is right, but a seller stopped waiting for “committed”. No isolation level covers a lost or late reply.',
        areBothSold,
        not(areBothTold),
      ),
      keyMoment: keyMoment(
        { after: { ...commits, nth: 2 } },
        'Both sales are counted, but only a reply can tell each seller.',
        areBothSold,
      ),
    },
    {
      ...say(
        'The sales overlapped, so the database aborted one. Its retry started again from the read.',
        areBothSold,
        run.has(abort),
      ),
      keyMoment: abortsSecondSale,
    },
    say(
      'A try was interrupted before its COMMIT, so it had changed nothing, and was safe to repeat.',
      areBothSold,
      hasRetried,
    ),
    say(
      'Ben read {gap} after Ann’s commit, so the sales didn’t overlap. Try making her commit later.',
      run.inOrder(commitOf('ann'), readOf('ben')),
      ...takeTurns,
    ),
    say(
      'Ann read {gap} after Ben’s commit, so the sales didn’t overlap. Try a shorter delay.',
      run.inOrder(commitOf('ben'), readOf('ann')),
      ...takeTurns,
    ),
    {
      ...say(
        'Both read 0, but each UPDATE added 1 to the newest value, so neither had to retry.',
        areBothSold,
        now.params({ fix: 'atomic' }),
      ),
      keyMoment: keyMoment(
        { before: { type: 'delivered', kind: 'update', nth: 2 } },
        'The second write says “add 1”, so its old read doesn’t matter.',
        now.waiting('update'),
      ),
    },
    say(
      'The count is right. But no isolation level can finish a sale that a crash or a bad link has stopped.',
      not(areBothSold),
    ),
  ],
});
