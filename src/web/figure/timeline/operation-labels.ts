/** Formats operations in a few words: "write 1", "read → 0". */

import type { Observation } from '#/engine/sim';
import { summarizeValue } from '../format/names';

interface Invocation {
  readonly f: string;
  readonly value: unknown;
}

/** Formats an operation's name and argument. `maxLength` limits the characters of each value. */
function formatInvocation({ f, value }: Invocation, maxLength = 12): string {
  if (value === null || value === undefined) return f;
  if (typeof value === 'object' && !Array.isArray(value) && 'key' in value) {
    const { key, value: argument = null } = value as { key: unknown; value?: unknown };
    return formatInvocation({ f: `${f} ${summarizeValue(key, maxLength)}`, value: argument }, maxLength);
  }
  if (f.startsWith('cas') && Array.isArray(value) && value.length === 2) {
    return `${f} ${summarizeValue(value[0], maxLength)} → ${summarizeValue(value[1], maxLength)}`;
  }
  return `${f} ${summarizeValue(value, maxLength)}`;
}

/** Operations whose reply carries a result, unlike a write's. */
const HAS_RESULT = /^(?:read|get|dequeue|pop|length|txn|cas)\b/;

/** Like `formatInvocation`, followed by the result if there is one. */
export function formatOperationWithResult(
  call: Invocation,
  observation: Observation | null,
  maxLength = 12,
): string {
  const invocation = formatInvocation(call, maxLength);
  if (observation?.as !== 'value' || !HAS_RESULT.test(call.f)) return invocation;
  if (call.f === 'cas') return `${invocation}: ${observation.value === false ? 'no' : 'yes'}`;
  return `${invocation} → ${summarizeValue(observation.value, maxLength)}`;
}
