import { bothWays, cut, lose, message, ms, run } from '#/course/author';
import { control, picture } from '#/course/author/pictures';
import { aliceWrites, logWrite, steadyLinks } from '../picture-parts';

export const lostReply = picture.timeline({
  extraScenario: 'raft-three',
  variant: {
    rules: steadyLinks,
    params: { mutant: 'reapplies-retries' },
    workload: [aliceWrites],
    script: [lose(message('S1', 'alice', 'answer'))],
  },
  lanes: [{ node: 'alice', label: 'Alice' }, 'S1'],
  messages: { request: 'seq 1', answer: 'ok' },
  notes: [
    { at: logWrite('S1', 2), title: 'S1 appends the request.', text: 'A majority commits it.' },
    { at: logWrite('S1', 3), title: 'S1 appends it again.', text: 'It is committed too.', tone: 'waiting' },
  ],
  verdict: () => [
    'One request has two entries.',
    'Alice can’t tell a lost reply from a lost request, so she retries.',
  ],
  caption: 'The followers aren’t drawn. All three logs agree, and all three have the request twice.',
  checks: [
    {
      expect: [
        ...['S1', 'S2', 'S3'].map((node) => ({ node, list: 'log', length: 3 })),
        run.satisfies('log matching'),
      ],
    },
  ],
});

const LOG = [
  { client: 'x', seq: 1, value: 'A' },
  { client: 'y', seq: 1, value: 'B' },
  { client: 'x', seq: 1, value: 'A' },
  { client: 'x', seq: 2, value: 'C' },
];

export const sessions = picture.logsByFormula({
  controls: { hasSessions: control.toggle('Sessions', true) },
  indexLabel: 'index',
  formula({ hasSessions }) {
    const lastSeq: Record<string, number> = {};
    let stored = '';
    const steps = LOG.map(({ client, seq, value }) => {
      const isRetry = seq <= (lastSeq[client] ?? 0);
      if (!isRetry) lastSeq[client] = seq;
      if (!(isRetry && hasSessions)) stored += value;
      return { client, seq, value, isRetry, stored };
    });
    const repeats = stored.length - new Set(stored).size;
    return {
      rows: [
        {
          label: 'Log',
          icon: 'server',
          note: 'appends',
          entries: steps.map(({ client, seq, value }) => ({
            text: `${client}${seq}: ${value}`,
            tone: 'stored',
          })),
        },
        {
          label: 'Value',
          icon: 'database',
          note: 'afterwards',
          entries: steps.map((step) => ({
            text: step.stored,
            tone: step.isRetry && !hasSessions ? 'harm' : 'ok',
          })),
        },
      ],
      status: repeats === 0 ? 'ok' : 'violated',
      wording:
        repeats === 0
          ? [
              `The value is ${stored}.`,
              'Entry 3 is skipped, because request 1 of client x was already applied.',
            ]
          : [`The value is ${stored}.`, 'Request 1 of client x took effect twice.'],
      numbers: { repeats },
    };
  },
  caption:
    '“x1: A” is request 1 of client x, which appends A. The formula for sessions: apply an entry only if its seq is above its client’s last.',
  checks: [
    { at: { hasSessions: true }, expect: [run.counts('repeats', 0)] },
    { at: { hasSessions: false }, expect: [run.counts('repeats', 1)] },
  ],
});

export const staleRead = picture.history({
  extraScenario: 'raft-log',
  controls: { usesLog: control.toggle('Reads go through the log', false) },
  history: ({ usesLog }) => ({
    run: {
      knobs: { cut: 0, down: 0 },
      params: { ...(usesLog ? { reads: 'log' } : { mutant: 'reads-without-quorum' }), retriesWrites: true },
      script: [{ at: 300 * ms, command: cut(bothWays('S1', 'S2', 'S3', 'S4', 'S5')) }],
      workload: [
        { id: 'write', at: 800 * ms, node: 'bob', op: { f: 'write', value: 1 } },
        { id: 'read', at: 900 * ms, node: 'alice', op: { f: 'read' } },
      ],
    },
  }),
  verdict: ({ isAllowed }) =>
    isAllowed
      ? ['Alice reads the new value.', 'The old leader can’t commit her read, so she asks other servers.']
      : ['Alice reads a stale value.', 'The old leader doesn’t know about Bob’s write.'],
  caption:
    'Bob writes to the new leader. Then Alice asks the old leader, which is cut off from the other servers.',
  checks: [
    { at: { usesLog: false }, expect: [run.returns('read', 0), run.hasStatus('violated')] },
    { at: { usesLog: true }, expect: [run.returns('read', 1), run.hasStatus('ok')] },
  ],
});
