/** The puzzles that play in time: Alice's order on three servers. */

import {
  anyOf,
  crash,
  definePuzzles,
  keyMoment,
  ms,
  not,
  now,
  restart,
  run,
  say,
  sayTiming,
} from '#/course/author';
import { shopInSecondTerm, shopWithCook, shopWithRaj } from '#/protocols/raft/scenarios/puzzles/shop';
import {
  aliceIsUpset,
  answersFromOldLog,
  bobIsMisled,
  describeVote,
  FOLLOWER_PAIRS,
  hasCrashed,
  hasNewLeader,
  hasPizza,
  isBobAnswered,
  isSaved,
  isStale,
  leaderLacksPizza,
  losesPizza,
  seesNoOrder,
  seesPizza,
  storesPizza,
  voteArrives,
} from './conditions';
import { leaderTimeline, pizzaTimeline, voteTimeline } from './timeline';

/** S3 is down until Alice has heard “saved”, and then S1 crashes. */
const failOver = (s3CrashUs: number) => ({
  script: [
    { at: s3CrashUs, command: crash('S3') },
    { at: 502 * ms, command: restart('S3') },
    { at: 509 * ms, command: crash('S1') },
  ],
});

const anyLog = { params: { mutant: 'votes-for-any-log' } };
const isDown = (node: string) => now.node(node, { status: 'crashed' });
const isStored = run.has({ type: 'persisted', key: 'log', contains: 'pizza' });
const losesSushi = run.hasFacts({ missingWrite: 'sushi' });
const resendsPizza = (to: string) => ({ type: 'sent', from: 'S1', to, contains: 'pizza', nth: 2 }) as const;
const winsWithoutPizza = (node?: string) =>
  keyMoment(
    { after: { type: 'persisted', key: 'leaderships', ...(node && { node }) } },
    `${node ?? 'A server'} wins the election, although it lacks the pizza.`,
    run.hasFacts({ missingWrite: 'pizza' }),
  );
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
    scenario: shopWithRaj,
    variant: anyLog,
    healthy: 'An order in two logs is saved (✓). A server that stops hearing from S1 starts an election.',
    slider: 'cut',
    timeline: pizzaTimeline,
    settleUs: 500 * ms,
    goal: losesPizza,
    solution: ['cut S1 S3'],
    outcomes: [
      { when: [not(isSaved)], text: 'Alice hasn’t heard “saved”', status: 'degraded' },
      { when: losesPizza, text: 'A leader lacks the pizza', status: 'violated', reaction: aliceIsUpset },
      { when: [not(leaderLacksPizza)], text: 'The pizza is kept', status: 'ok' },
      { when: [losesSushi], text: 'A leader lacks the sushi', status: 'violated' },
    ],
    explanations: [
      ...FOLLOWER_PAIRS.map(([voter, candidate]) => ({
        text: `${candidate} missed the pizza, and still got ${voter}’s vote. A leader’s log overwrites those of its followers.`,
        when: describeVote(voter, candidate, true).when,
        keyMoment: winsWithoutPizza(candidate),
      })),
      {
        ...say(
          'A server missed the pizza, and still won an election. A leader’s log overwrites those of its followers.',
        ),
        keyMoment: winsWithoutPizza(),
      },
    ],
    misses: [
      aliceCrashed,
      say(
        'S1 was down when the order came. Don’t crash it. What else makes a follower start an election?',
        not(isStored),
        run.has({ type: 'dropped', from: 'alice', to: 'S1', reason: 'receiver down' }),
      ),
      say(
        'No server stored the order. Let Alice reach S1 while it leads, and break a link between servers.',
        not(isStored),
      ),
      say(
        'A leader answered, but Alice hasn’t got that answer. Keep her links healthy.',
        not(isSaved),
        run.has({ type: 'sent', kind: 'answer', to: 'alice' }),
      ),
      say(
        'No leader counted a second copy in time. Let Alice, S1 and one follower talk without faults.',
        not(isSaved),
      ),
      sayTiming(
        'That is Raj’s order. The new leader must miss Alice’s pizza, so your fault must stop that copy.',
        losesSushi,
      ),
      say(
        'The leader changed, but no winner lacked a saved pizza. The winner must be a follower that missed it.',
        hasNewLeader,
        not(leaderLacksPizza),
      ),
      say(
        'The crashed server missed the pizza, but it can’t start an election. Can it miss the pizza while it runs?',
        anyOf(...['S2', 'S3'].map((node) => not(anyOf(not(isDown(node)), hasPizza(node))))),
      ),
      ...['S2', 'S3'].map((to) =>
        sayTiming(
          `The cut stopped ${to}’s copy, but S1 sent it again, and it arrived before ${to} could win. Make the cut longer.`,
          not(hasNewLeader),
          run.inOrder(resendsPizza(to), storesPizza(to)),
          run.inOrder(
            { type: 'dropped', kind: 'AppendEntries', from: 'S1', to, reason: 'cut' },
            storesPizza(to),
          ),
        ),
      ),
      say(
        'S1 sends the pizza again and again, and one copy got through. Which fault stops every copy?',
        anyOf(...['S2', 'S3'].map((to) => run.inOrder(resendsPizza(to), storesPizza(to)))),
        hasPizza('S2'),
        hasPizza('S3'),
      ),
      say(
        'All three logs got the pizza. Can you keep it away from one follower?',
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
      'S1 and S2 have Alice’s saved pizza order, and S3 missed it. Each box is a log entry, with its term. S1 crashes, and S3 asks for votes. A voter refuses an older log.',
    rules: 'S3 lacks the pizza. How must S2 compare their logs, to refuse S3 in both tests?',
    concept: 'Election restriction',
    hints: [
      'S2 must refuse S3 in both tests. Look at their logs before the vote: what differs in each test?',
      'An old leader can fill its log with entries that no other server ever got.',
    ],
    scenario: shopInSecondTerm,
    variant: anyLog,
    timeline: voteTimeline,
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
        title: 'If S3 has 1 entry',
        variant: failOver(360 * ms),
        failures: [
          say('Both logs end in term 2, so S2 sees no difference, and votes yes.', leaderLacksPizza),
        ],
        success: 'Both logs end in term 2, and S3’s is shorter, so S2 votes no.',
      },
      {
        title: 'If S3 has 3 entries',
        variant: failOver(200 * ms),
        failures: [
          say(
            'S3’s log is longer, so S2 votes yes. But those tacos are from term 1, before the pizza.',
            leaderLacksPizza,
          ),
        ],
        success: 'S3’s log is longer, but its last term is lower, so S2 votes no.',
      },
    ],
    outcomes: [
      { when: [leaderLacksPizza], text: 'S3 leads without the pizza', status: 'violated' },
      { when: [run.has(voteArrives('S2', 'S3', false))], text: 'S2 refuses S3', status: 'ok' },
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
      { when: [seesNoOrder], text: 'No stale read', status: 'degraded' },
      { when: [not(isBobAnswered)], text: 'Bob has no answer', status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'A new leader saved the order. S1 still thought that it led, and answered Bob from its old log.',
        ),
        keyMoment: answersFromOldLog,
      },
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
        'Alice hadn’t heard “saved” when Bob asked. A leader that has a follower must answer her before then.',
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
