/** Two crashes and lost receipts: only one way to save the key survives them, and only with enough tries. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('one-charge', 'Two crashes, one charge', {
  goal: 'The service crashes twice tonight: once before a charge, once after one. All receipts get lost for 0.7 s. Nora must pay exactly 10 dollars, and her phone must get a receipt. Leave the faults as they are, and look under More settings too.',
  hints: [
    'You need two settings: one for the service, one for the phone.',
    'The service must never have a charge without its key, or a key without its charge.',
    'Set Key is saved to with charge. Then the phone needs one more try.',
  ],
  start: world.badEvening,
  must: {
    'Nora pays exactly 10 dollars': run.counts('paid', 10),
    'her phone gets a receipt': run.ends('nora-pays', 'ok'),
    'the service crashes': run.has({ type: 'crashed', node: 'till' }),
    'a receipt gets lost': run.has({ type: 'dropped', kind: 'confirmation' }),
  },
  solution: [world.solved],
  decoys: [
    { variant: world.givenUp, why: 'Nora is charged once, but her phone gives up before a receipt arrives.' },
    { variant: world.afterCharge, why: 'The second crash comes after a charge, before its key is saved.' },
    { variant: world.beforeCharge, why: 'The first crash leaves a key without a charge. Nora pays nothing.' },
    { variant: world.repaired, why: 'No receipt gets lost. You have repaired the network.' },
  ],
});
