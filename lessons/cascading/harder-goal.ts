/** The opening's harder goal: two faults that are harmless, unless the retries of one arrive during the other. */

import { keyMoment, ms, now, run, say, sayTiming, second } from '#/course/author';
import { liveShop } from './shop';

const { scenario } = liveShop;
const slowsDown = { type: 'command', verb: 'set' } as const;
const speedsUp = { ...slowsDown, nth: 2 } as const;
const crashes = { type: 'crashed' } as const;
const restarts = { type: 'restarted' } as const;
const staysDown = run.measures('goodput', [5, 6], { atMost: 0 });

export default {
  id: 'two-harmless-faults',
  text: 'Make two harmless faults take the shop down.',
  when: [staysDown],
  system: {
    scenario: {
      ...scenario,
      script: scenario.script?.map((slowdown) => ({ ...slowdown, at: 1500 * ms, durationUs: 800 * ms })),
      stop: { atUs: 6 * second },
    },
    variant: { knobs: { slowdown: 2 } },
    moments: [{ id: 'later', label: 'after 4 s', atUs: 4 * second }],
    faultDurationUs: 300 * ms,
    // A late crash is harmless, so it needn't lengthen the run.
    settleUs: 0,
  },
  start: ['crash orders'],
  prompt: 'The database is briefly slow, and Orders briefly down. No call fails. Drag the crash.',
  hint: 'While Orders is down, the database gets less work. When does it get the extra work?',
  solution: ['crash orders from 1100ms to 1400ms'],
  outcomes: [
    { when: [staysDown], text: 'The shop stays down', status: 'violated' },
    { when: [run.measures('errors', [0, 6], { atMost: 0 })], text: 'No call failed', status: 'ok' },
  ],
  explanations: [
    {
      ...say('A crash adds its load later: Web retried after 400 ms, just when the database was slow.'),
      keyMoment: keyMoment(
        2200 * ms,
        'Orders is back, and the calls pile up at the slow database.',
        run.has(restarts),
        now.params({ slowdown: 2 }),
        run.measures('queue depth', [2, 2.2], { node: 'database', atLeast: 2 }),
      ),
    },
  ],
  misses: [
    sayTiming(
      'Your crash began {gap} after the slowdown had ended, so the database had room for Web’s retries.',
      run.inOrder(speedsUp, crashes),
    ),
    sayTiming(
      'Your crash ended {gap} before the slowdown, so Web’s retries came too early to fill the queue.',
      run.inOrder(restarts, slowsDown),
    ),
    sayTiming(
      'Your crash gave the slow database a rest. Web’s retries came 400 ms later, too late to fill the queue.',
      run.inOrder(slowsDown, restarts),
    ),
  ],
} as const;
