import {
  allOf,
  anyOf,
  defineSandbox,
  defineTimeline,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
} from '#/course/author';
import { shopWithRetries } from '#/protocols/raft/scenarios/puzzles/shop';
import {
  aliceIsUpset,
  answersFromOldLog,
  bobIsMisled,
  describeVote,
  FOLLOWER_PAIRS,
  hasCrashed,
  hasNewLeader,
  hasPizza,
  hasWon,
  isBobAnswered,
  isSaved,
  isStale,
  leaderLacksPizza,
  leads,
  losesPizza,
  seesNoOrder,
  seesPizza,
  storesPizza,
} from './conditions';
import { pizzaTimeline, readMarks } from './timeline';

const comparesLogs = now.params({ logOrder: 'term, length' });
const checksReads = now.params({ mutant: 'none' });
const isBack = [...losesPizza, seesPizza, anyOf(...['S1', 'S2', 'S3'].map(hasPizza))];
const answer = (to: string) => ({ type: 'sent', kind: 'answer', to }) as const;
const hasElection = run.has({ type: 'timer fired', name: 'election' }, { atLeast: 2 });
const isUntested = [
  isSaved,
  seesPizza,
  not(anyOf(hasElection, disturbed('AppendEntries'), disturbed('Appended'))),
];
const firstCopy = { index: 2, term: 1, f: 'write', value: 'pizza', call: 'alice/1' };
const erasesFirstCopy = [
  run.has({ type: 'persisted', node: 'S1', key: 'log', contains: firstCopy }),
  not(now.stores('S1', 'log', firstCopy)),
  comparesLogs,
];

/** One reason for each follower that may have answered the other's request for a vote. */
const explainVotes = (
  isGranted: boolean,
  describe: (voter: string, candidate: string) => ReturnType<typeof say>,
) =>
  FOLLOWER_PAIRS.map(([voter, candidate]) => {
    const vote = describeVote(voter, candidate, isGranted);
    const { text, when } = describe(voter, candidate);
    return { ...vote, text, when: [...when, ...vote.when] };
  });

const CLIENTS = [
  { name: 'Alice', node: 'alice', waits: not(isSaved) },
  { name: 'Bob', node: 'bob', waits: not(isBobAnswered) },
];
const cutBegins = { type: 'command', verb: 'cut' } as const;
const refusesS3 = describeVote('S2', 'S3', false);
const arrows = pizzaTimeline.arrows.filter(({ on }) => on.kind === 'Vote' || on.contains === 'pizza');
const timeline = defineTimeline({
  ...pizzaTimeline,
  lanes: { alice: 'Alice', S1: 'S1', S2: 'S2', S3: 'S3', bob: 'Bob' },
  untilUs: 1100 * ms,
  arrows,
  marks: [...pizzaTimeline.marks, ...readMarks],
});

