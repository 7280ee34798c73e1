import { crash, ms, not, now, numbers, restart, run, type Variant } from '#/course/author';
import {
  control,
  type PictureCard,
  type PictureRun,
  picture,
  still,
  type Token,
  type Wording,
} from '#/course/author/pictures';

const CUSTOMERS = ['Ann', 'Ben'];
const RESTART_US = 3500 * ms;

/** Whether Ben hears back from a crashed shop is beside the point. */
const properties = ['every order has a parcel', 'every parcel has an order', 'no order has two parcels'];

const buy = (at: number) => ({ at, node: 'customers', op: { f: 'buy', value: 'lamp' } });

/** Ann and Ben each buy a lamp. The shop crashes after this many writes and messages for Ben's order. */
const crashDuringOrder = (notification: string, afterEffect: number): Variant => ({
  knobs: { notification, down: 0 },
  workload: [buy(500 * ms), buy(2500 * ms)],
  script: [
    { at: 2500 * ms, command: crash('shop', { afterEffect, on: 'order' }) },
    { at: RESTART_US, command: restart('shop') },
  ],
});

/** Returns what the shop and the warehouse did for each customer. */
const getRecords = (facts: PictureRun) =>
  CUSTOMERS.map((name, i) => {
    const find = (key: string) =>
      facts
        .effects<{ orderNumber: number; message?: true }>(key)
        .find(({ value }) => value.orderNumber === i + 1);
    return { name, order: find('orders'), parcel: find('parcels'), sent: find('sent') };
  });

const EMPTY: Token = { text: '', look: 'hole' };

function getCards(facts: PictureRun, shopLists: PictureCard['lists'] = []): PictureCard[] {
  const records = getRecords(facts);
  const orders = records.map(
    ({ name, order }): Token => (order ? { text: name, icon: 'receipt', tone: 'stored' } : EMPTY),
  );
  const parcels = records.map(({ name, order, parcel }): Token => {
    if (parcel && parcel.at > RESTART_US) return { text: `${name}, soon`, icon: 'parcel', look: 'hole' };
    if (parcel) return { text: name, icon: 'parcel', tone: 'ok' };
    return order ? { text: `none for ${name}`, look: 'hole', tone: facts.mark(order, 'waiting') } : EMPTY;
  });
  return [
    { icon: 'store', title: 'Shop', lists: [{ label: 'orders', tokens: orders }, ...shopLists] },
    { icon: 'warehouse', title: 'Warehouse', lists: [{ label: 'parcels', tokens: parcels }] },
  ];
}

function describeDualWrite(facts: PictureRun): Wording {
  if (facts.number('missing') > 0)
    return [
      'Ben has paid, and gets no lamp.',
      'The order is on disk. The plan to tell the warehouse was only in memory.',
    ];
  if (facts.number('parcelsWithoutOrder') > 0)
    return ['Ben gets a lamp, and the shop has no order from him.', 'The message had already left.'];
  return facts.number('paid') === CUSTOMERS.length
    ? ['One order, one lamp.', 'Both lines have run, so the crash does no harm.']
    : ['No order, no lamp.', 'Both sides agree, and Ben can try again.'];
}

const SAVE = 'await database.save(order);';
const TELL = 'await warehouse.send({ ship: order });';

export const saveFirst = picture.crashPoint({
  code: [SAVE, TELL],
  start: 1,
  variant: ({ gap }) => crashDuringOrder('after saving', gap),
  properties,
  cards: (facts) => getCards(facts),
  verdict: describeDualWrite,
  caption: 'Drag the crash. Only one of the three places does harm: between the two lines.',
  checks: [
    { at: { gap: 1 }, expect: [run.violates('every order has a parcel'), run.hasStatus('violated')] },
    { at: { gap: [0, 2] }, expect: [run.hasStatus('ok')] },
  ],
});

export const oneTransaction = picture.crashPoint({
  code: [
    'BEGIN;',
    "INSERT INTO orders VALUES ('Ben');",
    "INSERT INTO outbox\n  VALUES ('ship to Ben');",
    'COMMIT;',
  ],
  start: 4,
  // The model's transaction is one atomic write, which happens at the commit.
  variant: ({ gap }) => crashDuringOrder('outbox', gap === 4 ? 1 : 0),
  properties,
  cards(facts) {
    const unsent = getRecords(facts)
      .filter(({ order, sent }) => order?.value.message && (!sent || sent.at > RESTART_US))
      .map(({ name }): Token => ({ text: `ship to ${name}`, icon: 'mail', tone: 'waiting' }));
    return getCards(facts, [{ label: 'outbox', tokens: unsent.length > 0 ? unsent : [EMPTY] }]);
  },
  verdict: (facts, { gap }) =>
    facts.number('paid') === CUSTOMERS.length
      ? [
          'Both rows survive.',
          'After the restart, the message is still there to be sent, so Ben gets his lamp.',
        ]
      : [
          'No order, no message.',
          `${gap > 1 ? 'Without the commit, the database undoes what was inserted' : 'Nothing has been written yet'}. Ben can try again.`,
        ],
  caption: 'Wherever you put the crash, the shop has both rows or neither.',
  checks: [
    { expect: [run.hasStatus('ok')] },
    { at: { gap: [0, 1, 2, 3] }, expect: numbers({ paid: 1, parcels: 1 }) },
    { at: { gap: 4 }, expect: numbers({ paid: 2, parcels: 2 }) },
  ],
});

