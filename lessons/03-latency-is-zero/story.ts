/** The run of the story: twelve requests, each of which waits for the answer before it. */

import { compare, step, story } from '#/author';
import { oneRequest, sydney } from './worlds';

export default story(sydney, [
  step('The phone asks for dish 1', { type: 'sent', kind: 'request' }).says(
    'The request leaves Sydney. London is 17,000 km away.',
  ),
  step('The request reaches London', { type: 'delivered', kind: 'request' }).says(
    'That took 85 ms. Until now, the server has done nothing. It needs only 5 ms for the dish.',
  ),
  step('Dish 1 is there', { type: 'delivered', kind: 'answer' }).says(
    'The answer took another 85 ms. Only now, after 175 ms, does the phone ask for dish 2.',
  ),
  step('Half of the menu', { type: 'delivered', kind: 'answer', nth: 6 }).says(
    'Six dishes have made six trips around the world, one after the other.',
  ),
  step('The menu is complete', { type: 'completed' }).says(
    'Nora waited 2.1 s. The server worked for 60 ms of that time.',
  ),
]);

export const twins = {
  once: compare('12 requests', sydney, 'One request', oneRequest).differs(
    'in the second run, the phone asks for the whole menu in one request',
  ),
};
