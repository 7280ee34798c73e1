import { ms } from '#/author';
import { twoCopies } from '#/protocols/register/systems/two-copies';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...twoCopies,
  name: 'linearizability',
  title: 'One value, two copies',
  summary:
    'A and B each keep a copy of one value, 0 at first. Alice writes 1 through A, which answers at once and then sends an update to B. Bob reads through B. The update takes 80 ms.',
  front: ['bob-start', 'latency', 'reads'],
  press: [],
  until: { type: 'completed', nth: 2 },
  opening: { atUs: 5 * ms },
  verdicts: [{ model: 'linearizable', yes: 'Linearizable', no: 'Not linearizable' }],
  explore: { depth: 60, states: 200_000, params: { timeoutUs: 0, giveUpUs: 0, resendUs: 0 } },
} satisfies Authored<Scenario>;
