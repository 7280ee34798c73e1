import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const TOTAL = 'Nora’s total';
const KEY = 'the key';
const CACHED_KEY = 'the cached key';
const sendReceipt = { reply: 'ok', stop: true } as const;
const receiptWords = { action: 'send Nora the receipt' };

export default defineBrief({
  id: 'charge-once',
  replaces: ['fix-the-key'],
  title: 'Switch sides: charge Nora once',
  situation:
    'Nora pays $10. Without a receipt, she may retry with the same <Term name="idempotency key">key</Term>. Charges are rows in your own database, where a transaction saves all its writes or none.',
  rules: 'Nora must never pay twice, or get a receipt without paying, even if she retries with the same key.',
  concept: 'Idempotency key',
  hints: [
    'A crash can separate two writes, and two tries can both look up the key before either saves it. You need a cure for each.',
    'Let the database refuse a repeated key. Put that insert and the charge in one transaction, and send the receipt after it.',
  ],
  system: {
    parts: { Payments: 'service', Database: 'database', Cache: 'cache' },
    items: {
      [TOTAL]: { in: 'Database', start: 0 },
      [KEY]: { in: 'Database', per: 'key' },
      [CACHED_KEY]: { in: 'Cache', per: 'key' },
    },
    users: [{ name: 'Nora', asks: 'pay', retries: 'same key' }],
  },
  looks: {
    [TOTAL]: { glyph: 'banknote', values: { 0: '$0 paid', 1: '$10 paid', 2: '$20 paid' } },
    [KEY]: { glyph: 'key', values: { 1: 'key' } },
    [CACHED_KEY]: { glyph: 'key', values: { 1: 'key' } },
  },
  flows: [
    {
      name: 'pay',
      service: 'Payments',
      on: 'request',
      trigger: 'When Nora presses Pay',
      words: { actor: 'Payments', start: 'press Pay', retry: 'retry with the same key' },
      slots: 6,
      offersTransaction: true,
      start: ['look-up', 'charge', 'save', 'receipt'],
      cards: [
        {
          id: 'look-up',
          text: 'Look up the key. If it is there, send the receipt and stop',
          code: 'SELECT 1 FROM keys WHERE key = :key;\n-- If found: send the receipt, and stop\n-- without a commit.',
          steps: [{ read: KEY }, when(KEY, 'present', sendReceipt)],
          words: [
            { action: 'look up Nora’s key', otherwise: 'it isn’t there', found: 'it is there' },
            receiptWords,
          ],
        },
        {
          id: 'save',
          text: 'Save the key',
          code: 'INSERT INTO keys VALUES (:key)\nON CONFLICT (key) DO UPDATE SET key = :key;',
          steps: [{ write: KEY }],
          words: [{ action: 'save Nora’s key' }],
        },
        {
          id: 'receipt',
          isRequired: true,
          text: 'Send the receipt',
          code: '-- Send the receipt.',
          steps: [{ reply: 'ok' }],
          words: [receiptWords],
        },
        {
          id: 'cache',
          text: 'Add the key to a fast cache. If it is a duplicate, send the receipt and stop',
          code: '-- In the cache: SET :key 1 NX\n-- If refused: send the receipt, and stop.',
          steps: [{ write: CACHED_KEY, only: 'absent' }, when('last', 'refused', sendReceipt)],
          words: [
            { action: 'add Nora’s key to the cache', otherwise: 'the key is already there' },
            receiptWords,
          ],
        },
        {
          id: 'insert',
          text: 'Insert the key into a unique index. If that fails, send the receipt and stop',
          code: 'INSERT INTO keys VALUES (:key)\nON CONFLICT (key) DO NOTHING;\n-- If no row was added: send the receipt,\n-- and stop without a commit.',
          steps: [{ write: KEY, only: 'absent' }, when('last', 'refused', sendReceipt)],
          words: [{ action: 'insert Nora’s key', otherwise: 'the key is already there' }, receiptWords],
        },
        {
          id: 'lock',
          text: 'Look up and lock the key. If it is there, send the receipt and stop',
          code: 'SELECT 1 FROM keys WHERE key = :key\nFOR UPDATE;\n-- If found: send the receipt, and stop\n-- without a commit.',
          steps: [{ read: KEY, lock: true }, when(KEY, 'present', sendReceipt)],
          words: [
            {
              action: 'look for Nora’s key to lock',
              otherwise: 'it isn’t there, so nothing is locked',
              found: 'it is there',
            },
            receiptWords,
          ],
        },
        // Last, so that the recorded solution inserts the key first, as the article's SQL does.
        {
          id: 'charge',
          isRequired: true,
          text: 'Charge Nora $10',
          code: 'UPDATE accounts SET paid = paid + 10\nWHERE id = :user; -- locks the row',
          steps: [{ change: TOTAL, by: 1 }],
          words: [{ action: 'charge Nora $10' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { never: [{ item: TOTAL, is: 2 }] },
      harm: 'Nora pays twice',
      reaction: { says: 'I paid twice!' },
      reason:
        'Both tries charged. The second must find the first one’s key, and stop before its own charge is saved.',
      cases: [
        ...[
          ['charge', 'begin'],
          ['commit', 'charge'],
        ].map((cards) => ({
          cards,
          reason:
            'The charge is outside the transaction, so it is saved without the key. Only the cards between Begin and Commit are saved together.',
        })),
        {
          cards: ['charge', 'commit', 'insert'],
          reason: 'The insert comes after Commit. By then, it is too late to stop a second charge.',
        },
        { cards: ['charge', 'commit', 'save'], reason: 'The charge was committed without its key.' },
        {
          cards: ['begin', 'look-up', 'charge', 'save', 'commit'],
          reason:
            'Both tries looked up the key before either had committed it. A transaction doesn’t make a look-up wait.',
        },
        {
          cards: ['begin', 'look-up', 'save', 'charge', 'commit'],
          reason:
            'Both tries looked up the key before either had committed it. A transaction doesn’t make a look-up wait.',
        },
        {
          cards: ['begin', 'lock', 'charge', 'commit'],
          reason:
            'A lock makes other tries wait for a row. But the key’s row didn’t exist yet, so nothing was locked.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { item: TOTAL, isNot: 0 }),
      harm: 'A receipt, but no payment',
      reaction: { says: 'Wait, was that free?' },
      cases: [
        {
          cards: ['begin', 'receipt', 'commit'],
          reason: 'The receipt went out while no charge was committed. A rollback can’t take a receipt back.',
        },
      ],
      reason:
        'The receipt went out while no charge was saved. A key proves a charge only if the two are committed together.',
    },
  ],
  rematch: {
    attack: { kind: 'crash', user: 'Nora', after: ['commit', 'charge'] },
    safeguards: ['insert', 'look-up', 'lock'],
    caption: 'The key was saved together with the charge. The retry meets that key, and stops.',
    ending: [{ item: TOTAL, is: 1 }, { told: 'ok' }],
    headline: 'A crash after the charge, and Nora pays only once',
  },
  reasons: [
    {
      text: 'A transaction always finishes, even after a crash',
      rebuttal: 'A crash before Commit undoes the whole transaction.',
    },
    { text: 'Key and charge are saved together, by one try at a time' },
    {
      text: 'A retry can’t start until the first try has finished its work',
      rebuttal: 'If the first try is slow, Nora retries while it is still running.',
    },
    {
      text: 'Begin locks the whole database against other tries',
      rebuttal: 'Begin locks nothing. A try waits only for a row that another try has written or locked.',
    },
  ],
  explanation:
    'The key and the charge are committed together, or not at all. A second try has to wait for the row that the first is writing. Then it finds the key, and stops without saving a charge.',
  production:
    'Save the response with the key, and keep keys for longer than any client retries. A transaction can’t undo a charge at an outside company, so there you pass the key on.',
});
