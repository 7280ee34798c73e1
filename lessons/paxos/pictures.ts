import { bothWays, cut, delay, inFlight, lose, message, ms, now, run, type Variant } from '#/course/author';
import { control, type PictureRun, picture, still, type Token, type Wording } from '#/course/author/pictures';
import { getNodeDisk } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import type { PaxosDisk, Proposal } from '#/protocols/paxos/types';
import * as variants from './scenario';

const ACCEPTORS = ['S1', 'S2', 'S3'];
const ONE_VALUE = 'one value is chosen';
/** Whether a proposer that was rejected or has crashed hears the result is beside the point. */
const properties = [ONE_VALUE];

const getOthers = (members: readonly string[]) => ACCEPTORS.filter((name) => !members.includes(name));
const formatProposal = ({ n, value }: Proposal) => `${value} #${n}`;
const getDisk = ({ nodes }: View, name: string) =>
  getNodeDisk<PaxosDisk>(nodes.find(({ id }) => id === name));

/** Returns the value that a ballot asked the acceptors to accept. */
function getProposedValue(facts: PictureRun, ballot: number): string | undefined {
  return facts
    .getEntries({ type: 'sent' })
    .flatMap((entry) => (entry.type === 'sent' && entry.kind === 'accept' ? [entry.body as Proposal] : []))
    .find(({ n }) => n === ballot)?.value;
}

export const twoPhases = picture.timeline({
  variant: {
    ...variants.faultFree,
    workload: [{ id: 'ann-books', at: 0, node: 'ann', op: { f: 'book', value: 'Ann' } }],
  },
  lanes: ['S1', 'ann', 'S2'],
  messages: { prepare: true, promise: true, accept: true, accepted: true },
  notes: [
    {
      at: { type: 'persisted', node: 'S1', key: 'promised' },
      title: 'Phase 1: prepare.',
      text: 'S1 and S2 have no value to report.',
    },
    {
      at: { type: 'persisted', node: 'S2', key: 'accepted' },
      title: 'Phase 2: accept.',
      text: 'Two of three: “Ann” is chosen here.',
      tone: 'ok',
    },
    { at: { type: 'completed' }, title: 'Only now does Ann know.', text: 'A majority has replied.' },
  ],
  verdict: () => [
    'Ann gets the seat after two round trips.',
    'No acceptor reported a value, so she proposed her own.',
  ],
  caption:
    'One ballot without competition. S3 gets the same messages, but two of three acceptors are enough.',
  checks: [{ expect: [run.returns('ann-books', 'Ann'), run.has({ type: 'sent', kind: 'prepare' }, 3)] }],
});

export const overlap = picture.quorums({
  servers: ACCEPTORS,
  icon: 'database',
  groups: [
    { label: 'Accepted “Ann”', chip: '“Ann”', start: ['S1', 'S2'] },
    { label: 'Answer Bob’s prepare', chip: 'promise', start: ['S2', 'S3'], size: 2, tone: 'plain' },
  ],
  variant: ({ first, second }) => ({
    ...variants.crashed,
    script: [
      ...getOthers(first.members).map((name) => lose(message('ann', name, 'accept'))),
      ...getOthers(second.members).map((name) => ({ at: 0, command: cut(bothWays('bob', name)) })),
    ],
  }),
  properties,
  describe: (server, { shared }) => (shared.includes(server) ? { text: 'reports “Ann”' } : null),
  verdict({ first }, facts) {
    if (facts && getProposedValue(facts, 2) === 'Bob')
      return ['Bob hears of no value, and gets the seat.', 'That is safe, because “Ann” was never chosen.'];
    return first.isQuorum
      ? ['“Ann” is chosen, and Bob finds it.', 'At least one acceptor is in both groups.']
      : ['“Ann” wasn’t chosen, but Bob adopts it.', 'From his side, it might have been.'];
  },
  caption: 'Press + to change the groups, and try to hide a chosen value from Bob.',
  checks: [
    { where: ({ first }) => first.isQuorum, expect: [run.returns('bob-books', 'Ann')] },
    { where: ({ shared }) => shared.length === 0, expect: [run.returns('bob-books', 'Bob')] },
    { expect: [run.satisfies(ONE_VALUE)] },
  ],
});

/** From a prepare request until the proposer has the promises, and sends its accept request. */
const PHASE_US = 150 * ms;

