import {
  between,
  cut,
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

export default {
  title: 'Deliver orders',
  summary: 'Get every order to the kitchen exactly once, and in order.',
  difficulty: 'medium',
  task: [
    'The app takes orders, and the kitchen bakes them. You write both sides. The kitchen must bake each order once, in the order in which the app took them.',
    'Customers often order the same pizza, so the name doesn’t identify an order. `order` may return before or after the pizza is baked.',
  ],
  nodes: [
    { id: 'app', label: 'App', icon: 'phone' },
    { id: 'kitchen', label: 'Kitchen', icon: 'kitchen' },
  ],
  calls: [
    [100, 'app', 'order', { pizza: 'margherita' }],
    [200, 'app', 'order', { pizza: 'funghi' }],
    [300, 'app', 'order', { pizza: 'funghi' }],
    [400, 'app', 'order', { pizza: 'diavola' }],
    [1200, 'app', 'order', { pizza: 'margherita' }],
  ],
  extraCalls: ['funghi', 'funghi', 'marinara'].map((pizza) => ['app', 'order', { pizza }]),
  handlers: [{ usage: "node.on('order', ({ pizza }) => …)", description: 'Called on `app`.' }],
  outputs: {
    oven: {
      nodes: ['kitchen'],
      label: 'Baked',
      writer: { method: 'bake', shape: 'string', description: 'Bakes one pizza. Only on `kitchen`.' },
    },
  },
  faults: NETWORK_FAULTS,
  schedules: [
    ...longPartitions(between(['app'], ['kitchen'])),
    ...longPartitions(oneWay(['kitchen'], ['app'])),
    ...[
      schedule('40 orders and a late message', delay(oneWay(['app'], ['kitchen']), 10_000, 50, 150)),
      schedule('40 orders and a partition', cut(between(['app'], ['kitchen']), 150, 4500)),
    ].map((base) =>
      withCalls(
        base,
        'app',
        'order',
        range(40).map((i) => ({ pizza: ['funghi', 'diavola', 'marinara'][i % 3] ?? '' })),
      ),
    ),
  ],
  safety: {
    'Once and in order': {
      description: 'The kitchen bakes no order twice, and skips none.',
      findViolation: (run) =>
        findFirst(run.getOutputs<string>('oven'), (baked, i) => {
          const { value, order } = baked;
          const call = run.getCalls<{ pizza: string }>()[i];
          if (!call || call.order > order)
            return withEvidence(`The kitchen baked one pizza too many: a ${value}.`, baked);
          return (
            call.value.pizza !== value &&
            withEvidence(
              `The kitchen baked a ${value} when it was the turn of order ${i + 1}, a ${call.value.pizza}.`,
              baked,
            )
          );
        }),
    },
  },
  liveness: {
    'Every order is baked': {
      harm: 'lost',
      description: 'Once the faults are over, every order is baked.',
      findViolation(run) {
        const index = run.getOutputs('oven').length;
        const call = run.getCalls<{ pizza: string }>()[index];
        return call
          ? withEvidence(`Order ${index + 1}, a ${call.value.pizza}, was never baked.`, call)
          : null;
      },
    },
  },
  hints: [
    'The app must send an order again until the kitchen acknowledges it. The kitchen must then recognize a repeated order.',
    'Number the orders. The kitchen only needs to know which number it expects next.',
    'If an order arrives early, either keep it until its turn, or don’t acknowledge it. Or let the app send one order at a time.',
  ],
  explanation: [
    'Retries give at-least-once delivery. Sequence numbers remove the duplicates, and restore the order. TCP combines the same two ideas.',
    'This solution sends one order at a time, which is called stop-and-wait. To send several at once, the kitchen would keep early orders in a buffer. It must never acknowledge an order that it throws away.',
  ],
} satisfies Exercise;
