import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const PARCELS = 'the parcel count';
const OFFSET = 'the saved offset';
const SEEN = 'the cached ID';
const skip = { ack: true, stop: true } as const;

export default defineBrief({
  id: 'never-ship-twice',
  title: 'Never ship it twice',
  situation:
    'Nora’s order is at <Term name="consumer offset">offset</Term> 7 of a log, which delivers it until it is acknowledged by an offset commit. A consumer ships it by adding a parcel to its database. A slow consumer is replaced, but keeps running. Nora must get exactly one parcel.',
  task: 'Change the cards until the lab can’t break them.',
  concept: 'Idempotent consumer',
  hints: [
    'The log can always deliver again, even to two consumers at once. Only the database knows whether the parcel was added.',
    'In one transaction, move the offset only if it is lower, and add the parcel. Acknowledge after the commit.',
  ],
  system: {
    parts: { Shop: 'service', Consumer: 'service', Log: 'queue', Database: 'database', Cache: 'cache' },
    items: {
      [PARCELS]: { in: 'Database', start: 0 },
      [OFFSET]: { in: 'Database', start: 6 },
      [SEEN]: { in: 'Cache' },
    },
    users: [{ name: 'Nora', asks: 'order' }],
  },
  looks: {
    [PARCELS]: { glyph: 'parcel', values: { 0: '0 parcels', 1: '1 parcel', 2: '2 parcels' } },
    [OFFSET]: { glyph: 'book', values: { 6: 'offset 6', 7: 'offset 7' } },
    [SEEN]: { glyph: 'key', values: { 1: 'ID' } },
  },
  flows: [
    {
      name: 'consume',
      service: 'Consumer',
      on: 'Log',
      trigger: 'For each message',
      slots: 5,
      offersTransaction: true,
      start: ['ship', 'ack'],
      cards: [
        {
          id: 'ship',
          isRequired: true,
          text: 'Add a parcel',
          code: 'UPDATE orders SET parcels = parcels + 1\nWHERE id = :order; -- locks the row',
          steps: [{ change: PARCELS, by: 1 }],
        },
        {
          id: 'ack',
          isRequired: true,
          text: 'Acknowledge the message',
          code: '-- Commit the offset to the log.',
          steps: [{ ack: true }],
        },
        {
          id: 'check',
          text: 'Read the saved offset. If it is already 7, acknowledge and stop',
          code: 'SELECT done FROM offsets WHERE part = :p;\n-- If done >= :offset: acknowledge, and\n-- stop without a commit.',
          steps: [{ read: OFFSET }, when(OFFSET, 7, skip)],
        },
        {
          id: 'save',
          text: 'Raise the offset to 7, and go on either way',
          code: 'UPDATE offsets SET done = :offset\nWHERE part = :p AND done < :offset;',
          steps: [{ write: OFFSET, value: 7, only: 'higher' }],
        },
        {
          id: 'advance',
          text: 'Raise the offset to 7. If it wasn’t lower, acknowledge and stop',
          code: 'UPDATE offsets SET done = :offset\nWHERE part = :p AND done < :offset;\n-- If no row changed: acknowledge, and\n-- stop without a commit.',
          steps: [{ write: OFFSET, value: 7, only: 'higher' }, when('last', 'refused', skip)],
        },
        {
          id: 'cache',
          text: 'Cache the message’s ID. If it is a duplicate, acknowledge and stop',
          code: '-- In the cache: SET :id 1 NX\n-- If refused: acknowledge, and stop.',
          steps: [{ write: SEEN, only: 'absent' }, when('last', 'refused', skip)],
        },
      ],
    },
    {
      name: 'order',
      service: 'Shop',
      on: 'request',
      trigger: 'When Nora orders',
      cards: [
        {
          id: 'append',
          text: 'Append the order, and thank Nora',
          code: 'log.append(order)\nreply("ok")',
          steps: [{ publish: 'Log' }, { reply: 'ok' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { never: [{ item: PARCELS, is: 2 }] },
      harm: 'Nora gets two parcels',
      reason:
        'The log delivered the order again, and nothing stopped either try before its parcel was saved.',
      cases: [
        {
          cards: ['begin', 'check', 'ship', 'save', 'commit'],
          reason:
            'Both consumers read offset 6 before either had committed. A transaction doesn’t make a read wait.',
        },
        {
          cards: ['begin', 'check', 'save', 'ship', 'commit'],
          reason:
            'Both consumers read offset 6 before either had committed. A transaction doesn’t make a read wait.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { item: PARCELS, isNot: 0 }),
      harm: 'Nora gets no parcel',
      reason: 'The message was acknowledged while no parcel was saved, and the log won’t deliver it again.',
    },
  ],
  explanation:
    'The offset and the parcel are committed together, so the saved offset proves that the work is done. A second consumer has to wait for the row that the first is writing, and then sees the new offset.',
  production:
    'Keep one offset per partition, and handle its messages in order. This covers only work in that database: a call to a courier needs an idempotency key.',
});
