/** What a message of Paxos says in a word or two: its number, and the value that it carries or reports. */

import type { Json } from '#/sim';
import type { Proposal } from './acceptor';

interface Body {
  readonly n: number;
  readonly value?: string;
  readonly last?: Proposal | null;
}

export function token({ kind, body }: { readonly kind: string; readonly body: Json }): string | null {
  const { last, n, value } = body as unknown as Body;
  if (kind === 'prepare') return `ask ${n}`;
  if (kind === 'promise') return last ? `“${last.value}”` : 'empty';
  if (kind === 'accept') return `${n}: “${value}”`;
  return kind === 'accepted' ? 'ok' : 'no';
}
