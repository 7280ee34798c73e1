import { definePuzzles, ms, not, now, run, say } from '#/course/author';
import scenario from './scenario';

const [ANN, BEN] = [1, 2];
const hasParcels = (orderNumber: number, count: number) =>
  run.has({ type: 'persisted', key: 'parcels', contains: orderNumber }, count);

export default definePuzzles({
  kind: 'break',
  id: 'three-parcels',
  title: 'Send Ann 3 parcels, and Ben only 1',
  rules:
    'Ann and Ben each ordered one lamp. Whenever you wait, the shop repeats every “ship” that isn’t confirmed yet. The warehouse sends a parcel for each “ship”. You must deliver them all.',
  concept: 'At-least-once delivery',
  hints: [
    'The shop can’t see the parcels. What makes it stop repeating an order?',
    'Before you wait, the shop must know about Ben’s parcel, but not about Ann’s.',
  ],
  scenario,
  variant: {
    knobs: { notification: 'outbox' },
    workload: [ANN, BEN].map(() => ({ at: 0, node: 'customers', op: { f: 'buy', value: 'lamp' } })),
  },
  network: { holds: ['ship', 'shipped'], untilUs: 1100 * ms },
  goals: [
    say('Ann gets 3', hasParcels(ANN, 3)),
    say('Ben gets 1', hasParcels(BEN, 1)),
    say('No “ship” is left', not(now.waiting('ship'))),
  ],
  explanations: [
    say(
      'Ben’s order was confirmed in time, and Ann’s wasn’t. The shop can’t tell late from lost, so its outbox sent Ann’s order again. That needs no crash. The warehouse must remember order numbers, and ignore repeats.',
    ),
  ],
  deadEnds: [
    say(
      'The shop knows that Ann’s order has arrived, so it won’t send it again.',
      now.stores('shop', 'sent', ANN),
    ),
    say('The shop had no confirmation for Ben, so it repeated his order too. He will get a second parcel.'),
  ],
  fix: { variant: { knobs: { deduplicates: true } } },
});
