/** Convergence: all replicas hold the same value at quiescence. Reads are not constrained. */

import { canonicalJson } from '#/engine/sim';
import { formatList } from '#/engine/text';
import type { CheckResult } from '../check-result';
import { formatQuotedValue } from '../format-operation';
import type { History } from '../operation-history';

export function checkConvergent(history: History): CheckResult {
  const { replicas } = history;
  const createResult = (verdict: CheckResult['verdict'], reason: string): CheckResult => ({
    verdict,
    reason,
    operations: [],
    steps: Object.keys(replicas ?? {}).length,
  });
  const names = Object.keys(replicas ?? {});
  if (replicas === undefined || names.length === 0) {
    return createResult('not-applicable', 'Nobody looked at the replicas at rest.');
  }
  const groups = new Map<string, string[]>();
  for (const name of names) {
    const key = canonicalJson(replicas[name] ?? null);
    groups.set(key, [...(groups.get(key) ?? []), name]);
  }
  const formatGroupValue = (group: readonly string[]) =>
    formatQuotedValue(replicas[group[0] as string] ?? null);
  const distinctGroups = [...groups.values()];
  if (distinctGroups.length === 1)
    return createResult('ok', `At rest, ${formatList(names)} hold the same: ${formatGroupValue(names)}.`);
  const descriptions = distinctGroups.map(
    (group) => `${formatList(group)} ${group.length === 1 ? 'holds' : 'hold'} ${formatGroupValue(group)}`,
  );
  return createResult('violated', `At rest the replicas differ: ${descriptions.join('; ')}.`);
}
