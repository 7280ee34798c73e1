import { crash, cut, lose, message, ms, not, now, restart, run, used } from '#/course/author';
import { control, type LogRow, type PictureRun, picture, still } from '#/course/author/pictures';
import { getNodeState } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { getLog } from '#/protocols/raft/cluster-state';
import { getTermTone } from '#/protocols/raft/scenes/server-marks';
import type { ServerState } from '#/protocols/raft/state';
import { hasPizza, isSaved, leads } from './conditions';
import * as variants from './scenario';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Whether a client of a crashed leader gets an answer is beside the point. */
const properties = ['an acknowledged write is kept', 'leader completeness'];

const elected = (node: string, nth = 1) => ({ type: 'persisted', node, key: 'leaderships', nth }) as const;
const storesPizza = (node: string) => ({ type: 'persisted', node, key: 'log', contains: 'pizza' }) as const;

/** Returns a reader of these servers' logs. As on the stage, an entry has its term's colour. */
const readLogs =
  (names: readonly string[]) =>
  (view: View): LogRow[] =>
    view.nodes
      .filter(({ id }) => names.includes(id))
      .map((server) => {
        const role = server.status === 'crashed' ? 'crashed' : getNodeState<ServerState>(server)?.role;
        const isMarked = role === 'crashed' || role === 'leader';
        return {
          label: server.id,
          icon: isMarked ? role : 'server',
          note: isMarked ? role : '',
          entries: getLog(server).map(({ f, term }) => ({
            text: f === 'write' ? 'pizza' : 'no-op',
            detail: `term ${term}`,
            tone: getTermTone(term),
          })),
        };
      });

const hasWon = (facts: PictureRun | null, node: string) => facts?.find(elected(node)) != null;
const getOthers = (members: readonly string[]) => SERVERS.filter((name) => !members.includes(name));

export const overlap = picture.quorums({
  controls: { compares: control.toggle('Voters compare logs', true) },
  servers: SERVERS,
  groups: [
    {
      label: 'Stored “pizza”',
      chip: '“pizza”',
      start: ['S1', 'S2', 'S3'],
      always: ['S1', 'S3'],
      never: ['S4'],
    },
    {
      label: 'Asked to vote for S4',
      chip: 'vote?',
      tone: 'plain',
      start: ['S3', 'S4', 'S5'],
      always: ['S4'],
      never: ['S1'],
      size: 3,
    },
  ],
  variant: ({ compares, first, second }) => ({
    knobs: { cut: 0, voters: compares ? 'none' : 'votes-for-any-log' },
    script: [
      { at: 395 * ms, command: cut(getOthers(first.members).map((to) => ({ from: 'S1', to }))) },
      ...getOthers([...second.members, 'S1']).map((name) => lose(message('S4', name, 'RequestVote'))),
    ],
  }),
  properties,
  describe(server, { shared, compares }) {
    if (server === 'S1') return { text: 'crashed', icon: 'crashed' };
    if (server === 'S4') return { text: 'candidate' };
    return shared.includes(server) ? { text: compares ? 'says no' : 'says yes' } : null;
  },
  verdict({ first, shared }, facts) {
    if (!hasWon(facts, 'S4'))
      return [
        first.isQuorum ? 'S4 can’t win.' : 'S4 can’t win with these voters.',
        `${shared[0]} has “pizza”, and refuses a candidate without it.`,
      ];
    return first.isQuorum
      ? ['S4 wins, and erases a committed write.', `${shared[0]} had “pizza”, but voted without comparing.`]
      : ['S4 wins, but breaks no promise.', 'Two copies are no majority, so Alice was never told “saved”.'];
  },
  caption: 'Try to get S4 elected. Press + to change who has “pizza”, or who is asked.',
  checks: [
    {
      where: ({ first, compares }) => compares && first.isQuorum,
      expect: [run.has(elected('S4'), 0), run.returns('bob-reads', 'pizza')],
    },
    { where: ({ first, compares }) => !compares && first.isQuorum, expect: [run.hasStatus('violated')] },
    {
      where: ({ shared }) => shared.length === 0,
      expect: [run.has(elected('S4')), run.endsWith('alice-writes', 'unknown')],
    },
  ],
});

/** Only S1 and S3 have “pizza”. S4 wins term 2, and is the only server to store its no-op. Then S3 wins term 3. */
const rivalEntries = [
  ...(variants.storedOnTwo.script ?? []),
  ...['S2', 'S3', 'S5'].map((to) => lose(message('S4', to, 'AppendEntries'))),
  { when: elected('S4'), afterUs: ms, command: crash('S4') },
];
const refusal = { type: 'sent', from: 'S4', to: 'S3', kind: 'Appended' } as const;