/** Both proposers start at once, and the network delays each request until its turn. Neither tries again. */
const race = (mutant: string, at: Readonly<Record<'P1' | 'A1' | 'P2' | 'A2', number>>): Variant => ({
  knobs: { crashes: false, 'bob-starts': 0 },
  params: { mutant, maxBallot: 2 },
  script: ACCEPTORS.flatMap((name) => [
    inFlight(delay(message('ann', name, 'prepare'), at.P1)),
    inFlight(delay(message('ann', name, 'accept'), at.A1 - at.P1 - PHASE_US)),
    inFlight(delay(message('bob', name, 'prepare'), at.P2)),
    inFlight(delay(message('bob', name, 'accept'), at.A2 - at.P2 - PHASE_US)),
  ]),
});

function describeRace(facts: PictureRun, keepsPromises: boolean): Wording {
  if (facts.status === 'violated')
    return [
      'The seat is sold twice.',
      'Ann’s accept came after Bob’s prepare, so the answer that he got was out of date.',
    ];
  if (getProposedValue(facts, 2) === 'Ann')
    return [
      'The seat is Ann’s.',
      'Her accept came before Bob’s prepare, so he found her name and adopted it.',
    ];
  return [
    'The seat is Bob’s.',
    keepsPromises
      ? 'At Bob’s prepare, the acceptors promised to reject older ballots, such as Ann’s.'
      : 'Ann’s accept came last, when the acceptors had already accepted Bob’s newer ballot.',
  ];
}

/** All acceptors get each request at the same time, so S1 stands for them all. */
const drawRace = (
  keepsPromises: boolean,
  claim: Pick<Parameters<typeof picture.interleaving>[0], 'caption' | 'checks'>,
) =>
  picture.interleaving({
    actors: [
      { label: 'Ann', icon: 'server' },
      { label: 'Bob', icon: 'server' },
    ],
    steps: {
      P1: { actor: 0, label: 'Ann’s #1', word: 'prepare' },
      A1: { actor: 0, label: 'Ann’s #1', word: 'accept' },
      P2: { actor: 1, label: 'Bob’s #2', word: 'prepare' },
      A2: { actor: 1, label: 'Bob’s #2', word: 'accept' },
    },
    start: 'P1 P2 A1 A2',
    stepUs: 300 * ms,
    variant: (at) => race(keepsPromises ? 'none' : 'promises-nothing', at),
    properties,
    describe({ tag, before, after, run: facts }) {
      const ballot = tag === 'P1' || tag === 'A1' ? 1 : 2;
      const [found, accepted] = [before, after].map((view) => getDisk(view, 'S1').accepted?.at(-1));
      const isPrepared = getProposedValue(facts, ballot) !== undefined;
      if (tag === 'P1' || tag === 'P2') {
        if (!isPrepared) return { text: 'Rejected: promised #2', tone: 'plain' };
        if (found) return { text: `Finds “${found.value}”, and adopts it` };
        return { text: 'Finds no value' };
      }
      if (!isPrepared) return { text: 'Never sent' };
      if (accepted?.n !== ballot)
        return {
          text: `Rejected: ${keepsPromises ? 'promised #2' : '#2 is accepted'}`,
          tone: 'plain',
        };
      return found && found.value !== accepted.value
        ? { text: `${accepted.value} gets the seat too`, tone: 'harm' }
        : { text: `${accepted.value} ${found ? 'keeps' : 'gets'} the seat`, tone: 'ok' };
    },
    state: {
      label: 'acceptors',
      read({ after }) {
        const { promised, accepted = [] } = getDisk(after, 'S1');
        const last = accepted.at(-1);
        const value: Token = last
          ? { text: formatProposal(last), tone: last.value === accepted[0]?.value ? 'stored' : 'harm' }
          : { text: 'no value', look: 'hole' };
        return keepsPromises ? [{ text: `promised #${promised}` }, value] : [value];
      },
    },
    harm: 'Seat sold twice',
    verdict: (facts) => describeRace(facts, keepsPromises),
    ...claim,
  });

export const withoutPromises = drawRace(false, {
  caption: 'Each step reaches all three acceptors. Drag a step, or pick an order.',
  checks: [
    { at: { order: ['P1 P2 A1 A2', 'P2 P1 A1 A2'] }, expect: [run.violates(ONE_VALUE)] },
    { expect: [run.hasStatus('ok')], count: 4 },
  ],
});

export const withPromises = drawRace(true, {
  caption: 'The same six orders, with promises.',
  checks: [
    { expect: [run.hasStatus('ok')] },
    { at: { order: 'P1 A1 P2 A2' }, expect: [run.returns('bob-books', 'Ann')] },
    {
      expect: [run.returns('bob-books', 'Bob'), run.has({ type: 'delivered', to: 'ann', kind: 'rejection' })],
      count: 5,
    },
  ],
});

/** Just before Ann's timeout, after which she starts ballot 3. */
const BEFORE_RETRY_US = 990 * ms;

