import {
  between,
  CRASHES,
  crash,
  cut,
  delay,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  oneWay,
  pause,
  range,
  schedule,
  withCalls,
} from '../../model/author';

type Refund = { offset: number; customer: string };

const CUSTOMERS = ['Ann', 'Ben', 'Ann', 'Cleo', 'Dan'];
const BATCH_SIZE = 3;
const LOG = range(12).map((n) => ({
  offset: n - 1,
  customer: CUSTOMERS[(n - 1) % CUSTOMERS.length] as string,
}));

const getCommitted = (commits: readonly number[]) => Math.max(0, ...commits);

export default {
  title: 'Pay each refund once',
  summary: 'Consume a log without skipping or repeating a message, across crashes and rebalances.',
  difficulty: 'medium',
  task: [
    'A broker holds a log of refunds, and Faultline runs it. You write two consumers and the database. A `consume` call assigns the log to a consumer, which must get the refunds paid in order.',
    'The starter code commits its offset after each batch. But a consumer or the database can crash at any point. And after a rebalance, the old consumer isn’t told: it may still be working when the new one starts.',
  ],
  nodes: [
    { id: 'a', label: 'Consumer A', icon: 'server' },
    {
      id: 'broker',
      label: 'Broker',
      icon: 'mail',
      service: {
        fetch: {
          shape: { offset: 'number' },
          description:
            'Replies with up to three refunds `{ offset, customer }`, starting at this offset. The first offset is 0.',
          handle: ({ offset }: { offset: number }) =>
            LOG.filter((refund) => refund.offset >= offset).slice(0, BATCH_SIZE),
        },
        commit: {
          shape: { offset: 'number' },
          description: 'Raises the group’s committed offset. Replies with that offset.',
          handle({ offset }: { offset: number }, broker) {
            if (offset > getCommitted(broker.list('commits'))) broker.append('commits', offset);
            return getCommitted(broker.list('commits'));
          },
        },
        committed: {
          description: 'Replies with the committed offset, which starts as 0.',
          handle: (_, broker) => getCommitted(broker.list('commits')),
        },
      },
    },
    { id: 'database', label: 'Database', icon: 'database' },
    { id: 'b', label: 'Consumer B', icon: 'server' },
  ],
  links: [
    ['a', 'broker'],
    ['b', 'broker'],
    ['a', 'database'],
    ['b', 'database'],
  ],
  calls: [
    [100, 'a', 'consume', { until: 3 }],
    [1500, 'b', 'consume', { until: 6 }],
  ],
  extraCalls: [
    ['b', 'consume', { until: 2 }],
    ['a', 'consume', { until: 5 }],
    ['a', 'consume', { until: 7 }],
  ],
  handlers: [
    {
      usage: "node.on('consume', ({ until }) => …)",
      description:
        'Called on `a` and `b`. Return when every refund with an offset below `until` is paid. Paying later ones too is allowed.',
    },
  ],
  outputs: {
    payments: {
      nodes: ['database'],
      label: 'Paid',
      writer: {
        method: 'record',
        shape: { offset: 'number', customer: 'string' },
        description: 'Pays a refund. A customer can have several. Only on `database`.',
      },
      format: ({ offset, customer }: Refund) => `${offset}: ${customer}`,
    },
    commits: { nodes: ['broker'], label: 'Committed', format: (offset: number) => `offset ${offset}` },
  },
  hasTransactions: true,
  faults: [...NETWORK_FAULTS, ...CRASHES, 'pause', 'resume'],
  schedules: [
    schedule('a consumer that pauses during a rebalance', pause('a', 300, 3000)),
    schedule('a late payment', delay(oneWay(['a'], ['database']), 3000, 200, 400)),
    schedule(
      'a paused consumer and a crash of the database',
      pause('a', 300, 3000),
      crash('database', 2500, 2600),
    ),
    schedule('a rebalance during a partition', cut(between(['a', 'b'], ['database']), 300, 3000)),
    ...longPartitions(between(['a'], ['broker', 'database'])),
    withCalls(schedule('a dozen refunds'), 'a', 'consume', [{ until: LOG.length }]),
  ],
  safety: {
    'Once and in order': {
      description: 'The payments follow the log: none is repeated, skipped or made up.',
      findViolation: (run) =>
        findFirst(run.getOutputs<Refund>('payments'), ({ value: { offset, customer } }, next) => {
          if (LOG[offset]?.customer !== customer) return `The log has no refund ${offset} for ${customer}.`;
          if (offset < next) return `Refund ${offset} was paid twice.`;
          return offset > next && `Refund ${next} was skipped: refund ${offset} was paid first.`;
        }),
    },
    'Consumed means paid': {
      description: 'When `consume` returns, every refund below `until` is paid.',
      findViolation: (run) =>
        findFirst(run.getCalls<{ until: number }>(), ({ value: { until }, answer }) => {
          if (!answer) return null;
          const paid = run.getOutputs('payments').filter(({ order }) => order < answer.order).length;
          return paid < until && `'consume' returned, but refund ${paid} wasn’t paid.`;
        }),
    },
  },
  liveness: {},
  hints: [
    'The payment and the commit are two writes on two nodes. Keep the offset on the database’s disk instead, and start from there.',
    'The database can crash between two writes too. Put the payment and the new offset in one `node.transaction`.',
    'A retry, or a replaced consumer, can send a refund that is already paid. Let the database pay only if the refund’s offset is the stored one.',
  ],
  explanation: [
    'The offset is saved in the same transaction as the payment, so no crash can separate them. The broker’s committed offset isn’t needed.',
    'The database pays only the refund that its offset names. That condition rejects retries, late messages and replaced consumers alike. A consumer can’t make this check itself, because it can pause between the check and the write.',
  ],
} satisfies Exercise;
