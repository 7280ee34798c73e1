import { cut, heal, ms, run } from '#/course/author';
import { control, type LogRow, picture } from '#/course/author/pictures';
import type { View } from '#/engine/sim';
import { aliceWrites, aroundS1, elected, legend, logWrite, readLogs, steadyLinks } from '../picture-parts';

const readLog = (view: View, node: string) =>
  readLogs(view, 'term').find(({ label }) => label === node) as LogRow;
const replyFromE = (nth: number) => ({ type: 'sent', from: 'e', kind: 'Appended', message: nth }) as const;

export const repair = picture.logs({
  extraScenario: 'raft-figure-7',
  variant: {},
  rows(view, facts) {
    const [leader, follower] = [readLog(view, 'leader'), readLog(view, 'e')];
    const before = readLog(facts.viewAt(elected('leader')), 'e');
    const index = leader.entries.findIndex((entry, i) => entry?.text !== before.entries[i]?.text);
    const isRepaired = follower.entries[index]?.text === leader.entries[index]?.text;
    const span = { from: index + 1, until: follower.entries.length };
    return [
      { ...leader, label: 'Leader', note: '' },
      {
        ...follower,
        label: 'Follower',
        note: '',
        span: isRepaired
          ? { ...span, text: 'copied from the leader', tone: 'ok' }
          : { ...span, text: 'differ', tone: 'waiting' },
      },
    ];
  },
  columns: [4, 11],
  legend,
  indexLabel: 'index',
  steps: [
    { at: elected('leader'), title: 'The leader sends entry 11.', text: 'It follows index 10, of term 6.' },
    {
      at: replyFromE(1),
      title: 'The follower has no entry 10.',
      text: 'It refuses, and the leader goes back.',
    },
    { at: replyFromE(2), title: 'Entry 7 differs too.', text: 'Its term is 4 here, and 5 at the leader.' },
  ],
  at: { type: 'persisted', node: 'e', key: 'log', append: false },
  verdict: () => ['The logs match at index 5.', 'The follower replaces the rest with the leader’s entries.'],
  caption: 'Each box shows the term of its entry. The leader goes back until the two logs match.',
  checks: [{ expect: [{ node: 'e', list: 'log', length: 11 }, run.satisfies('leader completeness')] }],
});

export const upToDate = picture.logs({
  extraScenario: 'raft-three',
  controls: { compares: control.toggle('Voters compare logs', false) },
  // S3 misses the write, and asks for votes first after S1 is cut off.
  variant: ({ compares }) => ({
    rules: steadyLinks,
    params: { mutant: compares ? 'none' : 'votes-for-any-log' },
    workload: [aliceWrites],
    script: [
      { at: 220 * ms, command: cut([{ from: 'S1', to: 'S3' }]) },
      { at: 335 * ms, command: cut(aroundS1) },
      { at: 900 * ms, command: heal(aroundS1) },
    ],
  }),
  properties: ['an acknowledged write is kept', 'leader completeness'],
  rows: (view) => readLogs(view, 'command'),
  legend,
  steps: [
    {
      at: { type: 'completed', op: 'write' },
      title: '“pizza” is committed without S3.',
      text: 'Then S1 is cut off, and S3 asks for votes.',
    },
  ],
  at: 890 * ms,
  verdict: (facts) =>
    facts.find(elected('S3'))
      ? ['S3 wins, and erases “pizza” on S2.', 'S2 voted for a log that lacks a committed entry.']
      : ['“pizza” is safe.', 'S2 refuses S3, wins a later term, and sends S3 the entry.'],
  caption: 'S3 needs S2’s vote, and S2 has the committed entry. S1 is still cut off in the last step.',
  checks: [
    { expect: [run.endsWith('write', 'ok')] },
    { at: { compares: false }, expect: [run.has(elected('S3')), run.violates('leader completeness')] },
    {
      at: { compares: true },
      expect: [run.has(elected('S3'), 0), run.has(elected('S2')), run.hasStatus('ok')],
    },
  ],
});

export const olderTerm = picture.logs({
  extraScenario: 'raft-figure-8',
  controls: { ownTerm: control.toggle('Count only own entries', false) },
  variant: ({ ownTerm }) => ({ knobs: { mutant: ownTerm ? 'none' : 'counts-old-terms' } }),
  properties: ['leader completeness'],
  rows(view, facts) {
    // A crashed server no longer shows what it had committed.
    const hasCommitted = readLog(facts.viewAt(265 * ms), 'S1').entries[1]?.tone === 'ok';
    const span = { from: 2, until: 2, text: 'committed', tone: 'harm' } as const;
    return readLogs(view, 'term').map((row) =>
      row.label === 'S1' ? { ...row, span: hasCommitted && row.note === 'crashed' ? span : null } : row,
    );
  },
  legend,
  indexLabel: 'index',
  steps: [
    { at: elected('S1'), title: 'S1 leads term 4.', text: 'At index 2, S1 has term 2, and S5 has term 3.' },
    { at: 265 * ms, title: 'S1 copies entry 2 to S3 and S4.', text: 'A majority has it. Is it committed?' },
    { at: elected('S5'), title: 'S1 fails, and S5 wins.', text: 'Its last term, 3, beats the voters’ 2.' },
  ],
  at: 480 * ms,
  verdict: (facts) =>
    facts.status === 'violated'
      ? ['A committed entry is erased.', 'S1 had applied entry 2, and S5 has replaced it.']
      : ['No committed entry is lost.', 'S5 replaces entry 2, but S1 had not committed it.'],
  caption: 'Each box shows the term of its entry. S5 replaces entry 2 under both rules.',
  checks: [
    {
      at: { ownTerm: false },
      expect: [run.violates('leader completeness'), run.inOrder({ type: 'completed' }, elected('S5'))],
    },
    {
      at: { ownTerm: true },
      expect: [run.hasStatus('ok'), run.inOrder(elected('S5'), { type: 'completed' })],
    },
    {
      expect: [run.inOrder(logWrite('S4', 1), { type: 'persisted', node: 'S3', key: 'log', append: false })],
    },
  ],
});
