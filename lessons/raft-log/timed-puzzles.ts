/** The puzzles that play in time: Alice's order on three servers. */

import { anyOf, crash, definePuzzles, ms, not, now, restart, run, say, sayTiming } from '#/course/author';
import { shop, shopInSecondTerm, shopWithCook } from '#/protocols/raft/scenarios/puzzles/shop';
import {
  aliceIsUpset,
  bobIsMisled,
  hasCrashed,
  hasNewLeader,
  hasPizza,
  hasWon,
  isBobAnswered,
  isSaved,
  isStale,
  leaderLacksPizza,
  losesPizza,
  seesNoOrder,
  seesPizza,
  storesPizza,
  winsWithoutPizza,
} from './conditions';
import { leaderTimeline, pizzaTimeline } from './timeline';

/** S3 is down until Alice has heard “saved”, and then S1 crashes. */
const failOver = (s3CrashUs: number) => ({
  script: [
    { at: s3CrashUs, command: crash('S3') },
    { at: 442 * ms, command: restart('S3') },
    { at: 449 * ms, command: crash('S1') },
  ],
});

const anyLog = { params: { mutant: 'votes-for-any-log' } };
const isDown = (node: string) => now.node(node, { status: 'crashed' });
const isStored = run.has({ type: 'persisted', key: 'log', contains: 'pizza' });
const losesNoOp = [leaderLacksPizza, ...['S1', 'S2', 'S3'].map(hasPizza)];
const aliceCrashed = say(
  'Alice crashed before she heard “saved”. Let her run.',
  not(isSaved),
  hasCrashed('alice'),
);
const compareBy = (id: string, label: string, logOrder: string) => ({
  id,
  label,
  variant: { params: { mutant: 'none', logOrder } },
});

