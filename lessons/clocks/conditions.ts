/** What the opening and the sandbox share. */

import { adapt, ms, run, second } from '#/course/author';
import lamp from './scenario';

/** Timeouts and resends come soon enough to fit on the timeline. */
export const liveLamp = adapt(lamp, {
  params: { gossipUs: 350 * ms, timeoutUs: 420 * ms },
  stop: { atUs: 3 * second },
});

export const receives = (contains: string) => ({ type: 'delivered', kind: 'write', contains }) as const;
export const hasLamps = (a: string, b: string) => run.hasFacts({ storedValues: [a, b] });
export const isOffDiscarded = run.counts('discarded', 1);
export const isOffDone = run.has({ type: 'completed', outcome: 'ok', contains: 'off' });
export const isOffUnsent = run.has({ type: 'sent', kind: 'write', contains: 'off' }, 0);
export const usesOnlyA = run.has({ type: 'sent', kind: 'write', to: 'B' }, 0);

export const stillOn = {
  text: '“Done”, but the lamp is on',
  status: 'violated',
  reaction: { person: 'Ann', mood: 'annoyed', says: 'Still on?' },
} as const;
