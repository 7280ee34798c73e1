/**
 * The name under which an order carries the customer's address. The apps rename it from `address` to `deliverTo`, each
 * with a deployment of its own, and the kitchen learns the new name and drops the old one.
 */

import type { Context, Json } from '#/sim';

export type Field = 'address' | 'deliverTo';

/** Which names the kitchen understands. */
export interface Reads {
  readonly address: boolean;
  readonly deliverTo: boolean;
}

const HOME = '4 Elm Street';

/** What an app writes when it starts: what was deployed stays deployed. */
export const fieldNow = (ctx: Context): Field | null =>
  ctx.params.addressed === true ? ((ctx.durable('field') as Field | undefined) ?? 'address') : null;

export const written = (field: Field | null): Readonly<Record<string, Json>> =>
  field === null ? {} : { [field]: HOME };

/** The address as the kitchen finds it: null where it looks under another name, nothing where orders have none. */
export function found(reads: Reads | null, body: Readonly<Record<string, Json>>): { to?: string | null } {
  if (reads === null) return {};
  const to = (reads.address ? body.address : undefined) ?? (reads.deliverTo ? body.deliverTo : undefined);
  return { to: (to as string | undefined) ?? null };
}

export const fieldOf = (body: Json): Field | null => {
  const order = body as Readonly<Record<string, Json>> | null;
  if (order?.deliverTo !== undefined) return 'deliverTo';
  return order?.address === undefined ? null : 'address';
};
