import { bothWays, crash, cut, lose, message, ms, not, now, restart, run, used } from '#/course/author';
import { control, type LogRow, type PictureRun, picture, still } from '#/course/author/pictures';
import { getNodeState } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { getLog } from '#/protocols/raft/cluster-state';
import { getEntryId } from '#/protocols/raft/commit';
import type { Commit } from '#/protocols/raft/safety';
import type { ServerState } from '#/protocols/raft/state';
import * as variants from './scenario';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const COMMITTED = { text: 'committed', tone: 'ok', look: 'solid' } as const;
const STORED = { text: 'not yet', tone: 'stored' } as const;
const legend = [COMMITTED, STORED];

/** Whether a client of a crashed leader gets an answer is beside the point. */
const properties = ['an acknowledged write is kept', 'leader completeness'];

const elected = (node: string, nth = 1) => ({ type: 'persisted', node, key: 'leaderships', nth }) as const;
const storesPizza = (node: string) => ({ type: 'persisted', node, key: 'log', contains: 'pizza' }) as const;

/** Returns a reader of these servers' logs. As on the stage, all copies of an entry turn green at its commit. */
const readLogs =
  (names: readonly string[]) =>
  (view: View, facts: PictureRun): LogRow[] => {
    const committedIds = facts
      .effects<Commit['value']>('applied')
      .filter(({ at }) => at <= view.at)
      .map(({ value }) => getEntryId(value.entry));
    return view.nodes
      .filter(({ id }) => names.includes(id))
      .map((server) => {
        const role = server.status === 'crashed' ? 'crashed' : getNodeState<ServerState>(server)?.role;
        const isMarked = role === 'crashed' || role === 'leader';
        return {
          label: server.id,
          icon: isMarked ? role : 'server',
          note: isMarked ? role : '',
          entries: getLog(server).map((entry) => {
            const look = committedIds.includes(getEntryId(entry)) ? COMMITTED : STORED;
            const term = `term ${entry.term}`;
            return { ...look, text: entry.f === 'write' ? 'pizza' : 'no-op', detail: term };
          }),
        };
      });
  };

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

