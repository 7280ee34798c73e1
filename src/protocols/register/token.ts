/** What a message between people and replicas says in a word or two: the value that it carries, or what it asks for. */

import type { Json } from '#/sim';
import type { Cell } from './cell';
import type { Kind } from './kind';
import { cellText, shown, textOf } from './words';

interface Body {
  readonly value?: Json;
  readonly cell?: Cell;
}

type Sent = { readonly kind: string; readonly body: Json };

/** What is on its way is shown as people see it where it arrives. */
export const tokenOf =
  (kind: Kind) =>
  (message: Sent): string | null => {
    const { cell } = (message.body ?? {}) as unknown as Body;
    return cell ? textOf(kind)(cell) : token(message);
  };

export function token({ kind, body }: Sent): string | null {
  const { value, cell } = (body ?? {}) as unknown as Body;
  if (cell) return cellText(cell);
  if (kind === 'replicated' || kind === 'stored') return 'ok';
  if (kind === 'refusal') return 'no';
  if (kind === 'cas' && Array.isArray(value)) return value.map(shown).join(' → ');
  if (['write', 'add', 'choose'].includes(kind) && value !== undefined) return shown(value);
  return null;
}
