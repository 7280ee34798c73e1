/** The run of the story: a change waits for two copies, and so do those who look. */

import { compare, step, story } from '#/author';
import { fast, two } from './worlds';

export default story(two, [
  step('Singapore has the new price', { type: 'persisted', node: 'singapore' }).says(
    'Two copies must have it before Leo hears “saved”. So Singapore sends it on, and waits.',
  ),
  step('Leo waited for 200 ms', { type: 'completed', op: 'leo-saves' }).says(
    'Dublin has the price and has said so. That is a long way, there and back.',
  ),
  step('Ann wants to know the price', { type: 'delivered', kind: 'read', to: 'york' }).says(
    'New York must see a second copy before it answers. Dublin is the nearest.',
  ),
  step('Ann waited for 100 ms', { type: 'completed', node: 'ann' }).says(
    'She sees $12. Of any two copies, at least one was among the two that Leo waited for.',
  ),
]);

export const twins = {
  wait: compare('One copy', fast, 'Two copies', two).differs(
    'in the second run, saving and reading each wait for two copies',
  ),
};
