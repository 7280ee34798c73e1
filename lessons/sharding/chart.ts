import { second } from '#/course/author';

/** Shows that rejections begin while the total number of comments stays the same. */
export default {
  title: 'Comments',
  stepUs: second,
  max: 120,
  series: [
    { label: 'saved', tone: 'ok', outcomes: ['ok'] },
    { label: 'rejected', tone: 'failed', outcomes: ['failed'] },
    { label: 'no answer', tone: 'failed', outcomes: ['unknown'] },
  ],
} as const;
