import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const PRICE = 'the price';
const ENTRY = 'the cache entry';
const prices = { 10: '$10', 12: '$12' };
const fill = { write: ENTRY, value: { read: PRICE } } as const;
const replace = { ...fill, only: 'unchanged' } as const;
const checkWords = {
  action: 'check the cache entry for {user}',
  otherwise: 'it is empty',
  found: 'it says “{value}”',
};
const replaceWords = {
  action: 'cache the {value} that it read for {user}',
  otherwise: 'the entry has just changed',
};

export default defineBrief({
  id: 'two-readers',
  replaces: ['fix-the-cache'],
  title: 'Keep the old price out of the cache',
  situation: 'Sam raises a price from $10 to $12, just as Ann and Bob miss the cache.',
  rules:
    'Readers must still fill the cache. But once Sam gets “ok” and all requests have finished, the cache must not have $10.',
  concept: 'Cache lease',
  hints: [
    'A slow reader can’t tell that Sam’s delete came after its read. What could it leave in the cache for the delete to remove?',
    'Leave a marker before you read the price, and fill only if it is still there. Another reader’s marker must not count.',
  ],
  system: {
    parts: { Shop: 'service', Database: 'database', Cache: 'cache' },
    items: { [PRICE]: { in: 'Database', start: 10 }, [ENTRY]: { in: 'Cache' } },
    users: [
      { name: 'Sam', asks: 'raise' },
      { name: 'Ann', asks: 'view', value: 'Ann' },
      { name: 'Bob', asks: 'view', value: 'Bob' },
    ],
  },
  looks: {
    [PRICE]: { glyph: 'pizza', values: prices },
    [ENTRY]: {
      glyph: 'document',
      values: { ...prices, loading: 'loading', Ann: 'Ann’s ID', Bob: 'Bob’s ID' },
    },
  },
  flows: [
    {
      name: 'view',
      service: 'Shop',
      on: 'request',
      trigger: 'When a reader misses the cache',
      words: { actor: 'the shop', start: 'ask for the price' },
      slots: 3,
      start: ['read', 'fill'],
      cards: [
        {
          id: 'read',
          isRequired: true,
          text: 'Read the price, and show it',
          code: 'price = db.readPrice(item)\nreply(price)',
          steps: [{ read: PRICE }, { reply: 'ok' }],
          words: [
            { action: 'read the price for {user}', found: 'it is {value}' },
            { action: 'show {user} that price' },
          ],
        },
        {
          id: 'fill',
          text: 'Cache the price',
          code: 'cache.set(item, price)',
          steps: [fill],
          words: [{ action: 'cache the {value} that it read for {user}' }],
        },
        {
          id: 'fill-empty',
          text: 'Cache the price, if the entry is still empty',
          code: 'cache.setIfAbsent(item, price)',
          steps: [{ ...fill, only: 'absent' }],
          words: [
            {
              action: 'cache the {value} that it read for {user}',
              otherwise: 'the entry already says “{value}”',
            },
          ],
        },
        {
          id: 'mark',
          text: 'Set the entry to “loading”',
          code: 'cache.set(item, "loading")',
          steps: [{ write: ENTRY, value: 'loading' }],
          words: [{ action: 'set the cache entry to “loading” for {user}' }],
        },
        {
          id: 'fill-marked',
          text: 'Cache the price, if the entry still says “loading”',
          code: 'cache.compareAndSet(item, "loading", price)',
          steps: [{ read: ENTRY }, when(ENTRY, 'loading', replace)],
          words: [checkWords, replaceWords],
        },
        {
          id: 'sign',
          text: 'Set the entry to my request’s ID',
          code: 'cache.set(item, requestId)',
          steps: [{ write: ENTRY, value: { request: true } }],
          words: [{ action: 'put {user}’s ID in the cache entry' }],
        },
        {
          id: 'fill-signed',
          text: 'Cache the price, if the entry has my ID',
          code: 'cache.compareAndSet(item, requestId, price)',
          steps: [{ read: ENTRY }, when(ENTRY, { request: true }, replace)],
          words: [checkWords, replaceWords],
        },
        {
          id: 'fill-expiring',
          text: 'Cache the price for one hour',
          code: 'cache.set(item, price, { ttl: HOUR })',
          steps: [{ ...fill, expires: true }],
          words: [{ action: 'cache the {value} that it read for {user}, for one hour' }],
        },
      ],
    },
    {
      name: 'raise',
      service: 'Shop',
      on: 'request',
      trigger: 'When Sam changes the price',
      words: { actor: 'the shop', start: 'raise the price to $12' },
      cards: [
        {
          id: 'raise',
          text: 'Save $12, delete the cache entry, and tell Sam',
          code: 'db.savePrice(item, 12)\ncache.delete(item)\nreply("saved")',
          steps: [{ write: PRICE, value: 12 }, { delete: ENTRY }, { reply: 'ok' }],
          words: [
            { action: 'save Sam’s new price of $12' },
            { action: 'delete the cache entry for Sam', otherwise: 'it is already empty' },
            { action: 'tell Sam “saved”' },
          ],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { ...inTheEnd([{ told: 'ok', user: 'Sam' }], { item: ENTRY, isNot: 10 }), promptly: true },
      harm: 'The cache keeps the old price',
      reaction: { says: 'I said $12!' },
      reason: 'A reader read $10 before the change, and cached it after the delete.',
      cases: [
        {
          cards: ['mark', 'read', 'fill-marked'],
          reason:
            'The delete removed the first reader’s “loading”, but the second reader put it back. The two markers look the same.',
        },
        {
          cards: ['read', 'sign', 'fill-signed'],
          reason:
            'The reader left its ID after the delete, so the ID says nothing about the price that it read earlier.',
        },
      ],
    },
    {
      promise: { possible: [{ item: ENTRY, is: 12 }] },
      harm: 'The cache never keeps a price',
      reaction: { says: 'Why is my shop so slow?' },
      reason: 'No run ends with $12 in the cache, so every reader would go to the database.',
    },
  ],
  rematch: {
    attack: { kind: 'race', user: 'Ann', before: ['fill-signed', 'fill'] },
    safeguards: ['fill-signed'],
    caption: 'The cache entry no longer has Ann’s ID, so her old price isn’t cached.',
    ending: [
      { item: PRICE, is: 12 },
      { item: ENTRY, isNot: 10 },
    ],
    headline: 'Ann is late, and her old price stays out of the cache',
  },
  reasons: [
    {
      text: 'The ID locks the entry, so Sam’s delete has to wait',
      rebuttal: 'Nothing waits. Sam can delete the entry at any moment.',
    },
    { text: 'The delete removes the ID that a late reader needs' },
    {
      text: 'The cache can tell that $10 is older than $12',
      rebuttal: 'The cache compares only IDs. It doesn’t know which price is newer.',
    },
    {
      text: 'A reader with an ID always reads the newest price there is',
      rebuttal: 'A reader can still read $10, just before Sam saves $12.',
    },
  ],
  explanation:
    'Each reader leaves its own ID before it reads. If the price changes after that, the delete removes the ID, and the late fill is refused. No other reader can put that ID back.',
  production:
    'If the shop crashes between saving and deleting, Sam gets no answer and $10 stays cached. So give every entry an expiry too. Readers must treat an ID in the cache as a miss.',
});
