import { box } from '#/course/author/thumbnail';

export default [0, 1, 2, 3, 4].map((i) => [
  box(15 + 15 * i, 14, 12, 11, 'stored'),
  box(15 + 15 * i, 29, 12, 11, 'stored', 'tint'),
  box(15 + 15 * i, 44, 12, 11, 'stored', i < 3 ? 'tint' : 'dashed'),
]);
