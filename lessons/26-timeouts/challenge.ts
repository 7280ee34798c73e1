/** The same slow database, and answers for as many users as it can serve. */

import { challenge, run } from '#/author';
import { afterwards, answered, atFirst } from './measures';
import * as world from './worlds';

export default challenge('useful-work', 'Make the database work for users who still wait', {
  goal: 'The database is three times slower, and you can’t repair it now. Users still wait only 1 s. Let at least 24 users per second get an answer from 6 s on.',
  hints: [
    'The database can handle 28 requests per second. Which ones does it handle?',
    'It needs to know which users have already left.',
    'Switch Send deadline on, and play to the end.',
  ],
  must: {
    'at least 24 users per second get an answer from 6 s on': answered(afterwards, { atLeast: 24 }),
    // A faster database answers more in these three seconds, whatever else is changed.
    'the database is three times slower': answered(atFirst, { atMost: 31 }),
    'users wait at most 1 s': run.counts('patience', { atMost: 1 }),
  },
  solution: [world.timeLeft, world.shortQueue],
  decoys: [
    { variant: world.shortWebTimeout, why: 'Web gives up after 0.3 s, but the requests stay in the queue.' },
    { variant: world.patientUsers, why: 'Users who wait 4 s get answers, but these users leave after 1 s.' },
    { variant: world.aLittleSlow, why: 'The database has to be three times slower.' },
  ],
});
