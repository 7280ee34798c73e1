import { box } from '#/course/author/thumbnail';

export default [
  box(17, 12, 10, 44, 'stored'),
  [34, 24, 15, 8].map((height, i) => box(32 + 15 * i, 56 - height, 10, height, 'failed')),
];
