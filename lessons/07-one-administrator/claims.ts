import { claim, numbers, run } from '#/author';
import * as world from './worlds';

const lost = (is: number) => run.counts('lost', is);

export default [
  claim.run('kitchen-first', world.kitchenFirst, {
    text: 'If the kitchen deploys 4 s before the apps, 33 pizzas have no address.',
    checks: [lost(33)],
  }),
  claim.run('apps-first', world.appsFirst, {
    text: 'If the apps deploy 4 s before the kitchen, 31 pizzas have no address.',
    checks: [lost(31)],
  }),
  claim.sweep('no-order-is-safe', {
    text: 'Whichever side deploys first, and whichever last, some pizzas have no address.',
    knobs: { 'kitchen-deploys': [2, 4, 6], 'phone-deploys': [2, 4, 6], 'web-deploys': [2, 4, 6] },
    checks: numbers({ lost: { atLeast: 1 } }),
  }),
  claim.sweep('both-names', {
    text: 'If the kitchen learns the new name first, and reads both until the last old order has come, no pizza is lost.',
    variant: world.expanded,
    knobs: { 'phone-deploys': [2, 3, 4, 5, 6], 'web-deploys': [2, 3, 4, 5, 6] },
    checks: [lost(0)],
  }),
];
