/** Pairs each message with its end, for the judges here and in `../../cascade`. */

import { getMessageKey } from '#/engine/running/message-key';
import type { Entry, EntryOf } from '#/engine/sim';

export interface LoggedMessage {
  readonly sent: EntryOf<'sent'>;
  /** Null while it is under way. */
  end: EntryOf<'delivered' | 'dropped'> | null;
}

/** Returns a function that takes every entry of a message, and returns its record. It keeps only those under way. */
export function createMessageLog() {
  const underWay = new Map<string, LoggedMessage>();
  return (entry: EntryOf<'sent' | 'delivered' | 'dropped'>): LoggedMessage => {
    const key = getMessageKey(entry);
    if (entry.type === 'sent') underWay.set(key, { sent: entry, end: null });
    const message = underWay.get(key) as LoggedMessage;
    if (entry.type === 'sent') return message;
    underWay.delete(key);
    message.end = entry;
    return message;
  };
}

/** Lists the entries that an explanation needs to draw some messages. */
export const listEntries = (messages: readonly (LoggedMessage | undefined | null)[]): Entry[] =>
  messages.flatMap((message) => [message?.sent ?? [], message?.end ?? []].flat());
