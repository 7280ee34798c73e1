/** The run of the story: a cancellation overtakes its request, and a flight is left over. */

import { compare, step, story } from '#/author';
import { late, lateRemembered } from './worlds';

export default story(late, [
  step('The request gets stuck', { type: 'held' }).says(
    'The travel site asks the airline for a flight. The request is stuck in the network for 2 s.',
  ),
  step('The site gives up', { type: 'sent', kind: 'compensation' }).says(
    'After 1 s there is still no answer. Perhaps the flight is booked, perhaps not. So the site cancels it.',
  ),
  step('There is nothing to cancel', { type: 'delivered', kind: 'compensation' }).says(
    'The airline has never heard of this trip. It does nothing, and says that all is done.',
  ),
  step('Nora is told: cancelled', { type: 'completed' }).says('Right now this is true. Nothing is booked.'),
  step('The request arrives', { type: 'persisted', node: 'flight' }).says(
    'The airline doesn’t know that it belongs to a cancelled trip. It books the flight, and nobody will cancel it.',
  ),
]);

export const twins = {
  remembers: compare('Undo forgotten', late, 'Undo remembered', lateRemembered).differs(
    'in the second run, the airline remembers which trips were cancelled',
  ),
};