export const timedPuzzles = definePuzzles(
  {
    kind: 'live',
    id: 'elect-without-pizza',
    replaces: ['leader-without-pizza', 'erase-the-pizza'],
    title: 'Lose an order that was saved',
    situation:
      'The leader, S1, tells Alice “saved” once two of three servers have her pizza order in their log. A server that hears no heartbeats starts an election, and any server can win.',
    rules: 'Let Alice hear “saved”, and get a leader elected that doesn’t have her pizza.',
    concept: 'Committed entry',
    hints: [
      'Two copies are enough for “saved”. What could the third server do meanwhile?',
      'Stop the messages between S1 and S3, but let S3 talk to S2.',
    ],
    scenario: shop,
    variant: anyLog,
    healthy:
      'S1 adds the pizza to its log, after an empty entry (no-op). With a second copy, it turns green.',
    slider: 'cut',
    timeline: pizzaTimeline,
    settleUs: 500 * ms,
    goal: losesPizza,
    solution: ['cut S1 S3'],
    outcomes: [
      { when: [not(isSaved)], text: 'No “saved” yet', status: 'degraded' },
      { when: losesPizza, text: 'A leader lacks the pizza', status: 'violated', reaction: aliceIsUpset },
      { when: [not(leaderLacksPizza)], text: 'The order is kept', status: 'ok' },
      { when: losesNoOp, text: 'Only a no-op was lost', status: 'violated' },
    ],
    explanations: ['S3', 'S2'].map((node) =>
      say(
        `${node} missed the order, and still won an election. A leader’s log overwrites those of its followers.`,
        winsWithoutPizza(node),
      ),
    ),
    misses: [
      aliceCrashed,
      say(
        'S1 was down when the order came. Let it run. What else makes a follower start an election?',
        not(isStored),
        run.has({ type: 'dropped', kind: 'request', to: 'S1', reason: 'receiver down' }),
      ),
      say(
        'No server stored the order. Let Alice reach S1 while it leads, and break a link between servers.',
        not(isStored),
      ),
      say(
        'A leader answered, but Alice hasn’t got that answer. Keep her links healthy.',
        not(isSaved),
        run.has({ type: 'sent', kind: 'answer' }),
      ),
      say(
        'No leader counted a second copy in time. Let Alice, S1 and one follower talk without faults.',
        not(isSaved),
      ),
      sayTiming(
        'All three have the pizza. A leader lacked only an empty entry. Start your fault before the pizza is copied.',
        ...losesNoOp,
      ),
      say(
        'A new leader won, but the order survived. The winner must be a follower that missed the saved pizza.',
        hasNewLeader,
        not(leaderLacksPizza),
      ),
      say(
        'The crashed server missed the pizza, but it can’t start an election. Can it miss the pizza while it runs?',
        anyOf(...['S2', 'S3'].map((node) => not(anyOf(not(isDown(node)), hasPizza(node))))),
      ),
      sayTiming(
        'The cut ended, and the pizza arrived before any follower had won an election. Make the cut last longer.',
        not(hasNewLeader),
        hasPizza('S2'),
        hasPizza('S3'),
        anyOf(
          ...['S2', 'S3'].map((to) =>
            run.inOrder({ type: 'dropped', kind: 'AppendEntries', to, reason: 'cut' }, storesPizza(to)),
          ),
        ),
      ),
      say(
        'All three logs got the pizza. Which fault stops every copy to one follower, from the first?',
        not(leaderLacksPizza),
        hasPizza('S2'),
        hasPizza('S3'),
      ),
      say(
        'A follower lacks the pizza, but hasn’t won an election. It must hear nothing from S1, and still reach a voter.',
        not(hasNewLeader),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'compare-the-logs',
    title: 'Keep the order through an election',
    situation:
      'S1 and S2 have Alice’s saved pizza order, and S3 missed it. Each box is a log entry, with its term. S1 crashes, and S3 asks for votes first.',
    rules:
      'A voter now refuses a candidate whose log is older than its own. Define “older”, so that the pizza survives both tests.',
    concept: 'Election restriction',
    hints: [
      'S2 must refuse S3 in both tests. Look at their logs before the vote: what differs in each test?',
      'An old leader can fill its log with entries that no other server ever got.',
    ],
    scenario: shopInSecondTerm,
    variant: anyLog,
    timeline: { ...pizzaTimeline, lanes: { S1: 'S1', S2: 'S2', S3: 'S3' }, untilUs: 880 * ms },
    choices: [
      {
        label: 'Compare logs by',
        options: [
          compareBy('length', 'Length only', 'length'),
          compareBy('term', 'Last term only', 'term'),
          compareBy('term-first', 'Last term, then length', 'term, length'),
          compareBy('length-first', 'Length, then last term', 'length, term'),
        ],
      },
    ],
    trials: [
      {
        title: 'Short log',
        variant: failOver(300 * ms),
        failures: [
          say(
            'Both logs ended in term 2, so S2 saw no difference, and voted for S3. But S3 lacked one entry: the pizza.',
            leaderLacksPizza,
          ),
        ],
        success: 'Both logs ended in term 2, and S3’s was shorter. S2 refused, and then won itself.',
      },
      {
        title: 'Long log',
        variant: failOver(200 * ms),
        failures: [
          say(
            'S3 had three entries and S2 had two, so S2 voted for S3. But S3’s were all from term 1, before the pizza.',
            leaderLacksPizza,
          ),
        ],
        success:
          'S3’s log was longer, but its last term was lower. So S2 refused S3, and won with the pizza.',
      },
    ],
    outcomes: [
      { when: [leaderLacksPizza], text: 'Pizza erased', status: 'violated', reaction: aliceIsUpset },
      { when: [hasWon('S2'), hasPizza('S2')], text: 'Pizza kept', status: 'ok' },
    ],
    explanation:
      'A higher last term means entries from a later leader. Within one term, the longer log has more of that leader’s entries.',
  },
  {
    kind: 'live',
    id: 'hide-the-order',
    title: 'Hide a saved order from the cook',
    situation:
      'Three Raft servers keep a shop’s orders. Alice asks S2, which redirects her to the leader. Later Bob, the cook, asks S1. Here, a leader answers reads from its own copy.',
    rules: 'Let Alice hear “saved”. After that, make S1 tell Bob that there is no order.',
    concept: 'Stale read',
    hints: [
      'S1 knows every order that it has saved. Could another server save this one?',
      'Get S1 replaced, without letting it find out.',
    ],
    scenario: shopWithCook,
    variant: { params: { mutant: 'reads-without-quorum' } },
    healthy: 'S2 sends Alice to the leader, S1, which saves her order. Then Bob asks S1, and sees the pizza.',
    timeline: leaderTimeline,
    settleUs: 300 * ms,
    goal: [isSaved, isStale],
    solution: ['cut S1 S2', 'cut S1 S3'],
    outcomes: [
      { when: [isStale], text: 'A stale read', status: 'violated', reaction: bobIsMisled },
      { when: [seesPizza], text: 'Bob sees the pizza', status: 'ok' },
      { when: [seesNoOrder], text: '“No order” is allowed', status: 'degraded' },
      { when: [not(isBobAnswered)], text: 'Bob has no answer', status: 'degraded' },
    ],
    explanations: [
      say('A new leader saved the order. S1 still thought that it led, and answered Bob from its old log.'),
    ],
    misses: [
      say('S1 led, and had committed the order itself. Can you make another server save it?', seesPizza),
      aliceCrashed,
      say(
        'Alice asks S2 first, and S2 was down, so no server got her order. Let S2 run.',
        seesNoOrder,
        not(isStored),
        run.has({ type: 'dropped', kind: 'request', to: 'S2', reason: 'receiver down' }),
      ),
      sayTiming(
        'Alice hadn’t heard “saved” when Bob asked. When her order came, S2 wasn’t the leader yet. Replace S1 earlier.',
        seesNoOrder,
        run.inOrder(
          { type: 'sent', from: 'S2', kind: 'redirect' },
          { type: 'persisted', key: 'leaderships', nth: 2 },
        ),
      ),
      say(
        'Alice hadn’t heard “saved” when Bob asked. She must reach a leader that has a follower.',
        seesNoOrder,
      ),
      say(
        'A crashed server gives no wrong answers. Can S1 be replaced while it runs?',
        run.has({ type: 'dropped', from: 'bob', reason: 'receiver down' }),
      ),
      say(
        'S1 knew that it no longer led, so it refused Bob’s read. It must keep running, and hear nothing from S2 or S3.',
        run.has({ type: 'sent', to: 'bob', kind: 'redirect' }),
      ),
      say('Bob crashed before he had an answer. Let him run.', hasCrashed('bob')),
      say('Bob must reach S1, and hear its reply in time. Break only links between servers.'),
    ],
  },
);
