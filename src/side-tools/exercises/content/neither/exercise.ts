import {
  between,
  cut,
  delay,
  type Exercise,
  findFirst,
  oneWay,
  type RunFacts,
  schedule,
  withEvidence,
} from '../../model/author';

type Payment = { order: string; amount: number };

const CARD_LIMIT = 100;

const getCharges = (run: RunFacts, order: string) =>
  run.getOutputs<Payment>('ledger').filter(({ value }) => value.order === order);

export default {
  title: 'Paid, failed or unknown',
  summary: 'Tell the customer only what you know about a payment.',
  difficulty: 'easy',
  task: [
    "You write the shop. For each `pay` call, ask the bank to charge the order, and return `'paid'`, `'failed'` or `'unknown'`.",
    'Faultline runs the bank. It charges every request that it receives, also a repeated one. The starter code sometimes tells the customer something that isn’t true. Fix that.',
  ],
  nodes: [
    { id: 'shop', label: 'Shop', icon: 'store' },
    {
      id: 'bank',
      label: 'Bank',
      icon: 'card',
      service: {
        charge: {
          shape: { order: 'string', amount: 'number' },
          description: "Replies `'charged'`, or `'declined'` if the card’s limit is too low.",
          handle({ order, amount }: Payment, bank) {
            if (amount > CARD_LIMIT) return 'declined';
            bank.append('ledger', { order, amount });
            return 'charged';
          },
        },
        status: {
          shape: { order: 'string' },
          description: "Replies `'charged'` if the order is in the ledger now, and otherwise `'not found'`.",
          handle: ({ order }: Payment, bank) =>
            bank.list<Payment>('ledger').some((charge) => charge.order === order) ? 'charged' : 'not found',
        },
      },
    },
  ],
  calls: [
    [100, 'shop', 'pay', { order: 'pizza', amount: 12 }],
    [500, 'shop', 'pay', { order: 'party', amount: 300 }],
    [900, 'shop', 'pay', { order: 'salad', amount: 8 }],
  ],
  extraCalls: [
    ['shop', 'pay', { order: 'soup', amount: 12 }],
    ['shop', 'pay', { order: 'feast', amount: 150 }],
  ],
  handlers: [
    {
      usage: "node.on('pay', ({ order, amount }) => …)",
      description: "Called on `shop`. Return `'paid'`, `'failed'` or `'unknown'`.",
    },
  ],
  outputs: {
    ledger: {
      nodes: ['bank'],
      label: 'Ledger',
      format: ({ order, amount }: Payment) => `${order} $${amount}`,
    },
  },
  faults: ['drop', 'delay', 'cut', 'heal'],
  schedules: [
    ...[20, 600].map((seconds) =>
      schedule(
        `a request that is ${seconds} s late`,
        delay(oneWay(['shop'], ['bank']), seconds * 1000, 90, 110),
      ),
    ),
    schedule('a partition of 20 s', cut(between(['shop'], ['bank']), 50, 20_050)),
  ],
  safety: {
    'True answers': {
      description:
        "`'paid'` means that the order was charged. `'failed'` means that it wasn’t, and never will be.",
      findViolation: (run) =>
        findFirst(run.getCalls<Payment>(), (call) => {
          const {
            value: { order },
            answer,
          } = call;
          const [charge] = getCharges(run, order);
          if (!answer || answer.value === 'unknown') return null;
          if (answer.value === 'failed')
            return (
              charge && withEvidence(`The shop said “failed”, but the ${order} was charged.`, call, charge)
            );
          if (answer.value !== 'paid') return "'pay' must return 'paid', 'failed' or 'unknown'.";
          const isCharged = charge !== undefined && charge.order < answer.order;
          return (
            !isCharged && withEvidence(`The shop said “paid”, but the ${order} hadn’t been charged.`, call)
          );
        }),
    },
    'Charged at most once': {
      description: 'An order is charged at most once, and with its own amount.',
      findViolation: (run) =>
        findFirst(run.getOutputs<Payment>('ledger'), ({ value: { order, amount } }) => {
          const isOrdered = run
            .getCalls<Payment>()
            .some(({ value }) => value.order === order && value.amount === amount);
          if (!isOrdered) return `The bank charged $${amount}, which no customer asked for.`;
          const charges = getCharges(run, order);
          return charges.length > 1 && withEvidence(`The ${order} was charged twice.`, ...charges.slice(1));
        }),
    },
  },
  liveness: {
    'Definite when possible': {
      harm: 'stuck',
      description: "Without faults, the answer is `'paid'`, or `'failed'` if the bank declined the card.",
      requiredIn: 'fault-free',
      findViolation: (run) =>
        findFirst(run.getCalls<Payment>(), ({ value: { order, amount }, answer }) => {
          if (answer?.value === 'unknown') return `The shop doesn’t know whether the ${order} was paid.`;
          return (
            answer?.value === 'failed' &&
            amount <= CARD_LIMIT &&
            `The ${order} failed, although the card was good.`
          );
        }),
    },
  },
  hints: [
    'After a timeout, either the request or the reply may have been lost. The shop can’t tell which.',
    "Only a reply from the bank proves anything. `'not found'` proves little, because your request may still be on its way.",
  ],
  explanation: [
    "A reply is the only evidence. `'charged'` and `'declined'` are definite, and a timeout is neither, so it becomes `'unknown'`.",
    "A retry could charge twice, because this bank has no idempotency keys. Asking for the status can turn `'unknown'` into `'paid'`, but never into `'failed'`: a delayed request can arrive after any wait.",
  ],
} satisfies Exercise;
