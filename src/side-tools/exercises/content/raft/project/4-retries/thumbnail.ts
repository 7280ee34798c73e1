import { arrow, tag } from '#/course/author/thumbnail';

export default [
  tag(26, 21, 44, 'seq 1', 'stored'),
  tag(26, 47, 44, 'seq 1', 'waiting'),
  arrow(52, 22, 67, 29, 'plain'),
  arrow(52, 46, 67, 39, 'plain'),
  tag(86, 34, 28, '1×', 'ok', 'solid'),
];
