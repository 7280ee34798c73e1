/** The world of lesson 06: the kitchen moves at 20 s, and the phones find out later. A hairdresser takes over the old place. */

import pizzaMoved from '#/catalogue/orders/scenarios/pizza-moved';
import { adapt, crash, invoke, restart, second, type World } from '#/course/author';

/** After 40 s the run is over. */
const seconds = { unit: 's', min: 0, max: 40, step: 1 } as const;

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
    'address-kept': { label: 'Address kept', kind: seconds },
    'stays-open': { label: 'Old kitchen open', kind: seconds },
  },
  results: { 'moved, none wrong': 'No order went wrong. It took {lookUps|look-up|look-ups}.' },
});

const MOVE = 20_000_000;
const moving = (knobs: NonNullable<World['knobs']> = {}): World => ({
  knobs,
  script: [
    { at: MOVE, command: invoke('old', 'move out') },
    { at: MOVE, command: invoke('book', 'move') },
  ],
});

/** Phones keep an address for 30 s, and the old kitchen closes at once. */
export const moved = moving();
export const keptNothing = moving({ 'address-kept': 0 });
export const keptShortly = moving({ 'address-kept': 5 });
/** Longer than the run. */
export const keptForEver: World = { ...moving(), params: { addressKeptUs: 3_600_000_000 } };

export const openLongEnough = moving({ 'stays-open': 30 });
export const openTooShort = moving({ 'stays-open': 20 });
export const asksAgain = moving({ 'asks-again': true });

/** The phones begin whenever chance says. */
export const anyStart: World = { ...moving(), params: { firstUs: 0, staggerUs: 0, spreadUs: 19_900_000 } };

const bookDown = (knobs: NonNullable<World['knobs']>): World => ({
  knobs,
  script: [
    { at: MOVE, command: crash('book') },
    { at: MOVE + 10_000_000, command: restart('book') },
  ],
});
/** The kitchen stays where it is, and the address book is down for 10 s. */
export const bookDownNothingKept = bookDown({ 'address-kept': 0 });
export const bookDownKept = bookDown({ 'address-kept': 30 });
