import { ms } from '#/course/author';

/** Shows that rejections begin while the total number of comments stays the same. */
export default {
  title: 'Comments',
  // The last answers come just after 4 s. In a bar of their own, they would look like an outage.
  stepUs: 700 * ms,
  max: 80,
  series: [
    { label: 'saved', tone: 'ok', outcomes: ['ok'] },
    { label: 'rejected', tone: 'failed', outcomes: ['failed'] },
    { label: 'no answer', tone: 'failed', outcomes: ['unknown'] },
  ],
} as const;
