/** Applies a scenario's own wording to its protocol's labels. */

import type { Labels, ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry, MessageRef } from '#/engine/sim';

/** What is needed to put a run into words: the scenario names the nodes, and the labels everything else. */
export interface FormatContext {
  readonly scenario: Scenario;
  readonly labels: Labels;
}

export function getLabels({ kinds }: Scenario, { labels }: ProtocolModule): Labels {
  if (!kinds) return labels;
  return {
    ...labels,
    getMessage: (kind) => ({ ...labels.getMessage(kind), ...(Object.hasOwn(kinds, kind) && kinds[kind]) }),
  };
}

export const createFormatContext = (scenario: Scenario, module: ProtocolModule): FormatContext => ({
  scenario,
  labels: getLabels(scenario, module),
});

export function formatNode(scenario: Scenario, id: string): string {
  return scenario.nodes.find((n) => n.id === id)?.label ?? id;
}

/** Returns `order “#2”`, or only the noun if the message's text is empty or just repeats it. */
export function formatMessageName(noun: string, text = ''): string {
  const quoted = `“${text}”`;
  const isRepeated = noun.toLowerCase() === text.toLowerCase() || noun.includes(quoted);
  return text === '' || isRepeated ? noun : `${noun} ${quoted}`;
}

/** Returns "1", or "1, copy 2" for the first duplicate. */
export function formatMessageNumber({ nth, copy }: Pick<MessageRef, 'nth' | 'copy'>): string {
  return `${nth}${copy ? `, copy ${copy + 1}` : ''}`;
}

/** @throws {SimulationError} If the entry has a message kind, operation, disk key or timer without a label. */
export function assertLabelled(entry: Entry, labels: Labels): void {
  if (entry.type === 'sent') labels.getMessage(entry.kind);
  else if (entry.type === 'invoked') labels.formatOperation(entry);
  else if (entry.type === 'persisted') labels.formatWrite(entry);
  else if (entry.type === 'timer set') labels.getTimer(entry.name);
}
