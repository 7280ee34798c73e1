import { ms } from '#/author';
import { cashMachines } from '#/protocols/register/systems/cash-machines';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...cashMachines,
  name: 'cap',
  title: 'One account, two cash machines',
  summary:
    'Three replicas, A, B and C, each keep a copy of an account with 100 in it. Alice takes out 60 through A. 80 ms later Bob takes out 60 through B. Messages between replicas take 50 ms.',
  front: ['cut', 'latency', 'policy'],
  press: [],
  until: { type: 'completed', nth: 2 },
  opening: { atUs: 5 * ms },
  verdicts: [
    { model: 'linearizable', yes: 'Consistent', no: 'Not consistent' },
    { property: 'no call ends in an error', yes: 'Available', no: 'Not available' },
  ],
  explore: {
    depth: 80,
    states: 400_000,
    // Nobody gives up and nothing is told twice: what stays unanswered at the end is unanswered for ever.
    params: { timeoutUs: 0, giveUpUs: 0, resendUs: 0 },
  },
} satisfies Authored<Scenario>;
