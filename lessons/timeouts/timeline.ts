import { second } from '#/course/author';

/** Shows the moment from which users leave instead of being served, and whether rejecting some saves the others. */
export const chart = {
  title: 'Users/s',
  stepUs: second,
  max: 70,
  series: [
    { outcomes: ['ok'], label: 'served', tone: 'ok' },
    { outcomes: ['unknown'], label: 'gave up', tone: 'failed' },
    { outcomes: ['failed'], label: 'rejected', tone: 'failed' },
  ],
  band: { param: 'slowdown', label: 'slow' },
} as const;