export const highestBallot = picture.quorums({
  controls: {
    mutant: control.choice('Adopt', { none: 'highest ballot', 'takes-any-value': 'last reply' }, 'none'),
  },
  servers: ACCEPTORS,
  icon: 'database',
  groups: [
    {
      label: 'Chose “Bob” in #2',
      chip: '“Bob”',
      start: ['S2', 'S3'],
      always: ['S2', 'S3'],
      never: ['S1'],
      tone: 'ok',
    },
    { label: 'Answer prepare #3', chip: 'promise', start: ['S1', 'S2'], size: 2, tone: 'plain' },
  ],
  variant: ({ mutant, second }) => ({
    ...variants.faultFree,
    params: { mutant, maxBallot: 3 },
    script: [
      ...['S2', 'S3'].map((name) => lose(message('ann', name, 'accept'))),
      { at: 0, command: cut(bothWays('bob', 'S1')) },
      ...getOthers(second.members).map((name) => lose(message('ann', name, 'prepare', 2))),
      inFlight(delay(message('S1', 'ann', 'promise', 2), 20 * ms)),
    ],
  }),
  describe(server, _, facts) {
    const proposal = facts && getDisk(facts.viewAt(BEFORE_RETRY_US), server).accepted?.at(-1);
    return proposal ? { text: formatProposal(proposal) } : null;
  },
  verdict({ mutant, second }, facts) {
    if (facts?.status === 'violated')
      return ['The seat is sold twice.', 'S1 replied last, with a value that was never chosen.'];
    if (mutant !== 'none') return ['Ballot #3 proposes “Bob”, by luck.', 'What if S1 answers?'];
    return second.members.includes('S1')
      ? ['Ballot #3 proposes “Bob”.', 'It hears of both values, and #2 is higher than #1.']
      : ['Ballot #3 proposes “Bob”.', 'Both acceptors report that value.'];
  },
  caption: 'Let Ann adopt the last reply instead. Then press + to change who answers.',
  checks: [
    {
      where: ({ mutant }) => mutant === 'none',
      expect: [run.returns('ann-books', 'Bob'), run.hasStatus('ok')],
    },
    {
      where: ({ mutant, second }) => mutant !== 'none' && second.members.includes('S1'),
      expect: [run.violates(ONE_VALUE)],
    },
  ],
});

const rejection = (to: string) => ({ type: 'sent', from: 'S2', to, kind: 'rejection' }) as const;

export const duel = picture.timeline({
  variant: { knobs: { crashes: false, latency: 100, 'bob-starts': 220 } },
  lanes: ['ann', 'S2', 'bob'],
  messages: { prepare: true, accept: ({ body }) => `accept #${(body as Proposal).n}` },
  until: { type: 'delivered', from: 'ann', to: 'S2', kind: 'accept', nth: 2 },
  marks: [{ at: { type: 'sent', from: 'S2', kind: 'rejection' }, icon: 'wrong', tone: 'plain' }],
  notes: [
    { at: rejection('ann'), title: '#1 is rejected.', text: 'S2 has promised #2.', tone: 'plain' },
    { at: rejection('bob'), title: '#2 is rejected.', text: 'S2 has promised #3.', tone: 'plain' },
  ],
  verdict: () => [
    'Nobody ever gets the seat.',
    'Each prepare arrives just before the other proposer’s accept.',
  ],
  caption:
    'Every message arrives, and no server fails. S1 and S3 see the same as S2, and the replies aren’t drawn.',
  checks: [{ expect: [run.hasFacts({ owner: null }), run.has({ type: 'dropped' }, 0)] }],
});

export const forgottenPromise = still({
  checks: [
    {
      quote: 'S1 accepted “Ann” and then “Bob”.',
      expect: [now.node('S1', { durable: { accepted: [{ value: 'Ann' }, { value: 'Bob' }] } })],
    },
    {
      quote: 'S2 accepted “Bob”, forgot its promise, and then accepted “Ann”.',
      expect: [
        now.node('S2', {
          durable: {
            accepted: [
              { n: 2, value: 'Bob' },
              { n: 1, value: 'Ann' },
            ],
          },
        }),
        run.inOrder(
          { type: 'sent', kind: 'promise', from: 'S2', to: 'bob' },
          { type: 'crashed', node: 'S2' },
        ),
        run.inOrder({ type: 'restarted', node: 'S2' }, { type: 'persisted', node: 'S2', contains: 'Ann' }),
      ],
    },
    {
      quote: 'So each name had a majority.',
      expect: [run.hasFacts({ chosen: ['Bob', 'Ann'] })],
    },
  ],
});
