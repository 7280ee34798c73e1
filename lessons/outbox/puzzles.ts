import { crash, definePuzzles, goal, ms, not, now, restart, run, say, second } from '#/course/author';
import brief from './brief';
import scenario from './scenario';

const [ANN, BEN, CLEO, DAN] = [1, 2, 3, 4];
const hasParcel = (orderNumber: number) => now.stores('warehouse', 'parcels', orderNumber);
const isSaved = (orderNumber: number) => now.stores('shop', 'orders', orderNumber);
const isBenSkipped = [now.stores('shop', 'sent', BEN), not(hasParcel(BEN))];
const isWarehouseUp = now.node('warehouse', { status: 'running' });

export default definePuzzles(
  {
    kind: 'break',
    id: 'skip-bens-lamp',
    replaces: ['three-parcels'],
    title: 'Beat the outbox: lose Ben’s lamp',
    rules:
      'Four customers buy lamps. The shop’s <Term>outbox</Term> sends numbered orders to the warehouse, which keeps only the highest number, on disk. It confirms lower numbers without shipping. Lose only Ben’s lamp. You may crash and restart the warehouse, and wait once: the outbox then repeats unconfirmed orders.',
    concept: 'Retries reorder messages',
    hints: [
      'The warehouse must see a higher number before it sees Ben’s. What if it misses his first message?',
      'The warehouse must be down for Ben’s order, and back for Cleo’s before the shop repeats Ben’s.',
    ],
    scenario,
    variant: {
      knobs: { notification: 'outbox', deduplicates: true },
      params: { remembersOnlyHighest: true, customerTimeoutUs: 60 * second },
      workload: [ANN, BEN, CLEO, DAN].map(() => ({
        at: 0,
        node: 'customers',
        op: { f: 'buy', value: 'lamp' },
      })),
    },
    network: {
      holds: ['order'],
      untilUs: 600 * ms,
      actions: [
        { id: 'crash', label: 'Crash Warehouse', commands: [crash('warehouse')] },
        { id: 'restart', label: 'Restart Warehouse', commands: [restart('warehouse')] },
      ],
    },
    goals: [
      goal('Ben’s: confirmed, no parcel', 'The outbox didn’t lose Ben’s lamp', ...isBenSkipped),
      goal(
        'The other 3 get parcels',
        'The other 3 didn’t all get parcels',
        run.counts('parcels', 3),
        not(hasParcel(BEN)),
      ),
    ],
    explanations: [
      say(
        'No message overtook another, but Ben’s retry was sent after Cleo’s order. The warehouse took it for a repeat, and the outbox trusted its confirmation. Retries change the order, so remember each order number, not only the highest.',
      ),
    ],
    deadEnds: [
      say('The warehouse got Ben’s order before any higher number, so it shipped his lamp.', hasParcel(BEN)),
      say(
        'The warehouse is back before Ben has ordered, so it will get his first message.',
        isWarehouseUp,
        not(isSaved(BEN)),
      ),
      say('Too early: to miss Ben’s order, the warehouse must now miss Ann’s too.', not(hasParcel(ANN))),
      say('The warehouse has missed Cleo’s order too. It will ship both lamps, or neither.', isSaved(CLEO)),
      say('You used your wait while the warehouse was down. Ben’s order is still safe in the outbox.'),
    ],
    outcomes: [
      {
        when: [run.counts('skipped', 1), ...isBenSkipped],
        decidedBy: [{ type: 'sent', to: 'warehouse' }, { type: 'crashed' }],
        text: 'Ben’s order: lost in a crash, retry ignored',
        status: 'violated',
      },
      { when: isBenSkipped, text: '{skipped} lamps lost, not only Ben’s', status: 'violated' },
      {
        when: [run.counts('missing', 0), hasParcel(BEN)],
        text: 'Every saved order got one parcel',
        status: 'ok',
        reaction: { person: 'Ben', mood: 'pleased' },
      },
      {
        when: [run.counts('missing', { atLeast: 1 })],
        text: 'Unshipped orders are still in the outbox',
        status: 'degraded',
      },
      {
        when: [not(isSaved(BEN))],
        decidedBy: [{ type: 'sent', kind: 'order' }],
        text: 'Ben’s order never reached the shop',
        status: 'degraded',
      },
    ],
    fix: { variant: { params: { remembersOnlyHighest: false } } },
  },
  brief,
);
