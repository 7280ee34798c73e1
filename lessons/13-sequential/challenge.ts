/** Ann can win in Lisbon, if her buzz is there in time. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('ann-wins', 'Let Ann win in Lisbon', {
  goal: 'Lisbon sets the order, and Ben wins on both screens. Now make both screens show Ann first, while Lisbon still sets the order.',
  hints: [
    'What decides who gets number 1?',
    'Ann’s buzz must be in Lisbon before Ben presses. It needs 30 ms.',
    'Drag Ben buzzes after to 40 ms.',
  ],
  start: world.lisbon,
  must: {
    'Lisbon sets the order': run.has({ type: 'sent', kind: 'request', from: 'Oslo' }),
    'Oslo shows Ann first': world.first('Oslo', 'Ann'),
    'Lisbon shows Ann first': world.first('Lisbon', 'Ann'),
  },
  solution: [world.lisbonLater, world.lisbonNear],
  decoys: [
    { variant: world.lisbon, why: 'Ben gets number 1 while Ann’s buzz is still on its way.' },
    { variant: world.oslo, why: 'Ann is first, but now Oslo sets the order.' },
    { variant: world.nobodyLater, why: 'Ann is first, but nobody sets the order.' },
  ],
});
