import { allOf, anyOf, defineSandbox, disturbed, keyMoment, ms, not, now, run, say } from '#/course/author';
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
  isBobAnswered,
  isSaved,
  isStale,
  leaderLacksPizza,
  losesPizza,
  seesNoOrder,
  seesPizza,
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

export default defineSandbox({
  replays: 'elect-without-pizza',
  attack: ['cut S1 S3'],
  rules: 'Try to lose or hide the saved pizza.',
  healthy: 'S1 saves the order on a majority. It checks with a majority again before it answers Bob.',
  scenario: shopWithRetries,
  slider: 'cut',
  timeline: {
    ...pizzaTimeline,
    lanes: { alice: 'Alice', S1: 'S1', S2: 'S2', S3: 'S3', bob: 'Bob' },
    untilUs: 1100 * ms,
    arrows: pizzaTimeline.arrows.filter(({ on }) => on.kind === 'Vote' || on.contains === 'pizza'),
    marks: [...pizzaTimeline.marks, ...readMarks],
  },
  settleUs: 1000 * ms,
  switches: [
    {
      id: 'logs',
      label: 'Voters compare logs',
      off: { params: { logOrder: 'nothing' } },
      attack: ['off logs', 'cut S1 S3 from 310ms to 600ms'],
    },
    {
      id: 'reads',
      label: 'Reads ask a majority',
      off: { params: { mutant: 'reads-without-quorum' } },
      attack: ['off reads', 'delay S1 S2 450ms', 'delay S1 S3 450ms'],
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
