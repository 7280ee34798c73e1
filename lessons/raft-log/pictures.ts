import { bothWays, cut, heal, lose, message, ms, run, type Variant } from '#/course/author';
import { control, type LogRow, type PictureRun, picture } from '#/course/author/pictures';
import type { View } from '#/engine/sim';
import * as variants from './scenario';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const COMMITTED = { text: 'known to be committed', tone: 'ok', look: 'solid' } as const;
const STORED = { text: 'stored', tone: 'stored' } as const;
const legend = [COMMITTED, STORED];

/** Whether a client of a crashed leader gets an answer is beside the point. */
const properties = ['an acknowledged write is kept', 'leader completeness'];

const elected = (node: string) => ({ type: 'persisted', node, key: 'leaderships' }) as const;
const logWrite = (node: string, nth: number) => ({ type: 'persisted', node, key: 'log', nth }) as const;

/** Returns a reader of these servers' logs. An entry shows either its command or only its term. */
const readLogs =
  (names: readonly string[], shows: 'command' | 'term') =>
  ({ nodes }: View): LogRow[] =>
    nodes
      .filter(({ id }) => names.includes(id))
      .map(({ id, log, status, facts }) => {
        const role =
          status === 'crashed' ? 'crashed' : (facts.find(({ name }) => name === 'role')?.value ?? '');
        return {
          label: id,
          icon: role === 'crashed' || role === 'leader' ? role : 'server',
          note: role === id ? '' : role,
          entries: (log?.cells ?? []).map(({ term, label, committed }) => ({
            ...(committed ? COMMITTED : STORED),
            term,
            ...(shows === 'term' ? { text: String(term) } : { text: label, detail: `term ${term}` }),
          })),
        };
      });

export const replication = picture.logs({
  variant: { knobs: { down: 0 } },
  rows: readLogs(SERVERS, 'command'),
  legend,
  steps: [
    { at: logWrite('S1', 2), title: 'S1 appends “pizza”.', text: 'One copy isn’t enough, so Alice waits.' },
    { at: logWrite('S3', 2), title: 'S2 and S3 store it.', text: 'The messages to S4 and S5 were lost.' },
  ],
  at: { type: 'completed', op: 'alice-writes' },
  verdict: () => [
    'Three of five have it, so S1 answers Alice.',
    'S2 and S3 will learn from the next heartbeat that it is committed.',
  ],
  caption: 'Each row is one server’s log. The leader waits for a majority, not for every server.',
  checks: [
    {
      expect: [
        run.inOrder({ type: 'completed', op: 'alice-writes' }, logWrite('S4', 2)),
        run.hasStatus('ok'),
      ],
    },
  ],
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
      label: 'S4’s voters',
      chip: 'voter',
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
        '“pizza” is safe: S4 can’t win.',
        `${shared[0]} has “pizza”, and refuses a candidate without it.`,
      ];
    return first.isQuorum
      ? ['S4 wins, and erases a confirmed write.', `${shared[0]} had “pizza”, but voted without comparing.`]
      : [
          'No confirmed write is lost.',
          'S4 wins and erases “pizza”, but with two copies, Alice had no answer yet.',
        ];
  },
  caption:
    'Press + to change the groups, and try to get S4 elected. Once three servers have “pizza”, every majority of voters includes one of them.',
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

const fromS4 = ['S2', 'S3', 'S5'].map((to) => ({ from: 'S4', to }));
/** S4's first election goes unheard, so S3 wins the next. Alice hears only from S1. */
const s3Wins: Variant = {
  script: [
    ...(variants.storedOnTwo.script ?? []),
    { at: 500 * ms, command: cut([...fromS4, { from: 'S3', to: 'alice' }]) },
    { when: elected('S3'), command: heal(fromS4) },
  ],
};

export const eitherWay = picture.logs({
  controls: {
    winner: control.choice('Next leader', { S4: 'S4, without “pizza”', S3: 'S3, with “pizza”' }, 'S4'),
  },
  variant: ({ winner }) => (winner === 'S4' ? variants.storedOnTwo : s3Wins),
  properties,
  rows: readLogs(SERVERS, 'command'),
  legend,
  at: { type: 'completed', op: 'bob-reads' },
  verdict: (facts) =>
    hasWon(facts, 'S4')
      ? ['No confirmed write is lost.', 'Alice got no answer, so S4 may replace her “pizza”, also on S3.']
      : ['Alice’s write takes effect.', 'Alice got no answer, but S3 has copied “pizza” to the others.'],
  caption: 'Only S1 and S3 had “pizza” when S1 crashed. Alice sees the same timeout in both runs.',
  checks: [
    { expect: [run.endsWith('alice-writes', 'unknown'), run.hasStatus('ok')] },
    { at: { winner: 'S4' }, expect: [run.returns('bob-reads', 0)] },
    { at: { winner: 'S3' }, expect: [run.returns('bob-reads', 'pizza'), run.has(elected('S3'))] },
  ],
});

const readRepair = readLogs(['leader', 'e'], 'term');
const replyFromE = (nth: number) => ({ type: 'sent', from: 'e', kind: 'Appended', message: nth }) as const;

