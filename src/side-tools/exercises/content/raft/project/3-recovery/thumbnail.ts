import { arrow, path } from '#/course/author/thumbnail';

export default [
  path('M23 23v11M16.5 27a10 10 0 1 0 13 0', 'harm', 'thick'),
  arrow(42, 34, 60, 34, 'plain'),
  path(
    'M70 25a11 4 0 1 0 22 0a11 4 0 1 0 -22 0v18a11 4 0 0 0 22 0v-18M70 34a11 4 0 0 0 22 0',
    'stored',
    'thick',
  ),
];
