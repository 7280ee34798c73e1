/** What both tellers say while no calls come: shares of nothing would mean nothing, so they say the totals. */

import type { View } from '#/sim';
import { totalOf } from '../by-role';
import type { TierState } from './state';
import type { UserState } from './users';

export const quietOutcomes = {
  'nobody calls': { says: 'Nobody has called yet.', tone: 'plain' },
  'calls so far': {
    says: '{calls|call|calls} so far, and {requests|request|requests} to the database.',
    tone: 'plain',
  },
} as const;

export function quiet(view: View, numbers: Readonly<Record<string, number>>) {
  const calls = totalOf<UserState>(view, 'client', ({ last, before }) => last - before);
  const requests = totalOf<TierState>(view, 'tier', ({ below, tries }) => (below === 0 ? tries : 0));
  return { outcome: calls === 0 ? 'nobody calls' : 'calls so far', numbers: { ...numbers, calls, requests } };
}
