import type { World } from '#/scenarios';

/** How many copies a change waits for, and how many a customer's look asks. */
export const copies = (save: number, look: number): World => ({ knobs: { save, look } });

const slow = 400;
/** The same, and messages between Singapore and New York take much longer than usual. */
export const slowly = (save: number, look: number): World => ({ knobs: { save, look, link: slow } });

export const fast = copies(1, 1);
export const readTwo = copies(1, 2);
export const readAll = copies(1, 3);
export const saveTwo = copies(2, 1);
export const saveAll = copies(3, 1);
export const two = copies(2, 2);
