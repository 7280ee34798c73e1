/** Says what the user's own faults did in a run, even if that is nothing. It never compares with another run. */

import { quoteName } from '#/engine/results/format-result';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { FaultImpact, HistoryEvent, View } from '#/engine/sim';
import { capitalize, formatCount, formatNumber } from '#/engine/text';
import { type FormatContext, formatNode } from './labels';

const OPENINGS: Readonly<Record<FaultImpact['fault'], string>> = {
  crash: 'your crash stopped',
  cut: 'your cut stopped',
  delay: 'your delay slowed',
  drop: 'you dropped',
};

const formatMessages = (count: number): string =>
  count === 0 ? 'no message' : formatCount(count, 'message');

/** Describes crashes during which no message came for their nodes. */
function describeQuietCrashes(
  scenario: Scenario,
  history: readonly HistoryEvent[],
  { crashes }: FaultImpact,
): string {
  const busy = crashes.filter(({ node, event, wasIdle }) => {
    const next = history.find(
      (item) =>
        item.node === node && item.event > event && (item.type === 'queued' || item.type === 'restarted'),
    );
    return !wasIdle || next?.type === 'queued';
  });
  const names = [
    ...new Set((busy.length > 0 ? busy : crashes).map(({ node }) => quoteName(formatNode(scenario, node)))),
  ];
  const nodes = names.length === 1 ? names[0] : `${names.length} nodes`;
  return busy.length > 0 ? `your crash interrupted ${nodes}` : `your crash found ${nodes} idle`;
}

/** Returns one short sentence, or null if the user hasn't crashed, cut, delayed or dropped anything. */
export function formatImpact(
  { scenario, labels }: FormatContext,
  { view: { impacts }, history }: { readonly view: View; readonly history: readonly HistoryEvent[] },
): string | null {
  if (impacts.length === 0) return null;
  if (impacts.length > 2) {
    const stopped = impacts.reduce((sum, { fault, messages }) => sum + (fault === 'delay' ? 0 : messages), 0);
    const slowed = impacts.find(({ fault }) => fault === 'delay')?.messages;
    return `Your faults stopped ${formatMessages(stopped)}${slowed ? `, and slowed ${formatNumber(slowed)}` : ''}.`;
  }
  const clauses = impacts.map((impact, i) => {
    const { fault, messages, lastKind, receivers } = impact;
    if (fault === 'crash' && messages === 0) return describeQuietCrashes(scenario, history, impact);
    if (i > 0 && impacts[0]?.messages)
      return `${OPENINGS[fault]} ${messages > 0 ? formatNumber(messages) : 'none'}`;
    if (impacts.length > 1 || receivers.length > 1 || !receivers[0] || !lastKind)
      return `${OPENINGS[fault]} ${formatMessages(messages)}`;
    // Many messages are named after what they say, such as "done".
    const what =
      messages === 1
        ? `1 “${labels.getMessage(lastKind).noun.replace(/[“”]/g, '')}”`
        : formatMessages(messages);
    const name = quoteName(formatNode(scenario, receivers[0]));
    return fault === 'crash'
      ? `your crash made ${name} miss ${what}`
      : `${OPENINGS[fault]} ${what} to ${name}`;
  });
  return `${capitalize(clauses.join(', and '))}.`;
}
