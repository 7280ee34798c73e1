/**
 * A saga: transactions at several services, one after the other, each with a compensation that undoes it. After H. Garcia-Molina
 * and K. Salem, "Sagas" (SIGMOD 1987), with the services on a network. Leaves out save-points and forward recovery.
 */

import type { View } from '#/sim';
import type { ProtocolModule } from '../module';
import { allOrNothing, fatesIn, toldTheTruth } from './judge';
import { MUTANTS, PRECAUTIONS } from './precautions';
import { sec } from './sec';
import { deedWords, service } from './service';
import { trip } from './tell';

export const saga: ProtocolModule = {
  protocol: {
    name: 'saga',
    roles: { sec, service },
    // A crash may cut a handler short; the disk is kept.
    assumes: [
      ...(['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule'] as const),
      ...(['crash', 'restart', 'pause', 'resume', 'slow'] as const),
    ],
    params: { ...PRECAUTIONS, patienceUs: 1_000_000, againUs: 500_000, lastRefuses: false, mutant: 'none' },
  },
  observers: {
    /** "told cancelled, flight booked". */
    ending: (view: View) =>
      fatesIn(view)
        .map(
          ({ done, told }) =>
            `told ${told === 'compensated' ? 'cancelled' : (told ?? 'nothing')}, ${done.join(' and ') || 'nothing'} booked`,
        )
        .join('; ') || 'nothing asked',
  },
  tellers: { trip },
  laneWords: {
    call: (_call, seen) => (seen === null ? 'a trip' : String(seen.value ?? 'no answer')),
    change: ({ key, value }) => (key === 'log' ? null : deedWords(value)),
  },
  properties: {
    'all or nothing': allOrNothing,
    'the customer is told the truth': toldTheTruth,
  },
  leavesOut: [
    'After a failure it always goes back. It could also go on, and ask another hotel.',
    'Every cancellation works in the end, and costs nothing.',
    'An answer that comes after the timeout is ignored.',
  ],
  choices: { mutant: ['none', ...Object.keys(MUTANTS)] },
  mutants: MUTANTS,
};
