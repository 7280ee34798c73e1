import { definePlayground } from '#/course/author';
import { movingKitchen } from '#/protocols/orders/running/moving/moving-kitchen';
import curves from './curves.json' with { type: 'json' };

const misdirected = {
  type: 'count',
  status: 'wrong',
  label: 'orders to the hairdresser',
  singular: 'order to the hairdresser',
} as const;
const lookups = { type: 'gauge', gauge: 'lookups', label: 'lookups', singular: 'lookup' } as const;
const drained = {
  type: 'gauge',
  gauge: 'drained',
  label: 'seconds with two kitchens',
  singular: 'second with two kitchens',
} as const;
const curve = { slider: 'drain', unit: 'per 100 orders, in the long run' };

export default definePlayground({
  system: movingKitchen,
  intro: 'Three phones find Sam’s kitchen in an address book, while he keeps moving between two streets.',
  rows: [
    {
      id: 'no-cache',
      label: 'No cache',
      rule: 'Phones ask before every order. The old kitchen closes after the fixed drain.',
      params: { hasCache: false },
    },
    {
      id: 'cache',
      label: 'Cache, fixed drain',
      rule: 'Phones keep an address for the TTL. The old kitchen closes after the fixed drain.',
      params: {},
    },
    {
      id: 'quiet',
      label: 'Cache, drain until quiet',
      rule: 'Phones keep an address for the TTL. The old kitchen closes after 1 s without orders.',
      params: { closesWhenQuiet: true },
    },
  ],
  sliders: ['drain', 'ttl', 'pause'],
  meters: [misdirected, lookups, drained],
  curves,
  steps: [
    {
      id: 'move-without-a-drain',
      guess: {
        facts:
          'Sam moves every 11 s. Phones order all the time. The TTL is 4 s, and their copies expire at different times. Suppose that the old kitchen closes at once.',
        question: 'With a cache, how many of 100 orders go to the hairdresser?',
        options: ['About 4', 'About 20', 'About 40', 'About 70'],
        answer: 1,
      },
      rows: ['no-cache', 'cache'],
      meters: [misdirected, lookups],
      controls: [{ type: 'slider', slider: 'drain' }],
      curve,
      text: 'Take the drain away, and watch Sam’s next move.',
      hint: 'Set the drain to 0 s, and wait until Sam moves.',
      range: { slider: 'drain', max: 0 },
      needs: [{ row: 'cache', tag: 'current-drain' }],
      count: 5,
      solution: [{ type: 'set', slider: 'drain', value: 0 }],
      conclusion:
        'Here, about 20 of 100 orders go wrong, because the average copy has about half its TTL left when Sam moves. “No cache” needs a lookup for every order, and still loses a few.',
    },
    {
      id: 'drain-half-a-ttl',
      guess: {
        facts:
          'The TTL is 4 s, and copies expire at different times. Without a drain, about 20 of 100 orders go to the hairdresser. Now Sam drains for 2 s.',
        question: 'With a cache, how many of 100 orders still go there?',
        options: ['About 6', 'About 10', 'About 15'],
        answer: 0,
      },
      rows: ['no-cache', 'cache'],
      meters: [misdirected, drained],
      controls: [{ type: 'slider', slider: 'drain' }],
      curve,
      text: 'Drain for half a TTL, and watch Sam’s next move.',
      hint: 'Set the drain to 2 s, and wait until Sam moves.',
      range: { slider: 'drain', min: 2, max: 2 },
      needs: [{ row: 'cache', tag: 'current-drain' }],
      solution: [{ type: 'set', slider: 'drain', value: 2 }],
      conclusion:
        'About 6 of 100 remain, because the drain leaves about half as many stale copies, for half as long. Saving the last few orders takes two kitchens for more than a whole TTL.',
    },
    {
      id: 'close-too-early',
      rows: ['quiet', 'cache'],
      meters: [misdirected, drained],
      controls: [
        { type: 'slider', slider: 'ttl' },
        { type: 'slider', slider: 'pause' },
      ],
      text: 'Why not just close when the orders stop? Make “drain until quiet” lose an order that the fixed drain of 5 s saves.',
      hint: 'Let each phone order every 2.1 s, with a TTL of 4 s or more. It can take a few moves.',
      needs: [
        { row: 'quiet', tag: 'wrong' },
        { row: 'cache', tag: 'right', isSameRequest: true },
      ],
      misses: [
        {
          row: 'quiet',
          tag: 'short-ttl',
          text: 'With a TTL of 1 s, the old copies expire about when the kitchen can first close. Try a longer TTL.',
        },
        {
          row: 'cache',
          tag: 'wrong',
          text: 'An old address has outlasted the fixed drain. “Drain until quiet” closes early only after 1 s without orders.',
        },
      ],
      solution: [{ type: 'set', slider: 'pause', value: 2100 }],
      conclusion:
        '“Drain until quiet” closed too early, because a phone with the old address was between two orders. The fixed drain saved that order. Combine them: drain for the TTL plus delays, then wait for silence.',
    },
  ],
});
