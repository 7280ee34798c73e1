import { constantLatency, crash, ms, run } from '#/course/author';
import { control, picture } from '#/course/author/pictures';
import type { EntryOf } from '#/engine/sim';
import { aliceReads, aliceWrites, legend, readLogs, steadyLinks } from '../picture-parts';

const getRound = ({ body }: EntryOf<'sent'>) => (body as { round: number }).round;
const reply = (nth: number) =>
  ({ type: 'delivered', from: 'S2', to: 'S1', kind: 'Appended', message: nth }) as const;
const request = { type: 'delivered', kind: 'request' } as const;

export const round = picture.timeline({
  extraScenario: 'raft-three',
  // The read arrives while the reply to a heartbeat is on its way.
  variant: {
    rules: [
      ...steadyLinks,
      { from: 'S2', to: 'S1', rules: constantLatency(25 * ms) },
      { from: 'S3', to: 'S1', rules: constantLatency(45 * ms) },
    ],
    workload: [aliceReads(285)],
  },
  lanes: [{ node: 'alice', label: 'Alice' }, 'S1', 'S2'],
  from: 275 * ms,
  until: 342 * ms,
  messages: {
    request: 'get',
    answer: 'value',
    AppendEntries: (sent) => (sent.nth === 3 || sent.nth === 4 ? `round ${getRound(sent)}` : null),
    Appended: (sent) => (sent.nth === 3 || sent.nth === 4 ? `ok ${getRound(sent)}` : null),
  },
  notes: [
    {
      at: reply(3),
      row: 'S1',
      title: 'This reply is too old.',
      text: 'Round 0 began before the read.',
      tone: 'waiting',
    },
  ],
  verdict: () => [
    'S1 answers after round 1.',
    'S1 and S2 are a majority, so S1 still led when the read arrived.',
  ],
  caption:
    'S1 starts a new round of heartbeats for the read. The reply to an earlier round doesn’t count, even if it arrives later.',
  checks: [
    {
      expect: [
        run.inOrder(request, reply(3)),
        run.inOrder(reply(3), { type: 'sent', kind: 'answer' }),
        run.inOrder(reply(4), { type: 'completed' }),
        { node: 'S1', list: 'log', length: 1 },
        run.hasStatus('ok'),
      ],
    },
  ],
});

export const noOp = picture.logs({
  extraScenario: 'raft-three',
  controls: { hasNoOp: control.toggle('A leader starts with a no-op', false) },
  // S1 crashes after it has answered, before its next heartbeat.
  variant: ({ hasNoOp }) => ({
    rules: steadyLinks,
    params: { mutant: hasNoOp ? 'none' : 'skips-the-no-op' },
    workload: [aliceWrites, aliceReads(700)],
    script: [{ at: 335 * ms, command: crash('S1') }],
  }),
  properties: ['linearizable'],
  rows: (view) => readLogs(view, 'command'),
  legend,
  steps: [
    {
      at: 332 * ms,
      title: 'S1 confirms “pizza”, then crashes.',
      text: 'The followers don’t know that it is committed.',
    },
  ],
  at: { type: 'completed', op: 'read' },
  verdict: (facts) =>
    facts.status === 'violated'
      ? ['Alice reads the old value.', 'The new leader has “pizza”, but hasn’t applied it.']
      : ['Alice reads “pizza”.', 'Committing the new leader’s no-op has committed every entry before it.'],
  caption:
    'Alice writes, and then reads from the next leader. In both runs, a majority confirms that it leads.',
  checks: [
    { expect: [run.endsWith('write', 'ok'), run.has({ type: 'persisted', key: 'leaderships', nth: 2 })] },
    { at: { hasNoOp: false }, expect: [run.returns('read', 0), run.hasStatus('violated')] },
    { at: { hasNoOp: true }, expect: [run.returns('read', 'pizza'), run.hasStatus('ok')] },
  ],
});
