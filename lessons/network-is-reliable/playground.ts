import { definePlayground } from '#/course/author';
import { pizzas } from '#/protocols/orders/running/streams';

export default definePlayground({
  system: pizzas,
  rows: [
    {
      id: 'once',
      label: 'Send once',
      rule: 'The app sends each order once, and gives up after 150 ms.',
      params: {},
    },
    {
      id: 'repeat',
      label: 'Repeat',
      rule: 'The app repeats an order until it gets an “OK”. Sam bakes every copy.',
      params: { sends: 'until confirmed' },
    },
    {
      id: 'ids',
      label: 'Repeat + IDs',
      rule: 'The app repeats an order until it gets an “OK”. Sam bakes each ID once.',
      params: { sends: 'until confirmed', deduplication: 'with the work' },
    },
  ],
  sliders: ['loss', 'reply-loss'],
  meters: [
    { type: 'gauge', gauge: 'lost', label: 'lost' },
    { type: 'gauge', gauge: 'surplus', label: 'extra' },
    { type: 'gauge', gauge: 'repeats', label: 'repeats' },
  ],
  goals: [
    {
      id: 'out-of-order',
      text: 'Make “Repeat + IDs” bake a newer order before an older one.',
      hint: 'Set “Orders lost” to 60 %. A new order can then pass an old one that is still being repeated.',
      conclusion: '“Exactly once” doesn’t mean “in order”. IDs only stop duplicates.',
      needs: [{ row: 'ids', tag: 'overtaken' }],
      solution: [{ type: 'set', slider: 'loss', value: 60 }],
    },
    {
      id: 'full-memory',
      text: 'Make “Repeat + IDs” reject an order that “Send once” bakes.',
      hint: 'Lose 100 % of the “OK”s, and no orders. The app remembers only 4 orders without an “OK”.',
      conclusion: 'Repeating needs memory, and only an “OK” frees it.',
      needs: [
        { row: 'ids', tag: 'error' },
        { row: 'once', tag: 'done-once', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'reply-loss', value: 100 }],
    },
    {
      id: 'lost-and-doubled',
      text: 'Make “Send once” lose an order that “Repeat” bakes twice or more.',
      hint: 'Lose 40 % of the orders and 40 % of the “OK”s. The first try must get lost, and then an “OK”.',
      conclusion: 'With repeats and IDs, Sam baked one pizza. The price: at least three tries.',
      needs: [
        { row: 'ids', tag: 'right' },
        { row: 'once', tag: 'lost', isSameRequest: true },
        { row: 'repeat', tag: 'extra', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'loss', value: 40 },
        { type: 'set', slider: 'reply-loss', value: 40 },
      ],
    },
  ],
});
