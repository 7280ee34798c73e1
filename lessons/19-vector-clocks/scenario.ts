import { ms } from '#/author';
import { twoPlans } from '#/protocols/register/systems/two-plans';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...twoPlans,
  name: 'vector-clocks',
  title: 'One dinner, three phones',
  summary:
    'Ann, Bob and Cem plan a dinner on their phones A, B and C. Ann chooses pizza. 50 ms later Bob chooses sushi. A message from phone to phone takes 100 ms.',
  front: ['gap', 'version'],
  press: ['cem'],
  opening: { atUs: 5 * ms },
} satisfies Authored<Scenario>;