const ship = { type: 'sent', kind: 'ship' } as const;
const parcel = { type: 'persisted', key: 'parcels' } as const;
const shipArrivesAgain = { type: 'delivered', kind: 'ship', nth: 2 } as const;
const crashAfterSending = [
  { when: ship, afterUs: 300 * ms, command: crash('shop') },
  { when: ship, afterUs: 1300 * ms, command: restart('shop') },
];

export const relay = picture.timeline({
  controls: { ignoresRepeats: control.toggle('Ignore repeats') },
  variant: ({ ignoresRepeats }) => ({
    knobs: { notification: 'outbox', deduplicates: ignoresRepeats, down: 0 },
    workload: [buy(500 * ms)],
    script: crashAfterSending,
  }),
  properties,
  lanes: ['shop', 'warehouse'],
  messages: { ship: 'ship to Ann', shipped: 'confirmed' },
  bands: [
    { text: 'in the outbox', from: { type: 'persisted', key: 'orders' }, until: { type: 'crashed' } },
    { text: 'still in the outbox', from: { type: 'restarted' }, until: { type: 'persisted', key: 'sent' } },
  ],
  marks: (facts) => [
    { at: parcel, icon: 'parcel' },
    facts.number('extra') > 0
      ? { at: shipArrivesAgain, icon: 'parcel', tone: 'harm' }
      : { at: shipArrivesAgain, icon: 'ok', tone: 'plain' },
  ],
  notes: (facts) => [
    { at: parcel, title: 'Ann’s lamp is sent.', text: 'The warehouse confirms it.', tone: 'ok' },
    {
      at: { type: 'dropped', kind: 'shipped' },
      title: 'The shop misses the answer.',
      text: 'The message stays in the outbox.',
      tone: 'harm',
    },
    facts.number('extra') > 0
      ? {
          at: shipArrivesAgain,
          title: 'A second lamp is sent.',
          text: 'It looks like a new order.',
          tone: 'harm',
        }
      : {
          at: shipArrivesAgain,
          title: 'The repeat is ignored.',
          text: 'The warehouse only confirms.',
          tone: 'ok',
        },
  ],
  verdict: (facts) =>
    facts.number('extra') > 0
      ? ['One order, two lamps.', 'Nothing is forgotten, but something is repeated.']
      : ['One order, one lamp.', 'The warehouse remembers the order number.'],
  caption: 'The message arrives twice, whether or not the warehouse ignores repeats.',
  checks: [
    { expect: [run.has({ type: 'delivered', kind: 'ship' }, 2)] },
    {
      at: { ignoresRepeats: false },
      expect: [run.hasStatus('violated'), ...numbers({ paid: 1, parcels: 2 })],
    },
    { at: { ignoresRepeats: true }, expect: [run.hasStatus('ok'), ...numbers({ paid: 1, parcels: 1 })] },
  ],
});

const DESIGNS = {
  saveFirst: { notification: 'after saving' },
  tellFirst: { notification: 'before saving' },
  outbox: { notification: 'outbox' },
  ignoring: { notification: 'outbox', deduplicates: true },
};

const crashAfterFirstStep = [
  { at: 500 * ms, command: crash('shop', { afterEffect: 1, on: 'order' }) },
  { at: 1500 * ms, command: restart('shop') },
];

