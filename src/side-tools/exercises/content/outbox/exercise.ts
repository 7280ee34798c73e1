import {
  between,
  CRASHES,
  crash,
  cut,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  type RunFacts,
  range,
  schedule,
  withCalls,
  withEvidence,
} from '../../model/author';

type Order = { order: string };

const link = between(['shop'], ['warehouse']);

const findEntry = (run: RunFacts, output: string, order: string) =>
  run.getOutputs<Order>(output).find(({ value }) => value.order === order);

export default {
  title: 'Ship every paid order',
  summary: 'Save a payment and tell the warehouse, although a crash can come in between.',
  difficulty: 'medium',
  task: [
    'You write the shop. For each `pay` call, record the payment, and get the warehouse to ship the order. `pay` may return before the order is shipped.',
    'The starter code retries until the warehouse answers. But if the shop crashes, it forgets what it still has to send. After a restart, your file runs again from the top.',
  ],
  nodes: [
    { id: 'shop', label: 'Shop', icon: 'store' },
    {
      id: 'warehouse',
      label: 'Warehouse',
      icon: 'warehouse',
      service: {
        ship: {
          shape: { order: 'string' },
          description: "Ships the order, unless it has been shipped already. Replies `'shipped'`.",
          handle({ order }: Order, warehouse) {
            const isShipped = warehouse.list<Order>('parcels').some((parcel) => parcel.order === order);
            if (!isShipped) warehouse.append('parcels', { order });
            return 'shipped';
          },
        },
      },
    },
  ],
  calls: [
    [100, 'shop', 'pay', { order: 'lamp' }],
    [120, 'shop', 'pay', { order: 'chair' }],
    [900, 'shop', 'pay', { order: 'desk' }],
  ],
  extraCalls: ['sofa', 'shelf', 'desk lamp'].map((order) => ['shop', 'pay', { order }]),
  handlers: [
    {
      usage: "node.on('pay', ({ order }) => …)",
      description: 'Called on `shop`. Each order has its own name.',
    },
  ],
  outputs: {
    payments: {
      nodes: ['shop'],
      label: 'Paid',
      writer: {
        method: 'record',
        shape: { order: 'string' },
        description: 'Takes the customer’s money. It is a write to the shop’s own database.',
      },
      format: ({ order }: Order) => order,
    },
    parcels: { nodes: ['warehouse'], label: 'Shipped' },
  },
  hasTransactions: true,
  faults: [...NETWORK_FAULTS, ...CRASHES],
  schedules: [
    schedule('a crash during a partition', cut(link, 50, 3000), crash('shop', 2000, 2100)),
    schedule(
      'two crashes during a partition',
      cut(link, 50, 5000),
      crash('shop', 1500, 1600),
      crash('shop', 3500, 3600),
    ),
    ...longPartitions(link),
    schedule('a crash that lasts 90 s', cut(link, 50, 1000), crash('shop', 500, 90_000)),
    withCalls(
      schedule('24 orders and a crash during a partition', cut(link, 50, 4000), crash('shop', 3000, 3100)),
      'shop',
      'pay',
      range(24).map((i) => ({ order: `lamp ${i}` })),
    ),
    withCalls(
      schedule('24 orders in a row'),
      'shop',
      'pay',
      range(24).map((i) => ({ order: `lamp ${i}` })),
    ),
  ],
  safety: {
    'Shipped means paid': {
      description: 'An order is shipped only after its payment was recorded.',
      findViolation: (run) =>
        findFirst(run.getOutputs<Order>('parcels'), (parcel) => {
          const payment = findEntry(run, 'payments', parcel.value.order);
          return (
            (!payment || payment.order > parcel.order) &&
            withEvidence(`The ${parcel.value.order} was shipped without a payment.`, parcel)
          );
        }),
    },
    'Paid once': {
      description: 'When `pay` returns, its payment has been recorded. No order is paid twice.',
      findViolation: (run) =>
        findFirst(run.getOutputs<Order>('payments'), ({ value: { order }, order: position }) => {
          const isOrdered = run.getCalls<Order>().some(({ value }) => value.order === order);
          if (!isOrdered) return `“${order}” was paid, but no customer ordered it.`;
          return findEntry(run, 'payments', order)?.order !== position && `The ${order} was paid twice.`;
        }) ??
        findFirst(run.getCalls<Order>(), ({ value: { order }, answer }) => {
          const payment = findEntry(run, 'payments', order);
          return (
            answer &&
            (!payment || payment.order > answer.order) &&
            `'pay' returned before the ${order} was paid.`
          );
        }),
    },
  },
  liveness: {
    'Paid means shipped': {
      harm: 'lost',
      description: 'Once the faults are over, every paid order is shipped.',
      findViolation: (run) =>
        findFirst(
          run.getOutputs<Order>('payments'),
          (payment) =>
            !findEntry(run, 'parcels', payment.value.order) &&
            withEvidence(`The ${payment.value.order} was paid, but never shipped.`, payment),
        ),
    },
  },
  hints: [
    'Keep the orders that you still have to send on the disk. At the top of the file, start sending whatever is there.',
    'Whichever of the two writes comes first, a crash between them does harm. Put both in one `node.transaction`.',
    'Remove an order from the disk only after the warehouse has replied. Read the list again at that moment, because it may have changed while you waited.',
  ],
  explanation: [
    'The saved list is a transactional outbox. The payment and the intention to ship are one atomic write, so either both exist or neither does.',
    'A relay sends each entry until it is acknowledged, and only then removes it. A crash before the removal sends the order again, so the warehouse must ignore duplicates.',
  ],
} satisfies Exercise;
