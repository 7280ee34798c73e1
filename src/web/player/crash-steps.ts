/** Crashes between two steps of a node. A step is a disk write or a message that it sends. */

import type { TimedCommand } from '#/engine/scenario/faults';
import { type Command, canonicalJson, type Entry, type EntryOf } from '#/engine/sim';

export type NodeStep = EntryOf<'persisted'> | EntryOf<'sent'>;

export const isNodeStep = (entry: Entry): entry is NodeStep =>
  entry.type === 'persisted' || entry.type === 'sent';

/** True for a crash that waits for a handler, and interrupts it. */
export const isArmedCrash = (command: Command): command is Extract<Command, { verb: 'crash' }> =>
  command.verb === 'crash' && command.afterEffect !== undefined;

/** Returns the last step of the handler that a command interrupted, or null if there is none in this trace. */
export function findStepBeforeCrash(trace: readonly Entry[], { at, command }: TimedCommand): NodeStep | null {
  if (!isArmedCrash(command)) return null;
  const armed = trace.find(
    (entry) =>
      entry.type === 'command' && entry.at === at && canonicalJson(entry.command) === canonicalJson(command),
  );
  const crash = trace.find((entry) => entry.type === 'crashed' && entry.cause === armed?.id);
  return trace.filter(isNodeStep).findLast(({ event }) => event === crash?.event) ?? null;
}
