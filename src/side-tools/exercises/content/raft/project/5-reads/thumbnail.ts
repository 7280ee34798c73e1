import { tag } from '#/course/author/thumbnail';

export default [tag(42, 21, 60, 'put k 1', 'stored', 'solid'), tag(62, 47, 64, 'get k: 1', 'ok')];
