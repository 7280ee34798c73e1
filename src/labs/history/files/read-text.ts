/** What somebody pasted or opened: histories, a log with clocks, or where and why it makes no sense. */

import type { Unreadable } from '#/history/place';
import type { ReadHistory } from '#/history/sense';
import type { SpaceTime } from '#/history/shiviz/diagram';
import type { Wishes } from '#/history/wishes';
import { createParserClient } from '#/workers/clients';
import { parseHistory } from '#/workers/parser-jobs';
import { JobTimeoutError } from '#/workers/worker-client';
import { MOST_OPERATIONS } from '../document/edits';

export type Opened = ReadHistory;

export interface Refused extends Unreadable {
  /** The text around the place, and how far into it the place is. */
  readonly excerpt: { readonly text: string; readonly at: number };
}

export type Read =
  | { readonly ok: true; readonly histories: readonly Opened[] }
  | { readonly ok: true; readonly executions: readonly SpaceTime[] }
  | Refused;

const AROUND = 40;

/** What stands around a place, on its own line. */
export function excerptOf(text: string, line: number, column: number): Refused['excerpt'] {
  const whole = text.split(/\r\n|\n|\r/)[line - 1] ?? '';
  const from = Math.max(0, column - 1 - AROUND);
  return { text: whole.slice(from, column - 1 + AROUND).replaceAll('\t', ' '), at: column - 1 - from };
}

export const refuseAt = (text: string, line: number, column: number, reason: string): Refused => ({
  ...{ ok: false, line, column, reason },
  excerpt: excerptOf(text, line, column),
});

const client = createParserClient();

/** Parses `text` in a worker. Invalid, oversized or too slow input yields a result with `ok: false`. */
export async function readText(text: string, name: string, wishes: Wishes = {}): Promise<Read> {
  const refuse = (refused: Omit<Unreadable, 'ok'>): Refused => ({
    ...refused,
    ok: false,
    excerpt: excerptOf(text, refused.line, refused.column),
  });
  const input = { text, options: { name, ...wishes } };
  const read = await client
    .run('parseHistory', input, { timeoutMs: 800 + text.length / 100, fallback: () => parseHistory })
    .catch((error: unknown) => {
      if (!(error instanceof JobTimeoutError)) throw error;
      return refuseAt(
        text,
        1,
        1,
        'Reading this takes too long. If it begins with a pattern, write that with fewer .* in it.',
      );
    });
  if (!read.ok) return refuse(read);
  if ('executions' in read) return read;
  const most = read.histories.reduce((sum, { history }) => Math.max(sum, history.operations.length), 0);
  if (most > MOST_OPERATIONS) {
    const why = `It holds ${most} operations, and this page draws at most ${MOST_OPERATIONS}.`;
    return refuse({
      line: 1,
      column: 1,
      reason: `${why} At a prompt, npm run lab -- check judges longer ones.`,
    });
  }
  if (read.histories.length === 0)
    return refuse({ line: 1, column: 1, reason: 'There is no history in it.' });
  return read;
}
