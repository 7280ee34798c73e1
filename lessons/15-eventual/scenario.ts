import { ms } from '#/author';
import { twoLists } from '#/protocols/register/systems/two-lists';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...twoLists,
  name: 'eventual',
  title: 'A shopping list on two phones',
  summary:
    'Kim and Sam share a shopping list. Her phone K and his phone S each keep a copy. Kim’s phone is offline from 0.5 s to 4.5 s. She adds cheese after 1 s, and Sam adds ham after 3 s.',
  front: ['offline', 'sam', 'merge'],
  press: [],
  opening: { atUs: 100 * ms },
  explore: {
    depth: 60,
    states: 50_000,
    // Each list is sent once, and nobody gives up.
    params: { timeoutUs: 0, giveUpUs: 0, resendUs: 0, versions: 'counter' },
  },
} satisfies Authored<Scenario>;
