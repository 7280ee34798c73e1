/** A site without a log forgets what it has to undo. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('forgotten-flight', 'Leave Nora with half a trip', {
  goal: 'This site undoes its steps, and the airline remembers cancelled trips. But the site keeps no log. Leave Nora with a flight and no hotel.',
  hints: [
    'The site will cancel the flight. Who could stop it?',
    'Without a log, the site forgets everything when it crashes.',
    'Pause after the airline has booked the flight, and before it is cancelled. Then press Crash site.',
  ],
  start: world.noLog,
  must: {
    'Nora has a flight and no hotel': { observed: 'told nothing, flight booked' },
    'the site crashes': run.has({ type: 'crashed', node: 'site' }),
  },
  solution: [world.noLogCrash],
  decoys: [
    { variant: world.noLog, why: 'The hotel is full, so the site cancels the flight.' },
    { variant: world.noLogEarlyCrash, why: 'The site crashes before it books anything, and then starts.' },
    { variant: world.noLogLateCrash, why: 'The site has cancelled the flight before it crashes.' },
    { variant: world.logCrash, why: 'The site has a log. After the restart, it cancels the flight.' },
  ],
});
