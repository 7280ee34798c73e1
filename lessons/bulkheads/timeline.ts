import { second } from '#/course/author';

/** Shows whether the orders stop when the reviews are in trouble, although no order needs a review. */
export const chart = {
  title: 'Orders/s',
  stepUs: second,
  max: 45,
  series: [
    { outcomes: ['ok'], node: 'customers', label: 'served', tone: 'ok' },
    { outcomes: ['failed', 'unknown'], node: 'customers', label: 'failed', tone: 'failed' },
  ],
  band: { param: 'heavyFactor', label: 'slow reviews' },
} as const;

/** Shows which side of the wall has too few workers. */
export const failuresChart = {
  title: 'Failed/s',
  stepUs: second,
  max: 15,
  series: [
    { outcomes: ['failed', 'unknown'], node: 'customers', label: 'orders', tone: 'failed' },
    { outcomes: ['failed', 'unknown'], node: 'readers', label: 'reviews', tone: 'failed' },
  ],
} as const;
