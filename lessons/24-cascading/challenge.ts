/** The same ten slow seconds, and a shop that recovers by itself. */

import { challenge, run } from '#/author';
import { afterwards, answered, before, during } from './measures';
import * as world from './worlds';

export default challenge('survive', 'Let the shop recover by itself', {
  goal: 'The database is three times slower from 6 s to 16 s. Change the services so that users get answers again from 18 s on. Keep two retries: they help when a message is lost.',
  hints: [
    'Retries are useful when few calls fail. They do harm when all calls fail.',
    'You need a limit on retries that depends on the number of requests.',
    'Open More settings and switch Retry budget on. Then play to the end.',
  ],
  start: world.collapse,
  must: {
    'at least 45 calls per second are answered before 6 s': answered(before, { atLeast: 45 }),
    'the database is three times slower from 6 s to 16 s': answered(during, { atMost: 30 }),
    'at least 45 calls per second are answered from 18 s on': answered(afterwards, { atLeast: 45 }),
    'each service may retry twice': run.counts('retries', { atLeast: 2 }),
  },
  solution: [world.withBudget],
  decoys: [
    { variant: world.noRetries, why: 'The shop recovers, but a single lost message now fails a call.' },
    { variant: world.neverSlow, why: 'The database has to be slow for ten seconds.' },
  ],
});
