/**
 * The Byzantine generals problem on three bank servers, optionally four. The commander sends conflicting
 * orders.
 */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  toggle,
} from '#/engine/scenario/builders';

const linkRules = constantLatency(10 * ms);
export default defineScenario({
  protocol: 'generals',
  name: 'byzantine',
  title: 'To pay, or not to pay',
  summary:
    'Server A decides whether a bank pays Nora, and tells servers B and C. Then B and C tell each other what A told them. Server A says “pay” to B, and “don’t pay” to C. A fourth server can join. Messages take 10 to 12 ms. A message that doesn’t arrive in time counts as “don’t pay”.',
  seed: 1,
  scene: 'generals',
  playbackUsPerSecond: 5.5 * ms,
  nodes: [
    { id: 'A', role: 'commander' },
    { id: 'B', role: 'lieutenant' },
    { id: 'C', role: 'lieutenant' },
    { id: 'D', role: 'lieutenant' },
  ],
  links: [
    link('A', 'B', linkRules),
    // C is slightly further away, so the lieutenants decide at different times.
    link('A', 'C', constantLatency(12 * ms)),
    link('A', 'D', linkRules),
    link('B', 'C', linkRules),
    link('B', 'D', linkRules),
    link('C', 'D', linkRules),
  ],
  params: { commanderLies: 'C' },
  workload: [{ id: 'order', at: 5 * ms, node: 'A', op: { f: 'order', value: 'pay' } }],
  stop: { atUs: second },
  primaryKnobs: ['a-lies', 'c-lies', 'fourth-server', 'signed'],
  knobs: [
    choice('a-lies', 'A lies to', param('commanderLies'), {
      options: { nobody: 'nobody', C: 'C', D: 'D' },
      help: 'This server hears the opposite of what A has decided.',
      default: 'C',
      healthy: 'nobody',
    }),
    choice('c-lies', 'C lies to', param('lieutenantLies'), {
      options: { nobody: 'nobody', 'C to B': 'B', 'C to D': 'D' },
      help: 'C tells this server the opposite of what A said to C.',
      default: 'nobody',
      healthy: 'nobody',
    }),
    toggle('fourth-server', 'Server D', param('hasFourthServer'), {
      help: 'A fourth server takes part.',
      default: false,
    }),
    toggle('signed', 'Signatures', param('signed'), {
      help: 'Server A signs what it says, and nobody else can sign for A.',
      default: false,
    }),
    slider(
      'loss',
      'Messages lost',
      loss([...bothWays('A', 'B', 'C', 'D'), ...bothWays('B', 'C', 'D'), ...bothWays('C', 'D')]),
      range(0, 100, 10, '%'),
      { default: 0 },
    ),
    choice('tie-break', 'If the answers are a tie', param('tieBreak'), {
      options: { 'follow the commander': 'do what A told it', 'don’t pay': 'don’t pay' },
      help: 'What a server does if as many say “pay” as “don’t pay”.',
      default: 'follow the commander',
    }),
  ],
  actions: [],
  faultDefaults: { atUs: 10 * ms, downtimeUs: 20 * ms, delayUs: 50 * ms },
  explore: { depth: 40, states: 50_000, params: { roundUs: 0 } },
});
