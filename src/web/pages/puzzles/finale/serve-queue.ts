/** The second chapter's ending: each customer at a server that is cut off is one of the dilemma's two recorded trials. */

import { range } from 'd3-array';
import { getTrialResults, type Solution } from '#/course/puzzles/solution';
import { CUSTOMER_COUNT, getTurn } from './crowd';

/** The ids of the dilemma's designs. */
export type Policy = 'alone' | 'majority';
export type Withdrawal = 'paid' | 'overdrawn' | 'rightly refused' | 'wrongly refused';

/** @param stalePercent The share of accounts from which a partner has taken money through another server. */
export function serveQueue(solution: Solution, policy: Policy, stalePercent: number): Withdrawal[] {
  const [stale, fresh] = getTrialResults(solution, policy);
  if (!stale || !fresh) throw new Error(`The design “${policy}” needs two recorded trials.`);
  return range(CUSTOMER_COUNT).map((customer) => {
    if (100 * getTurn(customer) < stalePercent * CUSTOMER_COUNT)
      return stale.holds ? 'rightly refused' : 'overdrawn';
    return fresh.holds ? 'paid' : 'wrongly refused';
  });
}
