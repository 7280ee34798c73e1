import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const ORDER = 'the order';
const CONTENTS = 'the entry “ham, Elm St”';
const NUMBERS = { Ann: 17, Ben: 18 };
const addPizza = { change: ORDER, by: 1 };
const addIfNew = { write: ORDER, value: { request: true }, only: 'absent' } as const;

export default defineBrief({
  id: 'bake-each-order-once',
  replaces: ['one-pizza-each', 'one-pizza'],
  title: 'Bake one pizza per order',
  situation:
    'Ann and Ben each order a ham pizza to Elm Street. Their apps give each order a number, and repeat it until the kitchen says “OK”. Sam bakes every order that the kitchen saves. Messages can get lost, and the kitchen can crash.',
  rules: 'Bake each order once, and say “OK”.',
  concept: 'Retries with deduplication',
  hints: [
    'What differs between Ann’s repeat and Ben’s order? And what does an app do once it has its “OK”?',
    'Recognise a repeat by its number. Say “OK” last, and say it for a repeat too.',
  ],
  system: {
    parts: { Kitchen: 'service', 'Sam’s list': 'database' },
    items: { [ORDER]: { in: 'Sam’s list', per: 'user' }, [CONTENTS]: { in: 'Sam’s list' } },
    users: Object.entries(NUMBERS).map(([name, value]) => ({
      name,
      value,
      asks: 'order',
      retries: 'same key',
      insists: true,
    })),
  },
  looks: {
    [ORDER]: { glyph: 'pizza', values: { 1: '1 pizza', 2: '2 pizzas', 17: 'order #17', 18: 'order #18' } },
    [CONTENTS]: { glyph: 'ham', values: { 1: 'ham, Elm St' } },
  },
  flows: [
    {
      name: 'order',
      service: 'Kitchen',
      on: 'request',
      trigger: 'When an order arrives',
      words: { actor: 'the kitchen', start: 'order a pizza', retry: 'send the same order again' },
      slots: 2,
      start: ['confirm', 'save'],
      cards: [
        {
          id: 'confirm',
          isRequired: true,
          text: 'Say “OK”',
          code: 'reply("ok")',
          steps: [{ reply: 'ok' }],
          words: [{ action: 'say “OK” to {user}' }],
        },
        {
          id: 'save',
          text: 'Save the order',
          code: 'list.add(order)',
          steps: [addPizza],
          words: [{ action: 'save {user}’s order' }],
        },
        {
          id: 'stop',
          text: 'Save the order if its number is new. If not, stop here',
          code: 'if (!list.addIfNew(order.number, order))\n  return',
          steps: [addIfNew, when('last', 'refused', { stop: true })],
          words: [{ action: 'save {user}’s order', otherwise: 'its number is already on the list' }],
        },
        {
          id: 'number',
          text: 'Save the order if its number is new. Always continue',
          code: 'list.addIfNew(order.number, order)',
          steps: [addIfNew],
          words: [{ action: 'save {user}’s order', otherwise: 'its number is already on the list' }],
        },
        {
          id: 'contents',
          text: 'Save the order, unless one has the same pizza and address',
          code: 'if (list.addIfNew(pizza + address))\n  list.add(order)',
          steps: [{ write: CONTENTS, only: 'absent' }, when('last', 'ok', addPizza)],
          words: [
            {
              action: 'note “ham, Elm St” for {user}',
              otherwise: 'the list already has that pizza and address',
            },
            { action: 'save {user}’s order' },
          ],
        },
      ],
    },
  ],
  promises: [
    {
      promise: { never: [{ item: ORDER, is: 2 }] },
      harm: 'Two pizzas for one order',
      reaction: { says: 'I only ordered one!' },
      reason: 'The kitchen saved the repeat too.',
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { item: ORDER, is: 'present' }),
      harm: 'An “OK”, but no pizza',
      reaction: { says: 'Where is my pizza?' },
      reason: 'The app heard “OK” and stopped, but the order wasn’t saved.',
      cases: [
        {
          cards: ['contents'],
          reason: 'To this kitchen, two equal orders are one.',
        },
      ],
    },
  ],
  rematch: {
    attack: { kind: 'crash', user: 'Ann', after: ['number', 'confirm'] },
    safeguards: ['number'],
    caption: 'Ann’s app has repeated order #17. That number is already saved, so no second pizza is added.',
    ending: Object.entries(NUMBERS).map(([user, is]) => ({ item: ORDER, is, user })),
    headline: 'The kitchen crashes, and each order is baked once',
  },
  reasons: [
    {
      text: 'Each order now reaches the kitchen only once',
      rebuttal: 'The app still repeats an order whose “OK” is lost, so it can arrive twice.',
    },
    {
      text: 'The kitchen’s “OK” can no longer get lost',
      rebuttal: 'No card changes the network. What happens after an “OK” is lost?',
    },
    { text: 'An order may arrive twice, but is saved once' },
    {
      text: 'The app repeats only orders that never arrived',
      rebuttal: 'The app can’t know that. A lost order and a lost “OK” look the same to it.',
    },
  ],
  explanation:
    'The app repeats an order until it is saved, because the “OK” comes last. The number shows that a repeat is no new order. And a repeat gets an “OK” too, so that the app can stop.',
  production:
    'No two orders may share a number, even from different apps. And the app must keep its unconfirmed orders on disk, or its own crash ends the repeats.',
});
