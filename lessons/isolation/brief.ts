import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const STOCK = 'the stock';
const ORDER = 'the order';
const refuse = { reply: 'refused', stop: true } as const;
const bothOrders = ['Ann', 'Ben'].map((user) => ({ item: ORDER, is: 'present', user }));
const readWords = { action: 'read the stock for {user}', found: '{value}' };
const refuseWords = { action: 'tell {user} “sold out”' };

export default defineBrief({
  id: 'last-pizza',
  replaces: ['last-seat'],
  title: 'Sell the last pizza once',
  situation:
    'Ann and Ben each try to buy the last pizza. A sale lowers the stock, and saves an order for the kitchen. The shop can crash at any step.',
  rules:
    'Never sell the pizza twice. The stock must match the orders, and a confirmed sale must have an order.',
  concept: 'Row lock, or compare-and-set',
  hints: [
    'Both sales can read the stock before either lowers it. What would make the second sale wait, or notice the change?',
    'Lock the stock as you read it. A lock lasts until Commit, so take it inside the transaction.',
  ],
  system: {
    parts: { Shop: 'service', Database: 'database' },
    items: { [STOCK]: { in: 'Database', start: 1 }, [ORDER]: { in: 'Database', per: 'user' } },
    users: [
      { name: 'Ann', asks: 'buy' },
      { name: 'Ben', asks: 'buy' },
    ],
  },
  looks: {
    [STOCK]: {
      glyph: 'pizza',
      values: { 1: '1 left', 0: '0 left', '-1': '−1 left', '-2': '−2 left', '-3': '−3 left' },
    },
    [ORDER]: { glyph: 'receipt', values: { 1: 'order' } },
  },
  flows: [
    {
      name: 'buy',
      service: 'Shop',
      on: 'request',
      trigger: 'For each sale',
      words: { actor: 'the shop', start: 'ask for the last pizza' },
      slots: 6,
      offersTransaction: true,
      start: ['check', 'begin', 'set', 'ticket', 'commit', 'thank'],
      cards: [
        {
          id: 'check',
          text: 'Read the stock. If it is 0, refuse',
          code: 'SELECT stock FROM pizzas WHERE id = :pizza;\n-- If 0: reply "sold out", and stop.',
          steps: [{ read: STOCK }, when(STOCK, 0, refuse)],
          words: [readWords, refuseWords],
        },
        {
          id: 'take',
          text: 'Take 1 from the stock',
          code: 'UPDATE pizzas SET stock = stock - 1\nWHERE id = :pizza;',
          steps: [{ change: STOCK, by: -1 }],
          words: [{ action: 'take a pizza from the stock for {user}' }],
        },
        {
          id: 'ticket',
          isRequired: true,
          text: 'Save an order for the kitchen',
          code: 'INSERT INTO orders VALUES (:pizza, :buyer);',
          steps: [{ write: ORDER }],
          words: [{ action: 'save {user}’s order' }],
        },
        {
          id: 'thank',
          isRequired: true,
          text: 'Confirm the sale',
          code: '-- Reply "ok".',
          steps: [{ reply: 'ok' }],
          words: [{ action: 'confirm the sale to {user}' }],
        },
        {
          id: 'recheck',
          text: 'Read the stock once more, to be sure. If it is 0, refuse',
          code: 'SELECT stock FROM pizzas WHERE id = :pizza;\n-- If 0: reply "sold out", and stop.',
          steps: [{ read: STOCK }, when(STOCK, 0, refuse)],
          words: [readWords, refuseWords],
        },
        {
          id: 'lock',
          text: 'Read and lock the stock. If it is 0, refuse',
          code: 'SELECT stock FROM pizzas\nWHERE id = :pizza FOR UPDATE;\n-- If 0: reply "sold out", and stop.',
          steps: [{ read: STOCK, lock: true }, when(STOCK, 0, refuse)],
          words: [{ action: 'read the stock for {user}, asking for a lock', found: '{value}' }, refuseWords],
        },
        {
          id: 'set',
          text: 'Save the stock that you read, minus 1',
          code: 'UPDATE pizzas SET stock = :read - 1\nWHERE id = :pizza;',
          steps: [{ write: STOCK, value: { read: STOCK, plus: -1 } }],
          words: [{ action: 'save “{value}” for {user}’s sale' }],
        },
        {
          id: 'swap',
          text: 'Take 1 if the stock is unchanged. Otherwise refuse',
          code: 'UPDATE pizzas SET stock = stock - 1\nWHERE id = :pizza AND stock = :read;\n-- If no row changed: refuse, and stop.',
          steps: [{ change: STOCK, by: -1, only: 'unchanged' }, when('last', 'refused', refuse)],
          words: [
            {
              action: 'take a pizza from the stock for {user}',
              otherwise: 'the stock has changed to “{value}”',
            },
            refuseWords,
          ],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { never: bothOrders },
      harm: 'The pizza is sold twice',
      reaction: { says: 'Hey, that’s my pizza!', about: STOCK },
      reason:
        'Nothing stopped the second sale before the order was saved. Check the stock and lower it, with no sale in between.',
      cases: [
        {
          cards: ['lock', 'begin', 'ticket'],
          reason: 'A lock lasts only until its transaction commits. Outside a transaction, it ends at once.',
        },
        ...['set', 'take'].map((write) => ({
          cards: ['begin', 'check', write, 'ticket', 'commit'],
          reason: 'A transaction doesn’t make others wait for a plain read. Both sales saw 1 pizza left.',
        })),
        {
          cards: ['check', 'begin', 'set', 'ticket', 'commit'],
          reason: 'Both sales read “1 left” before either had committed.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { item: ORDER, is: 'present' }),
      harm: 'Confirmed, but no order',
      reaction: { says: 'Where is my pizza?' },
      reason: 'The shop confirmed the sale before the order was committed.',
    },
    {
      promise: inTheEnd([{ item: STOCK, isNot: 1 }], ...bothOrders),
      harm: 'A pizza is gone, with no order',
      reaction: { says: 'So who got the pizza?' },
      reason: 'The stock and the order were saved separately, and the shop stopped between them.',
    },
    {
      promise: inTheEnd([{ item: ORDER, is: 'present' }], { item: STOCK, is: 0 }),
      harm: 'The stock is wrong',
      reaction: { says: 'That count is wrong!' },
      reason: 'Each order must take exactly 1 from the stock, and both must be saved together.',
    },
  ],
  rematch: {
    attack: { kind: 'race', user: 'Ann', before: ['commit'] },
    safeguards: ['lock', 'swap'],
    caption: 'Ben’s sale had to wait for Ann’s commit. It now finds that the pizza is gone.',
    ending: [
      { item: ORDER, is: 'present', user: 'Ann' },
      { told: 'refused', user: 'Ben' },
    ],
    headline: 'Two buyers race, and only Ann gets the pizza',
  },
  reasons: [
    {
      text: 'The database always runs transactions one after another',
      rebuttal:
        'They run at the same time. The first design had a transaction too, and sold the pizza twice.',
    },
    {
      text: 'Every read in a transaction takes a lock, so others wait',
      rebuttal: 'A plain read locks nothing, even inside a transaction.',
    },
    {
      text: 'The database never lets a number like the stock go below 0',
      rebuttal: 'It has no such rule here. And two sales that both save 0 would obey it.',
    },
    { text: 'The second sale waits for the lock, or sees the change' },
  ],
  explanation:
    'The second sale can’t act on an old count: a lock makes that sale wait, or a conditional update notices the change. The transaction saves the stock and the order together, or neither.',
  production:
    'If a confirmation is lost, the buyer doesn’t know about the order, so let a retry find that order. With more pizzas, a failed compare-and-set should read again, not refuse.',
});
