/** The run of the story: the pictures are 20 % too large for the link. */

import { compare, step, story } from '#/author';
import { sharp, shortBuffer } from './worlds';

export default story(sharp, [
  step('The second picture has to wait', { type: 'sent', kind: 'picture', nth: 2 }).says(
    'The link needs 1.2 s for a picture, and the next one comes after 1 s. So it waits for 0.2 s.',
  ),
  step('Ten pictures are waiting', { type: 'sent', kind: 'picture', nth: 60 }).says(
    'Each picture waits 0.2 s longer than the one before. Sam sees the oven as it was 11 s ago.',
  ),
  step('The pizza is done', { type: 'sent', kind: 'picture', nth: 80 }).says(
    'The camera sees it. But its picture has to wait until all the older ones have been sent.',
  ),
  step('The pizza is burnt', { type: 'sent', kind: 'picture', nth: 90 }).says(
    'No picture was lost, and no error was reported. Sam still sees a raw pizza.',
  ),
  step('Sam sees a finished pizza', { type: 'persisted', key: 'seen' }).says(
    'The picture is perfectly sharp, and 17 s old.',
  ),
]);

export const twins = {
  buffer: compare('Room for 100 pictures', sharp, 'Room for 2 pictures', shortBuffer).differs(
    'in the second run, only 2 pictures can wait, and the others are dropped',
  ),
};
