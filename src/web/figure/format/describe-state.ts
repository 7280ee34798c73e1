/** Describes the state of a run in one paragraph, for screen readers. */

import { formatLinks } from '#/engine/presentation/format-command';
import type { FormatContext } from '#/engine/presentation/labels';
import type { OperationRecord, View } from '#/engine/sim';
import { capitalize, formatCount, formatList } from '#/engine/text';
import { formatOutcome } from './entries';
import { formatCall, formatKind, formatNode } from './names';
import { formatTime } from './time';

function formatMessages(view: View, context: FormatContext): string[] {
  const { scenario } = context;
  const parts: string[] = [];
  const groups: readonly (readonly [View['messages'][number]['status'], string])[] = [
    ['in flight', 'on the way'],
    ['held', 'held'],
    ['waiting', 'waiting at a paused node'],
  ];
  for (const [status, statusLabel] of groups) {
    const messages = view.messages.filter((m) => m.status === status);
    if (messages.length === 0) continue;
    if (messages.length > 4) parts.push(`${messages.length} messages are ${statusLabel}`);
    else {
      const names = messages.map(
        (m) =>
          `${formatKind(context, m.kind)} from ${formatNode(scenario, m.from)} to ${formatNode(scenario, m.to)}`,
      );
      parts.push(`${capitalize(statusLabel)}: ${formatList(names)}`);
    }
  }
  return parts.length === 0 ? ['Nothing is on the way'] : parts;
}

/** Returns text such as "At 34 ms. browser: waiting; payment: 0 charges. On the way: …" */
export function describeState(
  view: View,
  operations: readonly OperationRecord[],
  context: FormatContext,
  at = view.at,
): string {
  const { scenario } = context;
  const nodes = view.nodes.map((n) => {
    const status = n.status === 'running' || n.status === 'crashed' ? '' : ` (${n.status})`;
    return `${formatNode(scenario, n.id)}${status}: ${n.label}`;
  });
  const cutLinks = view.links.filter((l) => l.cut);
  const pending = operations.filter((op) => op.outcome === 'open');
  const lastCompleted = operations.filter((op) => op.outcome !== 'open').at(-1);
  const parts = [
    `At ${formatTime(at)}. ${nodes.join('; ')}`,
    ...formatMessages(view, context),
    ...(cutLinks.length > 0 ? [`Cut: ${formatLinks(scenario, cutLinks)}`] : []),
    ...(pending.length > 0
      ? [`Still open: ${formatList(pending.map((op) => formatCall(context, op)))}`]
      : []),
    ...(lastCompleted && lastCompleted.outcome !== 'open'
      ? [`${capitalize(formatCall(context, lastCompleted))}: ${formatOutcome(lastCompleted.outcome)}`]
      : []),
    ...(view.ledger.dropped > 0 ? [`So far ${formatCount(view.ledger.dropped, 'message')} lost`] : []),
  ];
  return parts.map((part) => `${part}.`).join(' ');
}
