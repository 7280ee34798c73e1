/** What a message of Raft says in a word or two: a vote, or the entry that it carries. */

import type { Json } from '#/sim';
import { commandText } from './describe';
import type { LogEntry } from './disk';

interface Body {
  readonly voteGranted?: boolean;
  readonly success?: boolean;
  readonly entries?: readonly LogEntry[];
  readonly f?: LogEntry['f'];
  readonly value?: Json;
}

function entriesText(entries: readonly LogEntry[]): string | null {
  const [first] = entries;
  if (!first) return null;
  return entries.length === 1 ? commandText(first) : `${entries.length} entries`;
}

export function token({ kind, body }: { readonly kind: string; readonly body: Json }): string | null {
  const { voteGranted, success, entries = [], f, value = null } = (body ?? {}) as Body;
  if (kind === 'RequestVote' || kind === 'PreVote') return 'vote?';
  if (voteGranted !== undefined) return voteGranted ? 'yes' : 'no';
  if (success !== undefined) return success ? 'ok' : 'no';
  if (kind === 'AppendEntries') return entriesText(entries);
  return kind === 'request' && f !== undefined ? commandText({ f, value }) : null;
}
