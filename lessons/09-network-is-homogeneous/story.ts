/** The run of the story: a timeout that suits the office, and what the ferry makes of it. */

import { compare, step, story } from '#/author';
import { halfASecond, measured } from './worlds';

export default story(halfASecond, [
  step('The office has its answer', { type: 'delivered', kind: 'confirmation', to: 'office' }).says(
    'All four have ordered at the same moment. The office gets its confirmation after 10 ms.',
  ),
  step('The ferry reports a failure', { type: 'timer fired', node: 'ferry', name: 'wait for order 1' }).says(
    'Its app has waited 500 ms. But the pizza has been in the oven for 200 ms.',
  ),
  step('Too late by 100 ms', { type: 'delivered', kind: 'confirmation', to: 'ferry' }).says(
    'Here comes the ferry’s confirmation. Nothing was broken. The same happens with each of its orders.',
  ),
  step('The kitchen crashes', { type: 'crashed', node: 'kitchen' }).says(
    'Nine seconds, nine false alarms. Now something is really broken.',
  ),
  step('The office notices late', { type: 'timer fired', node: 'office', name: 'wait for order 10' }).says(
    'Its answers take about 10 ms. It has waited 50 times as long before it reports the failure.',
  ),
]);

export const twins = {
  measured: compare('One timeout', halfASecond, 'Measured', measured).differs(
    'in the second run, each app measures its own link',
  ),
};
