/** The opening's harder goal: a fault that helps, because phones that fail differently no longer retry together. */

import { keyMoment, ms, not, run, say, sayTiming } from '#/course/author';
import liveScores from '#/protocols/service/scenarios/live-scores';
import { isAllBack } from './conditions';

const lossBegins = { type: 'command', verb: 'rule' } as const;
const lossEnds = { ...lossBegins, nth: 2 } as const;
const callLeaves = { type: 'sent', kind: 'request' } as const;
const isSmaller = run.counts('callsWithoutRoom', { atMost: 99 });

export default {
  id: 'split-the-herd',
  text: 'Get fewer than 100 rejections.',
  when: [isSmaller, isAllBack],
  system: {
    scenario: { ...liveScores, stop: { atUs: 12_900 * ms } },
    variant: { knobs: { down: 1 } },
    faultDurationUs: 1200 * ms,
    // A late fault can't take back a rejection, so it needn't lengthen the run.
    settleUs: 0,
  },
  start: ['lose phones service from 11000ms to 12200ms'],
  prompt:
    'These waves cause 150 rejections. The purple bar loses half of all calls. Where could that help? Drag it.',
  hint: 'A phone whose call is lost retries later than the rest. Which wave would you split, and when does it leave?',
  solution: ['lose phones service from 1900ms to 3100ms'],
  outcomes: [
    { when: [isSmaller], text: 'Only {callsWithoutRoom} calls were rejected', status: 'degraded' },
    { when: [not(isSmaller)], text: '{callsWithoutRoom} calls were rejected', status: 'degraded' },
  ],
  explanations: [
    {
      ...say(
        'Phones whose calls were lost retried later than the rest. So one big wave became two small ones.',
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'answer', nth: 18 } },
        'Only half of the wave has arrived, so fewer are rejected.',
        run.has({ type: 'dropped', kind: 'request' }, { atLeast: 45, atMost: 55 }),
      ),
    },
  ],
  misses: [
    sayTiming(
      'Too early: the link was good again before the first calls left the phones.',
      run.inOrder(lossEnds, callLeaves),
    ),
    sayTiming(
      'Too late for the biggest wave: its calls leave before the chart shows them. You split a smaller one.',
      run.inOrder(callLeaves, lossBegins),
      run.counts('callsWithoutRoom', { atMost: 149 }),
    ),
    sayTiming(
      'Too late: the first wave had left the phones {gap} earlier. The chart shows when calls arrive.',
      run.inOrder(callLeaves, lossBegins),
    ),
  ],
} as const;