export const repair = picture.logs({
  variant: { script: [...rivalEntries, { when: elected('S3'), command: restart('S4') }] },
  properties,
  rows: readLogs(['S3', 'S4']),
  indexLabel: 'index',
  steps: [
    { at: elected('S3'), title: 'S3 sends entry 3.', text: 'It adds: “My entry 2 is from term 1.”' },
    {
      at: refusal,
      title: 'S4 refuses: its entry 2 is from term 2.',
      text: 'S3 goes back, and sends everything after entry 1.',
    },
  ],
  at: storesPizza('S4'),
  verdict: () => ['Entry 1 matches.', 'S4 deletes what follows it, and stores the leader’s entries.'],
  caption: 'Two of the five logs, just after S4 has restarted.',
  checks: [{ expect: [run.inOrder(refusal, storesPizza('S4')), run.returns('bob-reads', 'pizza')] }],
});

export const leaderWithoutPizza = still({
  checks: [
    {
      quote: 'One way to do it: S3 can’t hear S1.',
      expect: [
        used('cut S1 S3'),
        run.has({ type: 'sent', from: 'S1', to: 'S3', contains: 'pizza' }),
        run.has({ type: 'delivered', to: 'S3', contains: 'pizza' }, 0),
      ],
    },
    {
      quote: 'It leads term 2 without the pizza,',
      expect: [
        now.node('S3', { state: { role: 'leader', currentTerm: 2 } }),
        not(now.stores('S3', 'log', 'pizza')),
      ],
    },
    {
      quote: 'and Raj’s sushi has overwritten S2’s copy.',
      expect: [
        run.has({ type: 'persisted', node: 'S2', key: 'log', contains: 'pizza' }),
        now.node('S2', { durable: { log: [{ term: 2, value: 'sushi' }] } }),
      ],
    },
  ],
});

export const refusedVote = still({
  checks: [
    {
      quote: 'S3’s log is longer, but ends in term 1.',
      expect: [now.node('S3', { durable: { log: [{}, {}, { term: 1 }] } })],
    },
    {
      quote: 'S2’s ends in term 2, so S2 says no.',
      expect: [
        now.node('S2', { durable: { log: [{}, { term: 2 }] } }),
        run.has({ type: 'sent', kind: 'Vote', from: 'S2', to: 'S3', contains: false }),
      ],
    },
  ],
});

export const staleRead = still({
  checks: [
    {
      quote: 'S2 leads term 2, and has saved the pizza after its no-op.',
      expect: [
        leads('S2'),
        isSaved,
        now.node('S2', { durable: { log: [{}, { f: 'no-op' }, { term: 2, value: 'pizza' }] } }),
      ],
    },
    {
      quote: 'S1 still wears its crown, and tells Bob “no order”.',
      expect: [leads('S1'), not(hasPizza('S1')), now.waiting({ kind: 'answer', from: 'S1', to: 'bob' })],
    },
  ],
});

export const lateCommit = still({
  checks: [
    {
      quote: 'Alice got no answer in time,',
      expect: [run.has({ type: 'completed', op: 'alice-writes', observation: 'timeout' })],
    },
    {
      quote: 'and her order is committed two terms later.',
      expect: [
        now.node('S1', { durable: { log: [{}, { term: 1, value: 'pizza' }, { term: 3 }] } }),
        now.node('S1', { state: { currentTerm: 3, commitIndex: 3 } }),
        run.inOrder(
          { type: 'persisted', key: 'leaderships', contains: { term: 3, base: 0, terms: [1, 1] } },
          { type: 'sent', kind: 'answer', to: 'alice' },
        ),
      ],
    },
  ],
});

export const doomedCopies = still({
  checks: [
    {
      quote: 'Alice heard “saved”, but S3 has won term 4.',
      expect: [isSaved, now.node('S3', { state: { role: 'leader', currentTerm: 4 } })],
    },
    {
      quote: 'Its sushi of term 2 has replaced S1’s pizza of term 1.',
      expect: [now.node('S1', { durable: { log: [{}, { term: 2, value: 'sushi' }] } })],
    },
  ],
});

export const staleBalance = still({
  checks: [
    {
      quote: 'S2 has paid Alice in term 2.',
      expect: [
        run.returns('alice-withdraws', true),
        now.node('S2', { state: { role: 'leader', currentTerm: 2 } }),
      ],
    },
    {
      quote: 'S3 is still in term 1, and has told Bob “$100”.',
      expect: [
        now.node('S3', { state: { currentTerm: 1 } }),
        run.has({ type: 'completed', node: 'bob' }),
        run.violates('linearizable'),
      ],
    },
  ],
});
