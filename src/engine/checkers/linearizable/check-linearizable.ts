import type { CheckOptions, CheckResult } from '../check-result';
import type { ObjectName } from '../names';
import { getSequentialObject } from '../object-specs';
import type { History } from '../operation-history';
import { decideLinearizable } from './decide-linearizable';
import { explainViolation } from './explain-violation';

/** Like `decideLinearizable`, but the reason for a violation describes the anomaly. */
export function checkLinearizable(
  history: History,
  name: ObjectName,
  options: CheckOptions = {},
): CheckResult {
  const result = decideLinearizable(history, name, options);
  if (result.verdict !== 'violated') return result;
  return { ...result, reason: explainViolation(history, getSequentialObject(name), result.operations) };
}
