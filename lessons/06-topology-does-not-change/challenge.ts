/** Caching less costs look-ups; overlapping costs nothing but rent. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('no-wrong-order', 'Move without losing an order', {
  goal: 'Move the kitchen so that no order goes to the hairdresser. The address book can answer at most 10 times.',
  hints: [
    'Phones that forget an address sooner make fewer mistakes, but they ask the address book more often.',
    'You can’t change what the phones already know. But you can change what they find at the old address.',
    'Drag Old kitchen open to 30 s. Then move the kitchen, and play to the end.',
  ],
  must: {
    'the kitchen moves': run.has({ type: 'invoked', node: 'old' }),
    'no order goes to the hairdresser': run.counts('wrong', 0),
    'the address book is asked at most 10 times': run.counts('lookUps', { atMost: 10 }),
  },
  solution: [world.openLongEnough],
  decoys: [
    { variant: world.keptNothing, why: 'No order goes wrong, but the phones ask the address book 77 times.' },
    { variant: world.keptShortly, why: '5 orders go wrong, and the phones ask the address book 26 times.' },
    { variant: world.openTooShort, why: 'Ivy’s phone has the old address for 29 s after the move.' },
    { variant: {}, why: 'The kitchen has to move.' },
  ],
});
