/**
 * The kitchen moves at 20 s, while the phones still cache its old address. A hairdresser takes over that
 * address.
 */

import pizzaMoved from '#/catalogue/orders/scenarios/pizza-moved';
import { adapt, crash, invoke, restart, second, type Variant } from '#/course/author';

/** The run ends 40 s after the move. */
const secondsRange = { unit: 's', min: 0, max: 40, step: 1 } as const;

export default adapt(pizzaMoved, {
  name: 'topology-does-not-change',
  nodes: [
    { id: 'book', role: 'address book', label: 'Book', x: 9, y: 50 },
    { id: 'nora', role: 'app', label: 'Nora', x: 46, y: 16 },
    { id: 'ben', role: 'app', label: 'Ben', x: 34, y: 50 },
    { id: 'ivy', role: 'app', label: 'Ivy', x: 46, y: 84 },
    { id: 'old', role: 'kitchen', label: 'Old', x: 88, y: 20 },
    { id: 'new', role: 'kitchen', label: 'New', x: 88, y: 76 },
  ],
  stop: { atUs: 60 * second },
  knobs: {
    'address-ttl': { label: 'Address kept', kind: secondsRange },
    'grace-period': { label: 'Old kitchen open', kind: secondsRange },
  },
});

const MOVE_AT_US = 20_000_000;
const withMove = (knobs: NonNullable<Variant['knobs']> = {}): Variant => ({
  knobs,
  script: [
    { at: MOVE_AT_US, command: invoke('old', 'move out') },
    { at: MOVE_AT_US, command: invoke('book', 'move') },
  ],
});

/** Phones cache an address for 30 s, and the old kitchen closes immediately. */
export const moved = withMove();
export const noCache = withMove({ 'address-ttl': 0 });
export const shortTtl = withMove({ 'address-ttl': 5 });
/** The address is cached for longer than the run lasts. */
export const cachedForever: Variant = { ...withMove(), params: { addressTtlUs: 3_600_000_000 } };

export const openLongEnough = withMove({ 'grace-period': 30 });
export const openTooShort = withMove({ 'grace-period': 20 });
export const lookupAfterError = withMove({ 'repeat-lookup': true });

/** The phones start at random times. */
export const randomStart: Variant = {
  ...withMove(),
  params: { initialDelayUs: 0, staggerUs: 0, spreadUs: 19_900_000 },
};

const withAddressBookOutage = (knobs: NonNullable<Variant['knobs']>): Variant => ({
  knobs,
  script: [
    { at: MOVE_AT_US, command: crash('book') },
    { at: MOVE_AT_US + 10_000_000, command: restart('book') },
  ],
});
/** The kitchen doesn't move, and the address book is down for 10 s. */
export const addressBookDownNoCache = withAddressBookOutage({ 'address-ttl': 0 });
export const addressBookDownCached = withAddressBookOutage({ 'address-ttl': 30 });
