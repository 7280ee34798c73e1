/** Lets a spec with many requests blame what harmed most of them. A cause is a clause: "B was down". */

import type { FaultPeriod } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { formatFault } from './find-fault';
import type { RunSnapshot } from './spec';

/** A rarer cause may only have coincided with its requests. */
const MIN_SHARE = 0.05;
const MAX_REASON_LENGTH = 80;

/** Like `formatFault`, but a fault that has come back is one cause, in the present tense. Names are capitalized. */
export function describeFault(
  { faults, getName }: Pick<RunSnapshot, 'faults' | 'getName'>,
  fault: FaultPeriod,
): string {
  const periods = faults.filter(
    ({ kind, nodes }) => kind === fault.kind && nodes.every((node) => fault.nodes.includes(node)),
  );
  const period = periods.find(({ to }) => to === null) ?? periods[0] ?? fault;
  return formatFault({ getName: (id) => capitalize(getName(id)) }, period);
}

/**
 * Returns the distinct causes, most frequent first, without the rare ones.
 * @param causes One for each harmed request, or null if its cause is unknown.
 */
export function rankCauses(causes: readonly (string | null)[]): string[] {
  const counts = new Map<string, number>();
  for (const cause of causes) if (cause !== null) counts.set(cause, (counts.get(cause) ?? 0) + 1);
  return [...counts]
    .filter(([, count]) => count >= MIN_SHARE * causes.length)
    .sort(([, a], [, b]) => b - a)
    .map(([cause]) => cause);
}

/** Formats "B was down. Also, the link A–C is cut." Leaves out a second cause that doesn't fit in a reason. */
export function formatCauses(first: string, second?: string): string {
  const sentence = `${capitalize(first)}.`;
  const both = second && `${sentence} Also, ${second}.`;
  return both && both.length <= MAX_REASON_LENGTH ? both : sentence;
}
