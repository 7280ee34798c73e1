import {
  between,
  CRASHES,
  delay,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  oneWay,
  range,
  schedule,
  withCalls,
  withEvidence,
} from '../../model/author';

type Payment = { amount: number };

export default {
  title: 'Retry a payment',
  summary: 'Retry until the bank answers, without charging a customer twice.',
  difficulty: 'medium',
  task: [
    'Two shops take payments. For each `pay` call, the shop must get the bank to charge the amount, and return only when it has been charged.',
    'You write both sides. The starter code retries, so a lost reply charges the customer twice. Fix that. Two different payments may have the same amount, and may start at the same moment.',
  ],
  nodes: [
    { id: 'shop1', label: 'Shop 1', icon: 'store' },
    { id: 'shop2', label: 'Shop 2', icon: 'store' },
    { id: 'bank', label: 'Bank', icon: 'card' },
  ],
  links: [
    ['shop1', 'bank'],
    ['shop2', 'bank'],
  ],
  calls: [
    [100, 'shop1', 'pay', { amount: 10 }],
    [100, 'shop2', 'pay', { amount: 25 }],
    [500, 'shop1', 'pay', { amount: 10 }],
    [900, 'shop2', 'pay', { amount: 10 }],
    [1300, 'shop1', 'pay', { amount: 40 }],
  ],
  extraCalls: [25, 10, 10, 1, 11, 40].flatMap((amount) =>
    ['shop1', 'shop2'].map((shop) => [shop, 'pay', { amount }] as const),
  ),
  handlers: [
    {
      usage: "node.on('pay', ({ amount }) => …)",
      description:
        'Called on `shop1` and `shop2`. Returning tells the customer that the payment has succeeded.',
    },
  ],
  outputs: {
    ledger: {
      nodes: ['bank'],
      label: 'Ledger',
      writer: {
        method: 'charge',
        shape: { amount: 'number' },
        description:
          'Charges the amount, every time you call it. Only on `bank`. Any other fields that you add are saved with the charge, in one atomic write.',
      },
      format: ({ amount }: Payment) => `charged $${amount}`,
    },
  },
  faults: [...NETWORK_FAULTS, ...CRASHES],
  schedules: [
    ...longPartitions(between(['shop1'], ['bank']), 125),
    ...longPartitions(between(['shop1'], ['bank']).slice(1)),
    withCalls(
      schedule(
        '24 payments and a request that is 10 minutes late',
        delay(oneWay(['shop1'], ['bank']), 600_000, 50, 150),
      ),
      'shop1',
      'pay',
      range(24).map((amount) => ({ amount })),
    ),
  ],
  safety: {
    'Charged at most once': {
      description: 'No payment is charged twice, and nothing else is charged.',
      findViolation: (run) =>
        findFirst(run.getOutputs<Payment>('ledger'), (charge) => {
          const {
            value: { amount },
            order,
          } = charge;
          const isEarlier = (event: { value: Payment; order: number }) =>
            event.value.amount === amount && event.order <= order;
          const charges = run.getOutputs<Payment>('ledger').filter(isEarlier).length;
          const payments = run.getCalls<Payment>().filter(isEarlier).length;
          if (charges <= payments) return null;
          if (payments === 0)
            return withEvidence(`The bank charged $${amount}, which no customer asked for.`, charge);
          const payment = payments === 1 ? 'One payment' : `One of the ${payments} payments`;
          return withEvidence(`${payment} of $${amount} was charged twice.`, charge);
        }),
    },
    'Confirmed means charged': {
      description: 'When `pay` returns, the payment is in the ledger.',
      findViolation: (run) =>
        findFirst(run.getCalls<Payment>(), (payment) => {
          const {
            node,
            value: { amount },
            answer,
          } = payment;
          if (!answer) return null;
          const confirmed = run
            .getCalls<Payment>()
            .filter(
              (call) => call.value.amount === amount && call.answer && call.answer.order <= answer.order,
            );
          const charges = run
            .getOutputs<Payment>('ledger')
            .filter(({ value, order }) => value.amount === amount && order < answer.order);
          return (
            charges.length < confirmed.length &&
            withEvidence(
              `${run.getName(node)} confirmed a payment of $${amount} that wasn’t charged.`,
              payment,
            )
          );
        }),
    },
  },
  liveness: {},
  hints: [
    'The bank can’t tell a retry from a new payment. What could the shop send that is the same in every try of one payment, and different for every other payment?',
    'Create a key with `crypto.randomUUID()`, once per payment, outside the retry loop.',
    'The bank can crash between two writes. Save the key in the ledger entry itself, and look for it with `ledger.list()`.',
  ],
  explanation: [
    'The shop creates one idempotency key per payment, and sends it with every try. A random UUID needs no coordination between the shops, and is not reused after a crash.',
    'The bank saves the key and the charge in one atomic write. With two writes, a crash between them would either forget the key or lose the charge. A repeated request gets the same reply as the first.',
  ],
} satisfies Exercise;
