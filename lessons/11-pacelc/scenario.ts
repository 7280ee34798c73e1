import { ms } from '#/author';
import { farCopies } from '#/protocols/register/systems/far-copies';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...farCopies,
  name: 'pacelc',
  title: 'One price in three cities',
  summary:
    'A pizza chain keeps a copy of its price in Dublin, New York and Singapore. Leo, in Singapore, changes it from $10 to $12. 20 ms after it is saved, Bob looks at the price in Dublin, and Ann in New York.',
  front: ['save', 'look', 'link'],
  press: [],
  opening: { atUs: 5 * ms },
} satisfies Authored<Scenario>;
