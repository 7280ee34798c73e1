/**
 * A schema migration. Each app renames the `address` field to `deliverTo` in its own deployment; the server
 * adds support for the new name and later drops the old one.
 */

import type { AddressField, OrdersContext, PlainOrder, ReadableFields } from './types';

const DELIVERY_ADDRESS = '4 Elm Street';

/** Returns the field name that an app writes, or null if orders carry no address. The choice survives restarts. */
export const getDeployedField = (ctx: OrdersContext): AddressField | null =>
  ctx.params.hasAddressField ? (ctx.durable('field') ?? 'address') : null;

export const writeAddress = (field: AddressField | null): Pick<PlainOrder, AddressField> =>
  field === null ? {} : { [field]: DELIVERY_ADDRESS };

/**
 * Returns `to: null` if the order uses a name that the server cannot read, and `{}` if orders carry no
 * address.
 */
export function readAddress(readableFields: ReadableFields | null, body: PlainOrder): { to?: string | null } {
  if (readableFields === null) return {};
  const address =
    (readableFields.address ? body.address : undefined) ??
    (readableFields.deliverTo ? body.deliverTo : undefined);
  return { to: address ?? null };
}

export const detectField = (order: PlainOrder): AddressField | null => {
  if (order.deliverTo !== undefined) return 'deliverTo';
  return order.address === undefined ? null : 'address';
};
