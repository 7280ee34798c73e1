/** Operations in a word or three, as their bars have room for: "write 1", "read → 0". */

import type { Observation } from '#/sim';
import { formatValue } from '../../format/names';

interface Said {
  readonly f: string;
  readonly value: unknown;
}

/** What was asked: of several objects with the name of the one, of a comparison with both values. */
export function formatInvocation({ f, value }: Said, most = 12): string {
  if (value === null || value === undefined) return f;
  if (typeof value === 'object' && !Array.isArray(value) && 'key' in value) {
    const { key, value: of = null } = value as { key: unknown; value?: unknown };
    return formatInvocation({ f: `${f} ${formatValue(key, most)}`, value: of }, most);
  }
  if (f.startsWith('cas') && Array.isArray(value) && value.length === 2) {
    return `${f} ${formatValue(value[0], most)} → ${formatValue(value[1], most)}`;
  }
  return `${f} ${formatValue(value, most)}`;
}

/** Writes and their like come back with nothing that their call does not say. */
const ANSWERED = /^(?:read|get|dequeue|pop|length|txn|cas)\b/;

/** With what came back, where that is more than that it happened. */
export function formatOperationWithResult(call: Said, observation: Observation | null, most = 12): string {
  const asked = formatInvocation(call, most);
  if (observation?.as !== 'value' || !ANSWERED.test(call.f)) return asked;
  if (call.f === 'cas') return `${asked}: ${observation.value === false ? 'no' : 'yes'}`;
  return `${asked} → ${formatValue(observation.value, most)}`;
}
