/** Finds the event that an outcome names, and the messages that a play has lost. */

import { type Entry, type EntryOf, type MessageRef, matchesPattern } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { createNamer, describeEvents, formatMessage } from './describe-play';
import { toWaitingMessage, type WaitingMessage } from './manual-network';
import type { PuzzleOutcome } from './outcome';
import type { Play } from './play';

export interface DecidingEvent {
  /** A `sent` entry stands for a message that hasn't arrived. Any other has happened at its node. */
  readonly entry: Entry;
  readonly caption: string;
}

export const isSameMessage = (a: MessageRef, b: MessageRef): boolean =>
  a.from === b.from && a.to === b.to && a.kind === b.kind && a.nth === b.nth;

/** Lists what the last move has lost. A message that a newer one has replaced isn't lost. */
export function listLostMessages({ moves, position, trace }: Play): readonly WaitingMessage[] {
  const move = moves.at(-1);
  if (!move) return [];
  if (move.type === 'drop') return [move.message];
  return position.entries.flatMap((loss) => {
    if (loss.type !== 'dropped' || loss.reason === 'dropped manually') return [];
    return trace.flatMap((sent) =>
      sent.type === 'sent' && isSameMessage(sent, loss) ? toWaitingMessage(sent) : [],
    );
  });
}

function describeMissingMessage(play: Play, entry: EntryOf<'sent'>): string | null {
  const isIt = ({ sent }: WaitingMessage) => sent.id === entry.id;
  const waiting = play.position.waiting.find(isIt);
  const message = waiting ?? play.path.flatMap(listLostMessages).find(isIt);
  if (!message) return null;
  const [from, to] = [entry.from, entry.to].map(createNamer(play));
  return `${capitalize(formatMessage(play, message))} from ${from} ${waiting ? 'is stuck' : 'was lost'} on its way to ${to}.`;
}

function describeEntry(play: Play, entry: Entry): string | null {
  if (entry.type === 'sent') return describeMissingMessage(play, entry);
  const step = play.path.slice(1).find(({ position }) => position.entries.includes(entry));
  if (!step) return null;
  // A sentence may refer to the one before it, and a crash matters for what the restart finds.
  const text = describeEvents(step, entry.type === 'crashed' ? undefined : entry.event).join(' ');
  return text ? `Move ${step.score}: ${text}` : null;
}

/** Returns the event that an outcome names in `decidedBy`. Those of the opening, and those without a sentence, don't count. */
export function findDecidingEvent(
  play: Play,
  { decidedBy = [] }: Pick<PuzzleOutcome, 'decidedBy'> = {},
): DecidingEvent | undefined {
  return decidedBy
    .map((pattern) =>
      play.trace
        .flatMap((entry) => {
          const caption = matchesPattern(pattern, entry) && describeEntry(play, entry);
          return caption ? { entry, caption } : [];
        })
        .at((pattern.nth ?? 0) - 1),
    )
    .find((event) => event !== undefined);
}
