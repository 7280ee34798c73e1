/** The opening's harder goal: a crash helps, because it throws the queue away, but only until that has grown again. */

import { keyMoment, ms, not, run, say, sayTiming, second } from '#/course/author';
import { evenWork } from './scenario';
import { scenario } from './site';

const LAST_SECOND = [6, 7] as const;
const restarts = { type: 'restarted' } as const;
const servesEnough = run.measures('goodput', LAST_SECOND, { atLeast: 25 });

export default {
  id: 'helpful-crash',
  text: 'Use a crash to serve 25 users in the last second.',
  when: [servesEnough],
  system: {
    scenario: { ...scenario, stop: { atUs: 7 * second } },
    variant: { ...evenWork, knobs: { slowdown: 3 } },
    faultDurationUs: 400 * ms,
    // The last second must stay where it is.
    settleUs: 0,
  },
  start: ['crash database'],
  prompt: 'The database stays slow, and is down for 0.4 s. What could a crash be good for? Drag it.',
  hint: 'A crash empties the queue. For how long do the answers then come in time?',
  solution: ['crash database from 5000ms to 5400ms'],
  outcomes: [
    { when: [servesEnough], text: 'Users are served again', status: 'degraded' },
    {
      when: [run.measures('goodput', LAST_SECOND, { atMost: 0 })],
      text: 'No user is served at the end',
      status: 'degraded',
    },
    { when: [not(servesEnough)], text: 'Only {measure} are served', status: 'degraded' },
  ],
  explanations: [
    {
      ...say(
        'The crash threw the old requests away, so new ones were in time. That lasts only until the queue is long again.',
      ),
      keyMoment: keyMoment(
        { after: restarts },
        'The database is as slow as before, but its queue is empty.',
        run.counts('workMs', 36),
        run.counts('backlogMs', 0),
      ),
    },
  ],
  misses: [
    sayTiming(
      'Your crash came too early. The queue grew after it, until the answers took more than 1 s.',
      run.counts('backlogMs', { atLeast: 1000 }),
    ),
    sayTiming(
      'Your crash emptied the queue, but the database came back too late to finish 25 requests.',
      run.counts('backlogMs', { atMost: 999 }),
    ),
  ],
} as const;