export const designs = picture.grid({
  rows: {
    saveFirst: 'Save, then tell',
    tellFirst: 'Tell, then save',
    outbox: 'Outbox',
    ignoring: 'Outbox, ignore repeats',
  },
  columns: {
    missing: { label: 'No lamp is missing', property: 'every order has a parcel' },
    unordered: { label: 'No lamp without an order', property: 'every parcel has an order' },
    repeated: { label: 'No lamp is sent twice', property: 'no order has two parcels' },
  },
  start: ['ignoring', 'repeated'],
  variant: ({ row, column }) => ({
    knobs: { ...DESIGNS[row], down: 0 },
    workload: [buy(500 * ms)],
    script: column === 'repeated' ? crashAfterSending : crashAfterFirstStep,
  }),
  explore: ({ row }) => ({ variant: { knobs: DESIGNS[row] } }),
  lanes: ['shop', 'warehouse'],
  messages: { ship: 'ship to Ann' },
  bands: (facts) => [
    { text: 'restarted', tone: 'plain', from: { type: 'restarted' } },
    ...(facts.number('parcels') === 0
      ? [{ text: 'never hears of Ann', tone: 'harm', from: { type: 'crashed' }, row: 'warehouse' } as const]
      : []),
  ],
  marks: (facts) => [
    { at: { type: 'persisted', key: 'orders' }, icon: 'receipt', tone: 'stored' },
    { at: { type: 'delivered', kind: 'ship' }, icon: 'ok', tone: 'plain' },
    { at: parcel, icon: 'parcel', tone: facts.mark(facts.effects('parcels'), 'ok') },
  ],
  verdict(facts, { isKept, column }) {
    if (facts.number('missing') > 0)
      return isKept
        ? [
            'This promise holds.',
            'The shop saves first, so every lamp has an order. But this order has no lamp.',
          ]
        : ['An order, but no lamp.', 'The crash comes after the save, and before the message.'];
    if (facts.number('parcelsWithoutOrder') > 0)
      return isKept
        ? [
            'This promise holds.',
            'The shop tells first, so every order has a lamp. But this lamp has no order.',
          ]
        : ['A lamp, but no order.', 'The crash comes after the message, and before the save.'];
    if (facts.number('extra') > 0)
      return ['One order, two lamps.', 'The relay repeats the message, and the warehouse ships again.'];
    if (facts.count(ship) > 1)
      return ['One order, one lamp.', 'The relay repeats the message, and the warehouse ignores the repeat.'];
    return [
      'One order, one lamp.',
      column === 'repeated'
        ? 'This shop never sends a message twice.'
        : 'The message was saved with the order, and leaves after the restart.',
    ];
  },
  caption:
    'Pick a cell to see a run. A tick means that the promise holds wherever one crash of the shop strikes. Only the last design keeps all three.',
  checks: [
    { at: { row: 'ignoring' }, expect: [run.hasStatus('ok')] },
    ...(['saveFirst', 'tellFirst', 'outbox'] as const).map((row) => ({
      at: { row },
      expect: [run.hasStatus('violated')],
      count: 1,
    })),
  ],
});

const OUTBOX_IDS = [9, 10, 11, 12];

export const lateCommit = picture.logsByFormula({
  controls: {
    reads: control.choice('The relay reads', { cursor: 'id > last', unsent: 'all unsent rows' }, 'cursor'),
    commits: control.choice('Row 10 commits', { early: 'before poll 1', late: 'after poll 1' }, 'late'),
  },
  indexLabel: 'id',
  formula({ reads, commits }) {
    // Row 12 is inserted between the two polls.
    const committedByPoll = [commits === 'early' ? [9, 10, 11] : [9, 11], OUTBOX_IDS];
    const sent: number[] = [];
    const rows = committedByPoll.map((committed, poll) => {
      const last = sent.at(-1) ?? 8;
      const found = committed.filter((id) => (reads === 'cursor' ? id > last : !sent.includes(id)));
      const entries = OUTBOX_IDS.map((id): Token | null => {
        if (found.includes(id)) return { text: 'sent', tone: 'ok' };
        if (sent.includes(id)) return null;
        if (committed.includes(id)) return { text: 'missed', tone: 'harm', look: 'solid' };
        return id < Math.max(...committed) ? { text: 'open', look: 'hole' } : null;
      });
      sent.push(...found);
      const note = reads === 'cursor' ? `id > ${last}` : 'unsent rows';
      return { label: `Poll ${poll + 1}`, icon: 'mail' as const, note, from: 9, entries };
    });
    const skipped = OUTBOX_IDS.length - sent.length;
    const wording: Wording =
      skipped > 0
        ? [
            'Row 10 is never sent.',
            'Its transaction is still open at poll 1, and poll 2 reads only IDs above 11.',
          ]
        : ['Every row is sent.', `They leave in the order ${sent.join(', ')}.`];
    return { rows, status: skipped > 0 ? 'violated' : 'ok', wording, numbers: { skipped } };
  },
  caption:
    'From a formula: a poll sees only committed rows. A relay that has moved past an ID never looks at it again.',
  checks: [
    { at: { reads: 'cursor', commits: 'late' }, expect: numbers({ skipped: 1 }) },
    { at: { reads: 'unsent' }, expect: numbers({ skipped: 0 }) },
    { at: { commits: 'early' }, expect: numbers({ skipped: 0 }) },
  ],
});

export const confirmedAndIgnored = still({
  checks: [
    {
      quote: 'Ben’s message was confirmed,',
      expect: [
        // Ben's order is the second.
        run.has({
          type: 'delivered',
          kind: 'shipped',
          to: 'shop',
          contains: { from: 'customers', orderNumber: 2 },
        }),
      ],
    },
    {
      quote: 'so it has left the outbox.',
      expect: [
        now.stores('shop', 'sent', { from: 'customers', orderNumber: 2 }),
        run.hasFacts({ isInOutbox: false }),
      ],
    },
    {
      quote: 'Nothing will send it again.',
      expect: [
        not(now.waiting('ship')),
        now.node('shop', { timers: [] }),
        run.has({ type: 'persisted', key: 'parcels', contains: { from: 'customers', orderNumber: 2 } }, 0),
      ],
    },
  ],
});
