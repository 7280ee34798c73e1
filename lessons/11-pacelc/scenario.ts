import { geoReplicas } from '#/catalogue/register/systems/geo-replicas';
import { adapt, ms, type Variant } from '#/course/author';

export default adapt(geoReplicas, {
  name: 'pacelc',
  title: 'One price in three cities',
  summary:
    'A pizza chain keeps a copy of its price in Dublin, New York and Singapore. Leo, in Singapore, changes it from $10 to $12. 20 ms after it is saved, Bob looks at the price in Dublin, and Ann in New York.',
  primaryKnobs: ['save', 'look', 'link'],
  opening: { atUs: 5 * ms },
});

/** Sets how many replicas a write waits for, and how many a read queries. */
export const copies = (writeQuorum: number, readQuorum: number): Variant => ({
  knobs: { save: writeQuorum, look: readQuorum },
});

const SLOW_LATENCY_MS = 400;
/** Like `copies`, with a slow link between Singapore and New York. */
export const slowly = (writeQuorum: number, readQuorum: number): Variant => ({
  knobs: { save: writeQuorum, look: readQuorum, link: SLOW_LATENCY_MS },
});

export const fast = copies(1, 1);
export const readTwo = copies(1, 2);
export const readAll = copies(1, 3);
export const saveTwo = copies(2, 1);
export const saveAll = copies(3, 1);
export const two = copies(2, 2);