export const repair = picture.logs({
  extraScenario: 'raft-figure-7',
  variant: {},
  rows(view, facts) {
    const [leader, now] = readRepair(view) as [LogRow, LogRow];
    const [, before] = readRepair(facts.viewAt(elected('leader'))) as [LogRow, LogRow];
    const from = 1 + leader.entries.findIndex((entry, i) => entry?.text !== before.entries[i]?.text);
    const isRepaired = now.entries[from - 1]?.text === leader.entries[from - 1]?.text;
    return [
      { ...leader, label: 'Leader' },
      {
        ...before,
        label: 'Follower',
        note: 'before',
        span: { from, until: before.entries.length, text: 'differ', tone: 'waiting' },
      },
      {
        ...now,
        label: 'Follower',
        note: 'now',
        span: isRepaired
          ? { from, until: now.entries.length, text: 'copied from the leader', tone: 'ok' }
          : null,
      },
    ];
  },
  legend,
  indexLabel: 'index',
  steps: [
    {
      at: elected('leader'),
      title: 'A new leader sends entry 11.',
      text: 'It says: the entry before it has index 10 and term 6.',
    },
    {
      at: replyFromE(1),
      title: 'The follower refuses.',
      text: 'Its log ends at index 7. The leader tries again from there.',
    },
    {
      at: replyFromE(2),
      title: 'The follower refuses again.',
      text: 'Its entry 7 has term 4, and the leader’s has term 5.',
    },
  ],
  at: { type: 'persisted', node: 'e', key: 'log', append: false },
  verdict: () => [
    'The logs match at index 5.',
    'The follower deletes its entries after that, and takes the leader’s.',
  ],
  caption:
    'Each box shows the term of its entry. The follower’s entries 6 and 7 were never committed, so they may go.',
  checks: [{ expect: [{ node: 'e', list: 'log', length: 11 }, run.satisfies('leader completeness')] }],
});

const readTerms = readLogs(SERVERS, 'term');

export const olderTerm = picture.logs({
  extraScenario: 'raft-figure-8',
  controls: {
    mutant: control.choice(
      'S1 commits',
      { 'counts-old-terms': 'any majority', none: 'own term (Raft)' },
      'counts-old-terms',
    ),
  },
  variant: ({ mutant }) => ({ knobs: { mutant } }),
  properties: ['leader completeness'],
  rows(view, facts) {
    const before = readTerms(facts.viewAt(logWrite('S4', 1)));
    return readTerms(view).map((row, i) => ({
      ...row,
      entries: row.entries.map((entry, k) => {
        const old = before[i]?.entries[k];
        const isReplaced = old && entry && old.text !== entry.text;
        const tone = facts.status === 'violated' ? 'harm' : 'waiting';
        return (
          entry && {
            ...entry,
            text: `term ${entry.text}`,
            ...(isReplaced && { tone, detail: `was term ${old.text}` }),
          }
        );
      }),
    }));
  },
  legend: [
    ...legend,
    { text: 'replaced', tone: 'waiting' },
    { text: 'confirmed, yet replaced', tone: 'harm' },
  ],
  steps: [
    {
      at: elected('S1'),
      title: 'S1 leads term 4.',
      text: 'Its entry of term 2 is on two servers. S5 has one of term 3 in that place.',
    },
    {
      at: 265 * ms,
      title: 'S1 copies the old entry to S3 and S4.',
      text: 'Four of five servers have it. May S1 confirm it?',
    },
    {
      at: elected('S5'),
      title: 'S1 crashes, and S5 wins.',
      text: 'Its log ends in term 3, and its voters’ logs end in term 2.',
    },
  ],
  at: 480 * ms,
  verdict: (facts) =>
    facts.status === 'violated'
      ? ['A confirmed entry is erased.', 'Four servers had the entry of term 2, and S5 has replaced it.']
      : ['No confirmed entry is lost.', 'The old entry is erased, but S1 was still waiting to confirm it.'],
  caption: 'S5 overwrites the old entry under both rules. They differ in whether S1 has promised to keep it.',
  checks: [
    {
      at: { mutant: 'counts-old-terms' },
      expect: [run.violates('leader completeness'), run.inOrder({ type: 'completed' }, elected('S5'))],
    },
    {
      at: { mutant: 'none' },
      expect: [run.hasStatus('ok'), run.inOrder(elected('S5'), { type: 'completed' })],
    },
    { expect: [run.has({ type: 'persisted', node: 'S3', key: 'log', append: false })] },
  ],
});

export const staleRead = picture.history({
  controls: {
    check: control.choice('Before a read, S1', { skips: 'asks nobody', asks: 'asks a majority' }, 'skips'),
  },
  history: ({ check }) => ({
    run: {
      ...variants.faultFree,
      params: { mutant: check === 'skips' ? 'reads-without-quorum' : 'none', retriesWrites: true },
      script: [{ at: 300 * ms, command: cut(bothWays('S1', 'S2', 'S3', 'S4', 'S5')) }],
      workload: [
        { id: 'bob-writes', at: 800 * ms, node: 'bob', op: { f: 'write', value: 1 } },
        { id: 'alice-reads', at: 900 * ms, node: 'alice', op: { f: 'read' } },
      ],
    },
  }),
  verdict: ({ isAllowed }) =>
    isAllowed
      ? ['Alice reads the new value.', 'S1 gets no majority and stays silent, so she tries other servers.']
      : ['Alice reads a stale value.', 'S1 doesn’t know that a new leader has committed Bob’s write.'],
  caption:
    'S1 is cut off from the other servers, but Alice can still reach it. She asks after Bob’s write was confirmed.',
  checks: [
    { at: { check: 'skips' }, expect: [run.returns('alice-reads', 0), run.hasStatus('violated')] },
    { at: { check: 'asks' }, expect: [run.returns('alice-reads', 1), run.hasStatus('ok')] },
  ],
});
