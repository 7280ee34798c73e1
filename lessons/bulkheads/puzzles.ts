import { definePuzzles, not, run, say, second } from '#/course/author';
import scenario, { withSplitPools, withWorkers } from './scenario';

/** A healthy review takes three times as long as an order. */
const NORMAL_FACTOR = 3;

const failsOften = (node: string) => not(run.measures('errors', [0, 12], { node, atMost: 0.05 }));

export default definePuzzles({
  kind: 'defend',
  id: 'size-the-pools',
  replaces: ['divide-the-workers'],
  title: 'Keep the orders going',
  rules:
    'A shop gets 30 orders and 30 review requests per second. An order holds a worker for 50 ms, a review for 150 ms. Serve 95 % of both. If reviews take 3 s, save just the orders. Size the <Term name="worker pool">pools</Term>.',
  concept: 'Bulkheads and Little’s law',
  hints: [
    'Busy workers = requests per second × seconds per request.',
    'How many workers do orders need, and normal reviews? How many would slow reviews take if they could?',
  ],
  scenario: { ...scenario, playbackUsPerSecond: 2 * second },
  variant: { params: { heavyFactor: NORMAL_FACTOR } },
  choices: [
    {
      label: 'Workers',
      options: [
        { id: 'three-six', label: '3 for orders, 6 for reviews', variant: withSplitPools(9, 6) },
        { id: 'five-four', label: '5 for orders, 4 for reviews', variant: withSplitPools(9, 4) },
        { id: 'six-three', label: '6 for orders, 3 for reviews', variant: withSplitPools(9, 3) },
        { id: 'shared', label: '18 shared by orders and reviews', variant: withWorkers(18) },
      ],
    },
  ],
  trials: [
    {
      title: 'A normal day',
      variant: { knobs: { slower: NORMAL_FACTOR } },
      outcomes: [
        {
          when: [failsOften('readers')],
          text: 'Too few workers: {measure} of reviews failed',
          status: 'degraded',
          unit: '#',
          reaction: { person: 'Visitor', mood: 'annoyed', says: 'Where are the reviews?' },
        },
        { when: [not(failsOften('customers'))], text: 'Enough workers for both', status: 'ok' },
      ],
      failures: [
        say(
          '{measure} of reviews failed. Reviews need more workers than you gave them, and the idle order workers aren’t allowed to help.',
          failsOften('readers'),
        ),
      ],
      success: 'Orders and reviews both had enough workers.',
    },
    {
      title: 'Reviews take 3 s',
      variant: { knobs: { slower: 60 } },
      outcomes: [
        {
          when: [failsOften('customers')],
          text: 'No worker left: {measure} of orders failed',
          status: 'degraded',
          unit: '#',
          reaction: { person: 'Customer', mood: 'annoyed', says: 'Why can’t I order?' },
        },
        {
          when: [run.counts('failed orders', 0)],
          text: 'Orders kept their own workers: none failed',
          status: 'ok',
          reaction: { person: 'Customer', mood: 'pleased', says: 'I still get my pizza!' },
        },
      ],
      failures: [
        say(
          '{measure} of orders failed. Slow reviews would keep 90 workers busy, so even 18 left almost none for orders.',
          failsOften('customers'),
        ),
      ],
      success: 'The orders went on. Slow reviews could take only their own workers.',
    },
  ],
  explanation:
    'Orders keep 30 × 0.05 = 1.5 workers busy, and normal reviews 4.5. Size each pool by its load, with some spare. Slow reviews would take 90 workers, but your limit stops them at 6.',
});
