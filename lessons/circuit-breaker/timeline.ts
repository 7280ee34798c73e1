import { second } from '#/course/author';

/** Shows whether calls wait for their timeout or fail at once during a fault, and how soon after it customers pay again. */
export const chart = {
  title: 'Calls/s',
  stepUs: second,
  max: 30,
  series: [
    { outcomes: ['ok'], label: 'paid', tone: 'ok' },
    { outcomes: ['unknown'], label: 'timed out', tone: 'failed' },
    { outcomes: ['failed'], label: 'failed fast', tone: 'failed' },
  ],
} as const;
