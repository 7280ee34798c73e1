/** An order as every node names it, and the lists that nodes keep of them on their disks. */

import type { Context, Json } from '#/sim';

export interface Order {
  readonly from: string;
  readonly n: number;
}

/** "customer 2". */
export const nameOf = ({ from, n }: Order): string => `${from} ${n}`;

export const isSame = (a: Order, b: Order): boolean => a.n === b.n && a.from === b.from;

export const listed = (durable: Readonly<Record<string, Json>>, key: string): readonly Order[] =>
  (durable[key] ?? []) as unknown as readonly Order[];

/** Whether the node has an order in a list of its own. */
export function has(ctx: Context, key: string, order: Order): boolean {
  const list = ctx.list(key);
  for (let i = 0; i < (list?.length ?? 0); i++) {
    if (isSame(list?.[i] as unknown as Order, order)) return true;
  }
  return false;
}
