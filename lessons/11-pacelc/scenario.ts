import { farCopies } from '#/catalogue/register/systems/far-copies';
import { adapt, ms, type World } from '#/course/author';

export default adapt(farCopies, {
  name: 'pacelc',
  title: 'One price in three cities',
  summary:
    'A pizza chain keeps a copy of its price in Dublin, New York and Singapore. Leo, in Singapore, changes it from $10 to $12. 20 ms after it is saved, Bob looks at the price in Dublin, and Ann in New York.',
  front: ['save', 'look', 'link'],
  opening: { atUs: 5 * ms },
});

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
