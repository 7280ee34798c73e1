/** Three servers of a bank, and a fourth if you like. The one that gives the order tells them different things. */

import { choice, link, ms, param, second, steady, toggle } from '#/course/author';
import { generals } from '../defaults';

const near = steady(10 * ms);
export default {
  ...generals,
  name: 'pay-or-not',
  title: 'To pay, or not to pay',
  summary:
    'Server A decides whether a bank pays Nora, and tells servers B and C. Then B and C tell each other what A told them. A says “pay” to B, and “don’t pay” to C. A fourth server can join. Messages take 10 to 12 ms.',
  seed: 1,
  nodes: [
    { id: 'A', role: 'commander', x: 24, y: 0 },
    { id: 'B', role: 'lieutenant', x: 5, y: 100 },
    { id: 'C', role: 'lieutenant', x: 95, y: 100 },
    { id: 'D', role: 'lieutenant', x: 70, y: 0 },
  ],
  links: [
    link('A', 'B', near),
    // C is a little further away, so that one server decides after the other.
    link('A', 'C', steady(12 * ms)),
    link('A', 'D', near),
    link('B', 'C', near),
    link('B', 'D', near),
    link('C', 'D', near),
  ],
  params: { commanderLies: 'C' },
  workload: [{ id: 'order', at: 5 * ms, node: 'A', op: { f: 'order', value: 'pay' } }],
  stop: { atUs: second },
  front: ['a-lies', 'c-lies', 'fourth', 'signed'],
  press: [],
  knobs: [
    choice('a-lies', 'A lies to', param('commanderLies'), {
      of: { nobody: 'nobody', C: 'C', D: 'D' },
      help: 'This server hears the opposite of what A has decided.',
      default: 'C',
    }),
    choice('c-lies', 'C lies to', param('lieutenantLies'), {
      of: { nobody: 'nobody', 'C to B': 'B', 'C to D': 'D' },
      help: 'C tells this server the opposite of what A said to C.',
      default: 'nobody',
    }),
    toggle('fourth', 'Server D', param('fourth'), { help: 'A fourth server takes part.', default: false }),
    toggle('signed', 'Signatures', param('signed'), {
      help: 'A signs what it says, and nobody else can sign for A.',
      default: false,
    }),
    choice('in-doubt', 'If the answers are a tie', param('inDoubt'), {
      of: { 'do as told': 'do what A told it', 'don’t pay': 'don’t pay' },
      help: 'What a server does if as many say “pay” as “don’t pay”.',
      default: 'do as told',
      more: true,
    }),
  ],
  actions: [],
  moments: { told: { label: 'everybody has an order', when: { type: 'delivered', kind: 'order', nth: 2 } } },
  teller: 'payments',
  explore: { depth: 40, states: 50_000 },
} as const;
