import { claim, numbers } from '#/author';
import * as world from './worlds';

export default [
  claim.sweep('shared', {
    text: 'With shared workers, at least 200 orders fail, in each of five runs.',
    knobs: { pools: ['shared'] },
    seeds: 5,
    checks: numbers({ unordered: { atLeast: 200 } }),
  }),
  claim.sweep('separate', {
    text: 'With three workers of their own, no order fails, in each of five runs.',
    knobs: { pools: ['split'] },
    seeds: 5,
    checks: numbers({ orders: { atLeast: 300 }, unordered: 0 }),
  }),
  claim.run('twice-the-workers', world.withWorkers(12), {
    text: 'With twelve shared workers, more than 200 orders still fail.',
    checks: numbers({ unordered: { atLeast: 201 } }),
  }),
];
