import { anyOf, defineSandbox, ms, not, now, run, say } from '#/course/author';
import { shopWithRetries } from '#/protocols/raft/scenarios/puzzles/shop';
import {
  aliceIsUpset,
  bobIsMisled,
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
} from './conditions';
import { pizzaTimeline, readMarks } from './timeline';

const comparesLogs = now.params({ logOrder: 'term, length' });
const checksReads = now.params({ mutant: 'none' });
/** An order that Alice had to send again may have come after that election. */
const isLost = [...losesPizza, run.has({ type: 'sent', from: 'alice' }, 1)];
const isBack = [...isLost, seesPizza, anyOf(...['S1', 'S2', 'S3'].map(hasPizza))];
const isAnswered = (to: string) => run.has({ type: 'sent', kind: 'answer', to });
const refuses = (from: string, to: string) =>
  ({ type: 'sent', kind: 'Vote', from, to, contains: false }) as const;

const CLIENTS = [
  { name: 'Alice', node: 'alice', waits: not(isSaved) },
  { name: 'Bob', node: 'bob', waits: not(isBobAnswered) },
];

export default defineSandbox({
  replays: 'elect-without-pizza',
  attack: ['cut S1 S3'],
  rules: 'Try to lose or hide a saved order now.',
  healthy: 'S1 saves the order on a majority. It checks with a majority again before it answers Bob.',
  scenario: shopWithRetries,
  slider: 'cut',
  timeline: {
    ...pizzaTimeline,
    lanes: { ...pizzaTimeline.lanes, bob: 'Bob' },
    untilUs: 1100 * ms,
    arrows: pizzaTimeline.arrows.filter(({ on }) => on.kind === 'Vote' || on.contains === 'pizza'),
    marks: [...pizzaTimeline.marks, ...readMarks],
  },
  settleUs: 1000 * ms,
  switches: [
    { id: 'logs', label: 'Voters compare logs', off: { params: { logOrder: 'nothing' } } },
    { id: 'reads', label: 'Reads ask a majority', off: { params: { mutant: 'reads-without-quorum' } } },
  ],
  outcomes: [
    {
      when: isBack,
      text: 'The pizza survived only by luck',
      status: 'violated',
      reaction: { person: 'Alice', mood: 'annoyed', says: 'You almost lost it!' },
    },
    { when: isLost, text: 'A leader lacked the pizza', status: 'violated', reaction: aliceIsUpset },
    { when: [leaderLacksPizza], text: 'A leader lacked an entry', status: 'violated' },
    { when: [isStale], text: 'A stale read', status: 'violated', reaction: bobIsMisled },
    { when: [isSaved, seesPizza], text: 'Bob sees the saved order', status: 'ok' },
    { when: [isSaved, seesNoOrder], text: 'Saved, but late', status: 'degraded' },
    { when: [isSaved], text: 'Bob has no answer', status: 'degraded' },
    { when: [seesPizza], text: 'Committed, but Alice doesn’t know', status: 'degraded' },
    { when: [not(isSaved)], text: 'Alice has no answer', status: 'degraded' },
  ],
  reasons: [
    say(
      'A server won without the saved pizza. Bob saw it only because a leader that still had a copy answered him.',
      ...isBack,
    ),
    say('No voter compared logs, so a server won although it lacked a committed entry.', leaderLacksPizza),
    say(
      'A leader answered from its own copy, which didn’t show the order that another leader had saved.',
      isStale,
      not(checksReads),
    ),
    ...CLIENTS.flatMap(({ name, node, waits }) => [
      say(`${name} crashed before an answer came.`, waits, hasCrashed(node)),
      say(
        `A leader answered ${name}, but no answer has arrived. Silence doesn’t mean failure.`,
        waits,
        isAnswered(node),
      ),
      say(
        `${name} reached no leader with a majority in time. Raft gives no answer rather than a wrong one.`,
        waits,
      ),
    ]),
    say('Bob asked before Alice had heard “saved”, so “no order” was an allowed answer.', seesNoOrder),
    ...(
      [
        ['S2', 'S3'],
        ['S3', 'S2'],
      ] as const
    ).map(([voter, candidate]) =>
      say(
        `${candidate} asked for votes without the pizza. ${voter} had the pizza, and refused.`,
        comparesLogs,
        run.inOrder(storesPizza(voter), refuses(voter, candidate)),
        not(run.inOrder(storesPizza(candidate), refuses(voter, candidate))),
      ),
    ),
    say('The leader changed, but each winner had every committed entry.', hasNewLeader),
    say('No other server won an election, and S1 had a majority for the order.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Hide the saved order from Bob, while voters compare logs.',
      when: [isStale, comparesLogs],
      hint: 'Switch the check for reads off. Get S1 replaced before it saves the order, without letting it find out.',
      solution: ['off reads', 'cut S1 S2', 'cut S1 S3'],
    },
    {
      id: 'sandbox-2',
      text: 'With both fixes on, let Bob see the pizza, although Alice never hears “saved”.',
      when: [seesPizza, not(isSaved), comparesLogs, checksReads],
      hint: 'Let her order reach S1. After that, cut her link to S1.',
      solution: ['cut alice S1 from 380ms'],
    },
  ],
});