export default defineSandbox({
  replays: 'elect-without-pizza',
  attack: ['cut S1 S3'],
  rules: 'Try to lose or hide the saved pizza.',
  healthy: 'S1 saves the order on a majority. It checks with a majority again before it answers Bob.',
  scenario: shopWithRetries,
  slider: 'cut',
  timeline,
  settleUs: 1000 * ms,
  switches: [
    {
      id: 'logs',
      label: 'Voters compare logs',
      off: { params: { logOrder: 'nothing' } },
      attack: ['off logs', 'cut S1 S3 from 330ms to 620ms'],
      round: {
        goal: 'Servers now vote for any log. Elect a leader that lacks the pizza.',
        start: ['off logs', 'cut S1 S3 from 520ms to 810ms'],
        prompt:
          'While the link S1–S3 is cut, S3 hears nothing from its leader. Drag the cut to a worse time.',
        timeline: { ...pizzaTimeline, arrows, untilUs: 930 * ms },
        misses: [
          say(
            'The pizza reached S3 before the cut, so every possible winner had it. Can you stop that copy?',
            run.inOrder(storesPizza('S3'), cutBegins),
          ),
        ],
        cures: [
          {
            ...say(
              'S2 had the pizza, so it refused to vote for S3’s older log. S3 couldn’t win, and the pizza survived.',
              ...refusesS3.when,
              not(hasWon('S3')),
              seesPizza,
            ),
            keyMoment: refusesS3.keyMoment,
          },
        ],
      },
    },
    {
      id: 'reads',
      label: 'Reads ask a majority',
      off: { params: { mutant: 'reads-without-quorum' } },
      attack: ['off reads', 'cut S1 S2', 'cut S1 S3'],
      round: {
        goal: 'A leader now answers a read at once, from its own log.',
        prompt: 'S1 can’t reach the other servers, and they replace it. Watch what it tells Bob.',
        timeline: {
          ...timeline,
          untilUs: 1350 * ms,
          arrows: [
            ...arrows,
            { on: { type: 'sent', kind: 'request', from: 'bob' } },
            { on: { type: 'sent', kind: 'redirect', to: 'bob' }, label: '' },
            { on: answer('bob'), label: '', isDeciding: true },
          ],
        },
        breaks: [
          {
            ...say(
              'S3 took over, and saved the pizza. S1 still believed that it led. Its own copy had no ✓, so it told Bob “no order”.',
              hasPizza('S1'),
              isSaved,
              hasWon('S3'),
              leads('S1'),
              seesNoOrder,
            ),
            keyMoment: answersFromOldLog,
          },
        ],
        cures: [
          {
            ...say(
              'S1 got no majority, so it didn’t answer Bob. The price: he had to wait and try again, until S3 showed him the pizza.',
              not(run.has({ ...answer('bob'), from: 'S1' })),
              run.has({ ...answer('bob'), from: 'S3' }),
              seesPizza,
            ),
            keyMoment: keyMoment(
              { before: { type: 'sent', kind: 'request', from: 'bob', to: 'S2' } },
              'S1 has no majority, so it keeps Bob waiting.',
              leads('S1'),
              not(run.has(answer('bob'))),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Saved data is never lost or hidden',
    keptIf: not(anyOf(leaderLacksPizza, isStale)),
    failures: [
      {
        ...say('A new leader lacked the saved pizza', ...losesPizza, not(seesPizza)),
        reaction: aliceIsUpset,
      },
      say('A new leader lacked a committed entry', leaderLacksPizza),
      { ...say('Bob didn’t see the saved pizza'), reaction: bobIsMisled },
    ],
  },
  price: {
    text: 'Alice and Bob get an answer',
    keptIf: allOf(isSaved, isBobAnswered),
    failures: [
      say('Alice got no answer', isBobAnswered),
      say('Bob got no answer', isSaved),
      say('Neither Alice nor Bob got an answer'),
    ],
  },
  reasons: [
    say(
      'No voter compared logs, so a winner lacked a committed entry. Your faults also kept a client from a leader’s answer.',
      leaderLacksPizza,
      not(isSaved, isBobAnswered),
    ),
    ...explainVotes(true, (_, candidate) =>
      say(
        `${candidate} won without the saved pizza. By luck, Bob’s answer came from a leader that still had it.`,
        ...isBack,
      ),
    ),
    ...explainVotes(true, (voter, candidate) =>
      say(
        `${voter} had the pizza, but didn’t compare logs. So it voted for ${candidate}, which had missed the pizza.`,
        ...losesPizza,
      ),
    ),
    say('No voter compared logs, so a server won although it lacked a committed entry.', leaderLacksPizza),
    {
      ...say(
        'S1 had no pizza with a ✓ when Bob read, and didn’t check for a newer leader.',
        isStale,
        ...answersFromOldLog.when,
        run.has(answer('bob'), 1),
        not(run.inOrder({ type: 'persisted', node: 'S1', key: 'term and vote', nth: 2 }, answer('bob'))),
      ),
      keyMoment: answersFromOldLog,
    },
    {
      ...say('A leader answered Bob at once, before it had learned that the pizza was committed.', isStale),
      unreached: 'Bob must reach a new leader before its no-op is committed.',
    },
    say(
      'No answer from a leader reached either client in time. Raft protects the log, but promises no reply.',
      not(isSaved),
      not(isBobAnswered),
    ),
    ...CLIENTS.flatMap(({ name, node, waits }) => [
      say(
        `${name} crashed before an answer came. Raft protects the log, not its clients.`,
        waits,
        hasCrashed(node),
      ),
      {
        ...say(
          `A leader answered ${name}, but that answer hasn’t arrived. Raft protects the log, not the reply.`,
          waits,
          run.has(answer(node)),
        ),
        keyMoment: keyMoment(
          { after: answer(node) },
          `The leader answers, but ${name} is still waiting.`,
          waits,
        ),
      },
      say(
        `${name} reached no leader with a majority in time. Raft gives no answer rather than a wrong one.`,
        waits,
      ),
    ]),
    say('S1 and its followers always heard each other. Try to get S1 replaced.', ...isUntested),
    {
      ...say(
        'S1’s pizza of term 1 was never committed, so a new leader could erase it. Alice’s retry was saved instead.',
        ...erasesFirstCopy,
      ),
      keyMoment: keyMoment(
        { before: { type: 'persisted', node: 'S1', key: 'log', append: false } },
        'S1’s pizza has no ✓, so a new leader may erase it.',
        hasPizza('S1'),
        hasNewLeader,
      ),
    },
    say('Bob asked before Alice had heard “saved”, so “no order” was an allowed answer.', seesNoOrder),
    ...explainVotes(false, (voter, candidate) =>
      say(
        `${candidate} asked for votes without the pizza. ${voter} had the pizza, and refused.`,
        comparesLogs,
      ),
    ),
    say(
      'By luck, the new leader had every committed entry. No voter checked.',
      hasNewLeader,
      not(comparesLogs),
    ),
    say(
      'By luck, Bob’s answer was up to date. The leader had changed, and no majority was asked.',
      hasNewLeader,
      not(checksReads),
    ),
    say(
      'The leader changed. The winner had every committed entry, and only a leader with a majority answered.',
      hasNewLeader,
    ),
    say(
      'By luck, no other server became leader, so the missing check wasn’t needed.',
      anyOf(not(comparesLogs), not(checksReads)),
    ),
    say('S1 reached a majority despite your fault, and no other server became leader.'),
  ],
});
