import { definePlayground } from '#/course/author';
import { pizzas } from '#/protocols/orders/running/streams';
import curves from './curves.json' with { type: 'json' };

const extra = { type: 'gauge', gauge: 'surplus', label: 'extra pizzas', singular: 'extra pizza' } as const;
const repeats = { type: 'gauge', gauge: 'repeats', label: 'repeats sent', singular: 'repeat sent' } as const;
const rejected = {
  type: 'count',
  status: 'error',
  label: 'orders over our app’s limit',
  singular: 'order over our app’s limit',
} as const;

export default definePlayground({
  system: pizzas,
  intro: 'An app sends pizza orders to Sam, the cook, who answers each with an “OK”.',
  rows: [
    {
      id: 'once',
      label: 'At most once',
      rule: 'The app sends each order once, and gives up after 150 ms.',
      params: {},
    },
    {
      id: 'repeat',
      label: 'At least once',
      rule: 'The app repeats an order until it gets an “OK”. Sam bakes every copy.',
      params: { sends: 'until confirmed' },
    },
    {
      id: 'ids',
      label: 'Exactly once',
      rule: 'The app repeats an order until it gets an “OK”. Sam bakes each ID once.',
      params: { sends: 'until confirmed', deduplication: 'with the work' },
    },
  ],
  sliders: ['loss', 'reply-loss'],
  meters: [{ type: 'gauge', gauge: 'lost', label: 'orders lost', singular: 'order lost' }, extra, repeats],
  curves,
  steps: [
    {
      id: 'count-the-extras',
      guess: {
        facts: 'Suppose that every order reaches Sam, but the network loses half of his “OK”s.',
        question: 'How many extra pizzas does “At least once” bake per 100 orders?',
        options: ['About 25', 'About 50', 'About 100', 'About 200'],
        answer: 2,
      },
      rows: ['once', 'repeat'],
      meters: [extra, rejected],
      controls: [{ type: 'slider', slider: 'reply-loss' }],
      curve: {
        slider: 'reply-loss',
        unit: 'per 100 orders. Near 100 % loss, only our app’s limit of 4 open orders caps them',
      },
      text: 'Lose half of the “OK”s, and count the pizzas.',
      hint: 'Set “OK”s lost to 50 %. Far above that, our app soon waits for 4 orders, and takes no more.',
      range: { slider: 'reply-loss', min: 50, max: 80 },
      needs: [{ row: 'repeat', tag: 'extra' }],
      count: 2,
      solution: [{ type: 'set', slider: 'reply-loss', value: 50 }],
      conclusion:
        'At 50 % loss, Sam bakes about 100 extra pizzas, because he bakes every repeat, and a repeat’s “OK” can get lost too: 50 + 25 + 12 + …',
    },
    {
      id: 'count-the-repeats',
      guess: {
        facts: 'In a third kitchen, Sam recognises a repeat by its ID. Half of his “OK”s get lost again.',
        question: 'How many repeats does “Exactly once” send, compared with “At least once”?',
        options: ['None', 'Half as many', 'Just as many'],
        answer: 2,
      },
      meters: [extra, repeats, rejected],
      controls: [{ type: 'slider', slider: 'reply-loss' }],
      curve: {
        slider: 'reply-loss',
        unit: 'per 100 orders. Near 100 % loss, only our app’s limit of 4 open orders caps them',
      },
      text: 'Lose half of the “OK”s, and compare the repeats.',
      hint: 'Set “OK”s lost to 50 %. Far above that, our app soon waits for 4 orders, and takes no more.',
      range: { slider: 'reply-loss', min: 50, max: 80 },
      needs: [
        { row: 'ids', tag: 'right' },
        { row: 'repeat', tag: 'extra', isSameRequest: true },
      ],
      count: 2,
      solution: [{ type: 'set', slider: 'reply-loss', value: 50 }],
      conclusion:
        'The app can’t tell what Sam knows. So IDs don’t stop repeats, but they make them harmless: Sam bakes no extra pizza.',
    },
    {
      id: 'out-of-order',
      controls: [
        { type: 'slider', slider: 'reply-loss' },
        { type: 'slider', slider: 'loss' },
      ],
      text: 'Does “exactly once” also mean “in order”? Make “Exactly once” bake a newer order before an older one.',
      hint: 'Set “Orders lost” to 60 %. A new order can then pass an old one that is still being repeated.',
      needs: [{ row: 'ids', tag: 'overtaken' }],
      misses: [
        {
          row: 'once',
          tag: 'lost',
          text: 'Orders get lost now. One of them must be late enough for the next to pass it.',
        },
        {
          row: 'repeat',
          tag: 'extra',
          text: 'A repeat of a pizza that Sam has already baked changes no order.',
        },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 60 }],
      conclusion:
        'A newer order passed one that was still being repeated, so “exactly once” doesn’t mean “in order”. Sam still bakes each accepted order once, while “At most once” loses orders.',
    },
  ],
});
