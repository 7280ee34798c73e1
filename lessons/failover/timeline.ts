import { defineTimeline, ms, not, run } from '#/course/author';
import { copyForB, hasFailedOver, hasOrder, isLost, ORDER_IDS, receiptFromA } from './conditions';

/** An order that is sent again is saved by a later primary, and maybe under another number. */
const EPOCHS = [1, 2, 3];
const NUMBERS = [1, 2, 3, 4, 5];
const takeover = { type: 'persisted', key: 'membership', contains: true } as const;
const copy = { type: 'sent', kind: 'replicate' } as const;
const answers = ['B', 'C'].map(
  (from) => ({ on: { type: 'sent', kind: 'status', from }, label: 'answers' }) as const,
);
const otherReceipts = Object.entries(ORDER_IDS).map(
  ([name, id]) =>
    ({
      on: receiptFromA(id),
      label: `${name}: “saved”`,
      tone: 'ok',
      when: [run.counts('lost', { atLeast: 2 })],
    }) as const,
);

/**
 * Shows which disks have one customer's order when they hear "saved", and when a replica takes over.
 * @param showsAnswers Adds what the replicas tell the shop before a failover.
 */
export function followOrder(name: keyof typeof ORDER_IDS, untilUs: number, { showsAnswers = false } = {}) {
  const id = ORDER_IDS[name];
  const entries = EPOCHS.map((epoch) => ({ id, epoch }));
  const receipts = entries.flatMap((entry) => NUMBERS.map((number) => ({ ...entry, number })));
  const original = { id, epoch: 1 };
  // After a failover, the shop sends all unconfirmed orders in one message.
  const batches = NUMBERS.flatMap((first) => NUMBERS.map((last) => NUMBERS.slice(first - 1, last))).filter(
    (ids) => ids.length > 1 && ids.includes(id),
  );
  const onDisk = {
    until: [{ type: 'persisted', key: 'log', append: false }],
    label: `${name}’s order`,
    tone: 'stored',
    endLabel: 'deleted',
  } as const;
  return defineTimeline({
    lanes: { shop: 'Shop', A: 'A', B: 'B', C: 'C' },
    untilUs,
    arrows: [
      { on: { type: 'sent', kind: 'order', contains: [id] }, label: 'order' },
      ...batches.flatMap((contains) =>
        ['B', 'C'].map(
          (to) => ({ on: { type: 'sent', kind: 'order', to, contains }, label: 'order' }) as const,
        ),
      ),
      ...receipts.map(
        (contains) =>
          ({ on: { type: 'sent', kind: 'saved', contains }, label: '', isDeciding: true }) as const,
      ),
      { on: { ...copy, from: 'A', contains: original }, label: 'copy', isDeciding: true },
      ...entries.flatMap((contains) =>
        ['B', 'C'].map((to) => ({ on: { ...copy, to, contains }, label: 'copy' })),
      ),
      { on: { type: 'sent', kind: 'stored', contains: { epoch: 1, length: id } } },
      ...(showsAnswers ? answers : []),
    ],
    bars: [
      {
        ...onDisk,
        from: { type: 'persisted', node: 'A', key: 'log', append: true, contains: original },
        label: `${name}’s copy not sent`,
        tone: 'waiting',
      },
      { ...onDisk, from: { ...copy, from: 'A', contains: original } },
      ...entries.map(
        (contains) => ({ ...onDisk, from: { type: 'persisted', key: 'log', contains } }) as const,
      ),
    ],
    marks: [
      ...receipts.map(
        (contains) =>
          ({
            on: { type: 'persisted', key: 'receipts', contains },
            label: `${name}: “saved”`,
            tone: 'ok',
          }) as const,
      ),
      ...otherReceipts,
      {
        on: takeover,
        label: 'takes over, out of date',
        tone: 'harm',
        when: [isLost, run.counts('failovers', 1)],
      },
      { on: takeover, label: 'takes over' },
    ],
  });
}

const orders = Object.entries(ORDER_IDS);

const followRaj = followOrder('Raj', 1200 * ms);
const when = [not(hasFailedOver), run.has({ type: 'dropped' }, 0), run.counts('confirmed', 5)];

/** Follows Raj's order. While nothing fails, it also has the other four, in thin lines. */
export const openingTimeline = defineTimeline({
  ...followRaj,
  arrows: [
    ...followRaj.arrows,
    ...['order', 'saved', 'replicate'].map(
      (kind) => ({ on: { type: 'sent', kind }, label: '', when }) as const,
    ),
  ],
  marks: [
    ...followRaj.marks,
    ...orders.map(([label, id]) => ({ on: receiptFromA(id), label, tone: 'ok', when }) as const),
  ],
});

/** Shows whose orders A has confirmed, and whose copies have left for B. */
export const allOrders = defineTimeline({
  lanes: { shop: 'Shop', A: 'A', B: 'B' },
  untilUs: 1400 * ms,
  arrows: orders.flatMap(([label, id]) => [
    {
      on: { type: 'sent', kind: 'order', to: 'A', contains: [id] },
      label: id === ORDER_IDS.Mia ? label : '',
    },
    {
      on: { type: 'sent', kind: 'saved', contains: receiptFromA(id).contains },
      label: id === ORDER_IDS.Ada ? 'saved' : '',
      isDeciding: true,
    },
    { on: copyForB(id), label, isDeciding: true },
  ]),
  bars: [],
  marks: [
    ...orders.flatMap(
      ([label, id]) =>
        [
          { on: receiptFromA(id), label, tone: 'harm', when: [isLost, not(hasOrder('B', id))] },
          { on: receiptFromA(id), label, tone: 'ok' },
        ] as const,
    ),
    { on: takeover, label: 'takes over' },
  ],
});
