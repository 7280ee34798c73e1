/** Reads pizza orders from a raw history, for the scene oracles of the fallacy lessons. */

import type { HistoryEvent } from '#/engine/sim';

export interface RawOrder {
  readonly node: string;
  readonly from: string;
  readonly orderNumber: number;
  readonly amount: number;
  readonly status?: string;
  readonly to?: string | null;
}

/** Returns the recorded effects or disk writes with a name. */
export const findOrders = (history: readonly HistoryEvent[], name: string): readonly RawOrder[] =>
  history.flatMap((item) => {
    const effect = item.type === 'recorded' && item.record.kind === 'effect' ? item.record : null;
    const effectValue = effect?.name === name ? effect.value : undefined;
    const value = item.type === 'persisted' && item.key === name ? item.value : effectValue;
    return value === undefined ? [] : { ...(value as unknown as RawOrder), node: String(item.node) };
  });

export const getOrderKey = ({ from, orderNumber }: RawOrder): string => `${from} ${orderNumber}`;
