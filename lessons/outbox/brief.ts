import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const ORDER = 'the order';
const NOTE = 'the note';
const publish = { publish: 'Queue' };
const isSaved = { item: ORDER, is: 'present' };
const sendWords = { action: 'send “ship it”' };
const noteWords = { action: 'save a note to ship Ben’s lamp' };
const findWords = { action: 'look for notes', otherwise: 'there are none', found: 'a note says “ship it”' };
const deleteWords = { action: 'delete the note', otherwise: 'the note is already gone' };

export default defineBrief({
  id: 'ship-every-order',
  replaces: ['never-lose-an-order'],
  title: 'Never lose an order',
  situation: 'Ben orders a lamp, and any step can fail. The relay is a background process with no work yet.',
  rules:
    'Every saved order must ship, nothing may ship without an order, and Ben is thanked only for a saved order.',
  concept: 'Transactional outbox',
  hints: [
    'No order of two writes to two systems is safe, and a transaction can’t take a message back. Which flow keeps trying?',
    'Save a note in the order’s transaction, and leave the sending to the relay. It must keep the note until it has sent it.',
  ],
  system: {
    parts: {
      Shop: 'service',
      Relay: 'service',
      Warehouse: 'service',
      Database: 'database',
      Queue: 'queue',
      Courier: 'outside',
    },
    items: { [ORDER]: { in: 'Database', per: 'user' }, [NOTE]: { in: 'Database', per: 'user' } },
    users: [{ name: 'Ben', asks: 'order' }],
  },
  looks: {
    [ORDER]: { glyph: 'receipt', values: { 1: 'order' } },
    [NOTE]: { glyph: 'document', values: { 1: 'note' } },
    ship: { glyph: 'parcel', values: { 0: 'no parcel', 1: 'a parcel' } },
  },
  flows: [
    {
      name: 'order',
      service: 'Shop',
      on: 'request',
      trigger: 'When Ben orders',
      words: { actor: 'the shop', start: 'order a lamp' },
      slots: 5,
      offersTransaction: true,
      start: ['begin', 'save', 'commit', 'send', 'thank'],
      cards: [
        {
          id: 'save',
          isRequired: true,
          text: 'Save the order',
          code: 'INSERT INTO orders VALUES (:id, :items);',
          steps: [{ write: ORDER }],
          words: [{ action: 'save Ben’s order' }],
        },
        {
          id: 'send',
          text: 'Send “ship it”',
          code: 'queue.publish({ ship: id })',
          steps: [publish],
          words: [sendWords],
        },
        {
          id: 'thank',
          isRequired: true,
          text: 'Thank Ben',
          code: '-- Reply "ok".',
          steps: [{ reply: 'ok' }],
          words: [{ action: 'thank Ben' }],
        },
        {
          id: 'retry',
          text: 'Send “ship it”. After a timeout, send it again',
          code: 'try { queue.publish({ ship: id }) }\ncatch { queue.publish({ ship: id }) }',
          steps: [publish, when('last', 'unknown', publish)],
          words: [sendWords, { action: 'send “ship it” again' }],
        },
        {
          id: 'note',
          text: 'Save a note: “ship it”',
          code: "INSERT INTO notes VALUES (:id, 'ship it');",
          steps: [{ write: NOTE }],
          words: [noteWords],
        },
        {
          id: 'undo',
          text: 'Send “ship it”. After a timeout, delete the order and stop',
          code: 'try { queue.publish({ ship: id }) }\ncatch { db.deleteOrder(id); return error }',
          steps: [publish, when('last', 'unknown', { delete: ORDER }, { reply: 'error', stop: true })],
          words: [
            sendWords,
            { action: 'delete Ben’s order', otherwise: 'no order is saved' },
            { action: 'tell Ben that his order has failed' },
          ],
        },
        {
          id: 'fallback',
          text: 'Send “ship it”. After a timeout, save it as a note',
          code: 'try { queue.publish({ ship: id }) }\ncatch { db.saveNote({ ship: id }) }',
          steps: [publish, when('last', 'unknown', { write: NOTE })],
          words: [sendWords, noteWords],
        },
      ],
    },
    {
      name: 'relay',
      service: 'Relay',
      on: 'timer',
      trigger: 'Every second',
      words: { actor: 'the relay', start: 'wake up' },
      slots: 1,
      start: [],
      cards: [
        {
          id: 'take',
          text: 'Delete each note, and then send its text',
          code: 'for (note of db.readNotes()) {\n  db.deleteNote(note)\n  queue.publish(note)\n}',
          steps: [{ read: NOTE }, when(NOTE, 'present', { delete: NOTE }, publish)],
          words: [findWords, deleteWords, sendWords],
        },
        {
          id: 'relay',
          text: 'Send each note, and then delete it',
          code: 'for (note of db.readNotes()) {\n  queue.publish(note)\n  db.deleteNote(note)\n}',
          steps: [{ read: NOTE }, when(NOTE, 'present', publish, { delete: NOTE })],
          words: [findWords, sendWords, deleteWords],
        },
      ],
    },
    {
      name: 'ship',
      service: 'Warehouse',
      on: 'Queue',
      trigger: 'For each message',
      words: { actor: 'the warehouse', start: 'receive “ship it”' },
      cards: [
        {
          id: 'ship',
          text: 'Ship the order only once, with its ID as key',
          code: 'courier.ship(order, { key: id })\nqueue.ack(message)',
          steps: [{ call: 'ship', at: 'Courier', key: 'user' }, { ack: true }],
          words: [
            { action: 'ship Ben’s lamp', otherwise: 'the courier has already shipped that order' },
            { action: 'remove “ship it” from the queue' },
          ],
        },
      ],
    },
  ],
  promises: [
    {
      promise: inTheEnd([isSaved], { effect: 'ship' }),
      harm: 'The order never ships',
      reaction: { says: 'Where is my lamp?' },
      cases: [
        {
          cards: ['note', 'relay'],
          reason:
            'The relay would have sent the note. But the order was saved without it, because they are two separate writes.',
        },
        {
          cards: ['note', 'take'],
          reason:
            'The order is saved, but no note is there to send. A note must exist from the moment of the order until it has been sent.',
        },
        { cards: ['note'], reason: 'A note is only a row in the database, and no card sends it.' },
        {
          cards: ['save', 'fallback'],
          reason: 'The shop can stop before it sends anything or saves a note.',
        },
        { cards: ['save', 'undo'], reason: 'The shop can stop before it sends or undoes anything.' },
        {
          cards: ['save', 'retry'],
          reason:
            'A retry helps only while the shop keeps running. Once it stops, nothing remembers “ship it”.',
        },
      ],
      reason:
        'The order was saved, but “ship it” was neither sent nor saved. Once the shop stops, nothing remembers it.',
    },
    {
      promise: inTheEnd([{ effect: 'ship' }], isSaved),
      harm: 'A parcel ships with no order',
      reaction: { says: 'I have no such order!', about: 'ship' },
      reason:
        '“Ship it” took effect, and the order wasn’t kept. A transaction can undo a write to the database, but not a message.',
      cases: [
        {
          cards: ['begin', 'send', 'commit'],
          reason: 'A transaction covers only its own database. It can’t take a message back.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], isSaved),
      harm: 'Thanked, but no order',
      reaction: { says: 'But you thanked me!' },
      reason: 'The shop thanked Ben before his order was safe.',
    },
  ],
  rematch: {
    attack: { kind: 'crash', user: 'Ben', after: ['commit'] },
    safeguards: ['relay'],
    caption: 'After the crash, the note is still in the database, so the relay sends “ship it”.',
    ending: [isSaved, { effect: 'ship' }],
    headline: 'The shop crashes, and the order still ships',
  },
  reasons: [
    {
      text: 'The transaction also covers the message to the queue',
      rebuttal: 'A transaction covers only its database. The relay sends the message later.',
    },
    {
      text: 'The relay sends each message exactly once',
      rebuttal: 'If the relay crashes before it deletes the note, it sends the note again.',
    },
    { text: 'The note commits with the order and stays until sent' },
    {
      text: 'Unlike the shop, the relay can’t crash between two steps',
      rebuttal: 'The relay can crash at any step too. What does it find when it starts again?',
    },
  ],
  explanation:
    'The order and its message are committed together, in one database. The table of notes is the outbox. The relay deletes a note only after sending it, so after a failure it sends the note again.',
  production: 'Alert on the age of the oldest note. If it grows, the relay is stuck.',
});