export const staleRead = picture.logs({
  controls: { asks: control.toggle('S1 checks with a majority', false) },
  variant: ({ asks }) => ({
    ...variants.faultFree,
    // S2 replaces S1, as in the puzzle.
    seed: 72,
    params: { mutant: asks ? 'none' : 'reads-without-quorum', retriesWrites: true },
    script: [{ at: 395 * ms, command: cut(bothWays('S1', ...getOthers(['S1']), 'alice')) }],
    workload: [
      // From this read, Bob learns to ask S1.
      { id: 'bob-finds-leader', at: 250 * ms, node: 'bob', op: { f: 'read' } },
      { id: 'alice-writes', at: 700 * ms, node: 'alice', op: { f: 'write', value: 'pizza' } },
      { id: 'bob-reads', at: 1200 * ms, node: 'bob', op: { f: 'read' } },
    ],
  }),
  rows: (view, facts) =>
    readLogs(SERVERS.filter((name) => hasWon(facts, name)))(view, facts).map((row) => ({
      ...row,
      note: row.label === 'S1' ? 'old leader, cut off' : 'new leader',
    })),
  at: { type: 'completed', op: 'bob-reads' },
  verdict: (facts) =>
    facts.status === 'violated'
      ? ['Bob sees no order.', 'S1 answers from a log without “pizza”.']
      : ['Bob sees the pizza.', 'S1 gets no majority and stays silent, so Bob tries other servers.'],
  caption: 'S2 has told Alice “saved”. Then Bob asks S1.',
  checks: [
    {
      expect: [
        run.has(elected('S2')),
        run.inOrder(
          { type: 'completed', op: 'alice-writes', outcome: 'ok' },
          { type: 'invoked', op: 'bob-reads' },
        ),
      ],
    },
    { at: { asks: false }, expect: [run.returns('bob-reads', 0), run.hasStatus('violated')] },
    { at: { asks: true }, expect: [run.returns('bob-reads', 'pizza'), run.hasStatus('ok')] },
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
  legend,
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

const crashOfS3 = { type: 'crashed', node: 'S3' } as const;

export const olderTerm = picture.logs({
  controls: { countsOld: control.toggle('Bug: count copies of old entries', true) },
  // With one entry per message, “pizza” can arrive without the no-op that follows it.
  variant: ({ countsOld }) => ({
    params: { mutant: countsOld ? 'counts-old-terms' : 'none', maxEntries: 1 },
    script: [
      ...rivalEntries,
      { when: storesPizza('S5'), command: cut(['S2', 'S4', 'S5'].map((to) => ({ from: 'S3', to }))) },
      { when: storesPizza('S5'), afterUs: 25 * ms, command: crash('S3') },
      { when: storesPizza('S5'), afterUs: 25 * ms, command: restart('S4') },
    ],
  }),
  properties,
  rows(view, facts) {
    const rows = readLogs(SERVERS)(view, facts);
    return rows.map((row) => {
      const stored = facts.find(storesPizza(row.label));
      const server = view.nodes.find(({ id }) => id === row.label);
      const hasPizza = server && getLog(server).some(({ f }) => f === 'write');
      return stored && stored.at <= view.at && !hasPizza
        ? { ...row, icon: 'wrong', note: '“pizza” erased' }
        : row;
    });
  },
  legend,
  steps: [
    {
      at: elected('S3'),
      title: 'S3 leads term 3.',
      text: 'It has “pizza” from term 1, where S4 has a no-op from term 2.',
    },
    {
      at: crashOfS3,
      title: 'S3 copies “pizza”, and crashes.',
      text: 'Four servers have it. Only with the bug does S3 tell Alice “saved”.',
    },
    {
      at: elected('S4', 2),
      title: 'S4 is back, and wins term 5.',
      text: 'Its log ended in term 2, which beats the term 1 of S2 and S5.',
    },
  ],
  verdict: (facts) =>
    facts.status === 'violated'
      ? ['A “saved” write is lost.', 'S4 has replaced “pizza” on every running server.']
      : ['No promise is broken.', 'S4 has replaced “pizza”, but Alice was never told “saved”.'],
  caption: 'Step to the end, and then switch the bug off.',
  checks: [
    {
      at: { countsOld: true },
      expect: [run.endsWith('alice-writes', 'ok'), run.violates('leader completeness')],
    },
    { at: { countsOld: false }, expect: [run.endsWith('alice-writes', 'unknown'), run.hasStatus('ok')] },
    { expect: [run.inOrder(storesPizza('S2'), crashOfS3), run.returns('bob-reads', 0)] },
  ],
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
      quote: 'and has overwritten S2’s copy.',
      expect: [
        run.has({ type: 'persisted', node: 'S2', key: 'log', contains: 'pizza' }),
        now.node('S2', { durable: { log: [{ term: 1 }, { term: 2 }] } }),
      ],
    },
    {
      quote: 'Each box is a log entry, and those without a pizza are empty (no-ops).',
      expect: [
        now.node('S1', { durable: { log: [{ f: 'no-op' }, { value: 'pizza' }] } }),
        ...['S2', 'S3'].map((node) => now.node(node, { durable: { log: [{ f: 'no-op' }, { f: 'no-op' }] } })),
      ],
    },
  ],
});

export const refusedVote = still({
  checks: [
    {
      quote: 'S2 refused to vote for S3,',
      expect: [
        run.has({
          type: 'sent',
          kind: 'Vote',
          from: 'S2',
          to: 'S3',
          contains: { term: 3, voteGranted: false },
        }),
      ],
    },
    {
      quote: 'and won the next election.',
      expect: [now.node('S2', { state: { role: 'leader', currentTerm: 4 } })],
    },
    {
      quote: 'Now S3 has a copy of S2’s log, with the pizza.',
      expect: [
        ...['S2', 'S3'].map((node) =>
          now.node(node, { durable: { log: [{ term: 2 }, { term: 2, value: 'pizza' }, { term: 4 }] } }),
        ),
      ],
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
    { quote: 'S3 leads term 4.', expect: [now.node('S3', { state: { role: 'leader', currentTerm: 4 } })] },
    {
      quote: 'Its no-op of term 2 will replace',
      expect: [
        now.node('S3', { durable: { log: [{}, { term: 2, f: 'no-op' }, { term: 4 }] } }),
        now.waiting({ kind: 'AppendEntries', from: 'S3', to: 'S1' }),
        now.waiting({ kind: 'AppendEntries', from: 'S3', to: 'S2' }),
        run.violates('leader completeness'),
      ],
    },
    {
      quote: 'both copies of the “saved” pizza.',
      expect: [
        now.node('S1', { durable: { log: [{}, { term: 1, value: 'pizza' }, {}] } }),
        now.node('S2', { durable: { log: [{}, { term: 1, value: 'pizza' }] } }),
        run.endsWith('alice-writes', 'ok'),
      ],
    },
  ],
});
