/** Exports simulation traces as Mermaid sequence diagrams. */

import type { Entry, MessageName } from '#/engine/sim';

export interface Participant {
  readonly id: string;
  readonly label?: string;
}

/** Escapes Mermaid's special characters as numeric entities. */
const escapeMermaid = (text: string): string =>
  text.replace(/\s+/g, ' ').replace(/[#;:<>"&%`\\{}]/g, (char) => `#${char.charCodeAt(0)};`);

const NOTE_ENTRY_TYPES: readonly Entry['type'][] = [
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'invoked',
  'completed',
  'late',
  'note',
];

const getMessageKey = ({ from, to, kind, nth, copy }: MessageName): string =>
  JSON.stringify([from, to, kind, nth, copy]);

/**
 * Exports a trace as a Mermaid sequence diagram, with arrows for messages and notes for operations and
 * faults. Mermaid has no time axis, so an arrow appears where its message was delivered or dropped, and
 * timers and disk writes are omitted.
 * @param participants Listed first, in this order. Other nodes in the trace follow.
 * @param format Gives the text of an entry's note.
 */
export function exportMermaid(
  trace: readonly Entry[],
  participants: readonly Participant[],
  format: (entry: Entry) => string,
): string {
  const nodes = new Map(
    participants.map((participant) => [participant.id, participant.label ?? participant.id]),
  );
  for (const { node } of trace) if (node !== null && !nodes.has(node)) nodes.set(node, node);
  // Use generated ids, because some names ("end") are Mermaid keywords.
  const ids = new Map([...nodes.keys()].map((node, i) => [node, `n${i}`]));
  const formatArrow = (message: MessageName, shape: string, suffix = '') =>
    `  ${ids.get(message.from)}${shape}${ids.get(message.to)}: ${escapeMermaid(`${message.kind}${suffix}`)}`;
  const inFlight = new Map<string, MessageName>();
  const lines: string[] = [];
  for (const entry of trace) {
    if (entry.type === 'sent' || entry.type === 'duplicated') inFlight.set(getMessageKey(entry), entry);
    if (entry.type === 'delivered' || entry.type === 'dropped') {
      inFlight.delete(getMessageKey(entry));
      lines.push(
        entry.type === 'delivered'
          ? formatArrow(entry, '->>')
          : formatArrow(entry, '-x', ` (${entry.reason})`),
      );
    } else if (entry.node !== null && NOTE_ENTRY_TYPES.includes(entry.type)) {
      lines.push(`  Note over ${ids.get(entry.node)}: ${escapeMermaid(format(entry))}`);
    }
  }
  return [
    'sequenceDiagram',
    ...[...nodes].map(([node, label]) => `  participant ${ids.get(node)} as ${escapeMermaid(label)}`),
    ...lines,
    ...[...inFlight.values()].map((message) => formatArrow(message, '--)', ' (on its way)')),
    '',
  ].join('\n');
}
