/** What each person in the dinner chat has read, and concludes from it. */

import type { OperationRecord } from '#/engine/sim';
import { getReads } from './anomalies';

const AGREEMENT = 'OK.';

export const getLastRead = (operations: readonly OperationRecord[], node: string) =>
  getReads(operations).findLast(({ operation }) => operation.node === node)?.posts;

/** Returns the idea that a person takes as agreed: the one above "OK.", or the last that its author had read. */
export function getPlan(operations: readonly OperationRecord[], node: string): string | null {
  const posts = getLastRead(operations, node) ?? [];
  const hasAgreed = operations.some((call) => call.node === node && call.value === AGREEMENT);
  return (hasAgreed ? posts.at(-1) : posts[posts.indexOf(AGREEMENT) - 1]) ?? null;
}
