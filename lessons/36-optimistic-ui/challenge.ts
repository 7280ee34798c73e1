/** Ten comments on a bad connection: the phone must keep trying, and the server must recognise what it has. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('ten-comments', 'Ten comments, no lies', {
  goal: 'You write 10 comments. The connection loses 3 in 10 messages, comments and answers alike. Your phone must end with “sent” for all of them, and your friends must see each comment once. Don’t repair the connection.',
  hints: [
    'You need two settings: one for your phone, one for the server.',
    'A phone that gives up doesn’t know what your friends see. So it must keep trying.',
    'Then comments arrive more than once. The server must recognise them.',
  ],
  start: world.tenComments,
  must: {
    'all 10 comments are marked “sent”': run.counts('sent', { atLeast: 10 }),
    'your friends see none twice': run.counts('twice', 0),
    'answers get lost': run.has({ type: 'dropped', kind: 'confirmation' }),
  },
  solution: [world.tenRecognised],
  decoys: [
    { variant: world.tenKeptTrying, why: 'All comments are sent, but the server shows some of them twice.' },
    { variant: world.tenPatient, why: 'A lost answer never arrives, however long your phone waits.' },
    { variant: world.tenRepaired, why: 'No answer gets lost. You have repaired the connection.' },
  ],
});
