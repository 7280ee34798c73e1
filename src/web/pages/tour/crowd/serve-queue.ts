/** Each customer at a server that is cut off is one of the dilemma's two recorded trials. */

import { range } from 'd3-array';
import { getTrialResults, type Solution } from '#/course/puzzles/solution';
import { CUSTOMER_COUNT, getTurn } from './crowd';

/** The ids of two of the dilemma's defences. */
export type Policy = 'pay' | 'refuse';
export type Withdrawal = 'paid' | 'overdrawn' | 'rightly refused' | 'wrongly refused';

/** @param stalePercent The share of accounts from which a partner has taken money through another server. */
export function serveQueue(solution: Solution, policy: Policy, stalePercent: number): Withdrawal[] {
  const [stale, fresh] = getTrialResults(solution, 'pay');
  if (!stale || !fresh) throw new Error('The defence “pay” needs two recorded trials.');
  return range(CUSTOMER_COUNT).map((customer) => {
    const { holds: hasMoney } = 100 * getTurn(customer) < stalePercent * CUSTOMER_COUNT ? stale : fresh;
    if (policy === 'pay') return hasMoney ? 'paid' : 'overdrawn';
    return hasMoney ? 'wrongly refused' : 'rightly refused';
  });
}
