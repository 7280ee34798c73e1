/** Formats the names of nodes, messages and calls, and plain values. */

import { type FormatContext, formatMessageNumber, formatNode } from '#/engine/presentation/labels';
import type { Json } from '#/engine/sim';
import { formatTime } from '#/engine/text';

/** The fields that identify a message, common to entries, views and references. */
export interface MessageId {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly nth: number;
  readonly copy?: number;
}

/** Returns the display name of a message kind, such as "charge request". */
export function formatKind(context: FormatContext, kind: string): string {
  return context.labels.getMessage(kind).noun;
}

/**
 * Returns "charge request 1" or "charge request 1, copy 2". `copy` counts from 0 (the original), but the text
 * counts from 1.
 */
export function formatMessage(context: FormatContext, message: MessageId): string {
  return `${formatKind(context, message.kind)} ${formatMessageNumber(message)}`;
}

/** Returns a name such as "charge request 1 from browser to payment". */
export function formatMessageRoute(context: FormatContext, message: MessageId): string {
  const { scenario } = context;
  const [from, to] = [formatNode(scenario, message.from), formatNode(scenario, message.to)];
  return `${formatMessage(context, message)} from ${from} to ${to}`;
}

/** Returns "Alice’s" or "users’". */
export function toPossessive(name: string): string {
  return name.endsWith('s') ? `${name}’` : `${name}’s`;
}

export interface Call {
  readonly node: string | null;
  readonly f: string;
  readonly value: Json;
}

/** Returns a name such as "Bob’s withdrawal of 60". */
export function formatCall(context: FormatContext, { f, node, value }: Call): string {
  return `${toPossessive(formatNode(context.scenario, node ?? ''))} ${context.labels.formatOperation({ f, value })}`;
}

/** Formats a signed clock difference: "+12 ms", "−3 ms". */
export const formatSkew = (us: number): string => `${us > 0 ? '+' : ''}${formatTime(us)}`;

/** Formats a value as plain text of at most `maxLength` characters, truncating at a comma if possible. */
export function summarizeValue(value: unknown, maxLength = 40): string {
  const text = stringify(value);
  if (text.length <= maxLength) return text;
  const commaIndex = text.lastIndexOf(', ', maxLength - 3);
  return commaIndex > 0 ? `${text.slice(0, commaIndex)}, …` : `${text.slice(0, maxLength - 1)}…`;
}

function stringify(value: unknown): string {
  if (value === null || value === undefined) return 'nothing';
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : value.map(stringify).join(', ');
  const fields = Object.entries(value).map(([name, field]) => `${name} ${stringify(field)}`);
  return fields.length === 0 ? 'nothing' : fields.join(', ');
}
