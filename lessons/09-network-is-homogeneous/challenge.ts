/** An app that measures its link can be fooled too: silence has more than one cause. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('fool-it', 'Fool an app that measures', {
  goal: 'Each app now measures its own link, and there are no false alarms. You are the network. Cause exactly one false alarm, and let the office still notice the crash within 50 ms.',
  hints: [
    'An alarm is false if the pizza was baked. So the order has to arrive.',
    'What does an app see if only the confirmation gets lost?',
    'Pause while a confirmation is on its way back to the ferry, and drag it off its link.',
  ],
  start: world.measured,
  must: {
    'there is exactly one false alarm': run.counts('alarms', 1),
    'the office notices the crash within 50 ms': run.keeps('a crash is noticed within 50 ms'),
  },
  solution: [world.confirmationLost],
  decoys: [
    { variant: world.measured, why: 'Every confirmation comes in time.' },
    { variant: world.orderLost, why: 'The order got lost, so no pizza was baked. The alarm is right.' },
    {
      variant: world.waits(40),
      why: 'The office notices soon, but the other three report one failure after another.',
    },
  ],
});
