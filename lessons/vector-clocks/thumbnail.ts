import { dot, path } from '#/course/author/thumbnail';

export default [
  path('M52 34L14 12V56z', 'stored', 'tint'),
  path('M52 34L90 12V56z', 'ok', 'tint'),
  dot(52, 34, 6, 'plain'),
  dot(23, 27, 4, 'stored'),
  dot(30, 39, 4, 'stored'),
  dot(76, 29, 4, 'ok'),
  dot(82, 41, 4, 'ok'),
  dot(52, 13, 4, 'plain'),
  dot(52, 55, 4, 'plain'),
];
