import { definePuzzles, goal, ms, now, run, say, set } from '#/course/author';
import scenario, { withAttack } from './scenario';

/** A choice that must be made before Nora orders. */
const prepare = (menu: string, param: string, value: string | boolean) => ({
  menu,
  commands: [set(param, value)],
  when: [run.counts('orders', 0)],
});
const switchOff = (param: string) => prepare('Switch off', param, false);
const plan = (attack: string) => prepare('Plan an attack', 'attack', attack);

const haveBothArrived = run.has({ type: 'delivered', kind: 'order', to: 'kitchen' }, 2);

export default definePuzzles({
  kind: 'break',
  id: 'forge-an-order',
  title: 'Make Sam bake exactly two pizzas',
  rules:
    'Nora will order one pizza through your router. Her order has an amount and an ID, and Sam ignores a repeated ID. <Term>Encryption</Term>, a <Term>MAC</Term> and a <Term>certificate</Term> protect it. Make Sam bake two. Before she orders, switch off one protection and plan one attack.',
  concept: 'Tampering and replay',
  hints: [
    'Sam must get two orders, and believe that they are different.',
    'You can flip a bit without reading it. Which protection would show Sam the change?',
  ],
  scenario,
  variant: withAttack('none', 'encrypt', 'mac', 'certificate'),
  network: {
    holds: [{ kind: 'order', from: 'router' }],
    untilUs: 100 * ms,
    actions: [
      { id: 'no-encryption', label: 'Switch off encryption (hides the order)', ...switchOff('encrypts') },
      { id: 'no-mac', label: 'Switch off the MAC (reveals changes)', ...switchOff('usesMac') },
      {
        id: 'no-certificate',
        label: 'Switch off the certificate (identifies Sam)',
        ...switchOff('checksCertificate'),
      },
      { id: 'copy', label: 'Plan to add an exact copy of the order', ...plan('copy') },
      {
        id: 'flip-id',
        label: 'Plan to add a copy with one ID bit flipped',
        ...plan('copy with another number'),
      },
      { id: 'flip-amount', label: 'Plan to flip one bit of the order’s amount', ...plan('flip') },
    ],
  },
  goals: [
    goal('Sam bakes exactly two pizzas', 'Sam didn’t bake exactly two pizzas', run.counts('pizzas', 2)),
  ],
  outcomes: [
    {
      when: [run.counts('pizzas', { atLeast: 2 })],
      decidedBy: [{ type: 'delivered', kind: 'order', to: 'kitchen' }],
      text: 'Sam couldn’t spot the forgery: {pizzas} pizzas',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'annoyed', says: 'I ordered only ONE!' },
    },
    {
      when: [run.counts('extra', 1)],
      text: 'Sam baked only your copy',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Where is my own order?' },
    },
    {
      when: [run.counts('cards', { atLeast: 1 })],
      text: 'Card stolen, no extra pizza',
      status: 'violated',
    },
    {
      when: [run.counts('pizzas', 1), now.params({ attack: 'copy with another number' }), haveBothArrived],
      text: 'Sam’s check caught your forged copy',
      status: 'ok',
      reaction: { person: 'Sam', mood: 'pleased', says: 'That copy was changed. Rejected!' },
    },
    {
      when: [run.counts('rejected', { atLeast: 1 })],
      text: 'Sam’s check caught your change',
      status: 'degraded',
      reaction: { person: 'Sam', mood: 'calm', says: 'I won’t bake a changed order.' },
    },
    {
      when: [run.counts('pizzas', 1), now.params({ attack: 'copy' }), haveBothArrived],
      decidedBy: [{ type: 'delivered', kind: 'order', to: 'kitchen' }],
      text: 'Same ID: Sam ignored your copy',
      status: 'ok',
      reaction: { person: 'Sam', mood: 'pleased', says: 'I already baked that order.' },
    },
    {
      when: [run.counts('pizzas', 1)],
      text: '1 pizza ordered, 1 baked',
      status: 'ok',
      reaction: { person: 'Sam', mood: 'pleased', says: 'Only one order reached me.' },
    },
    {
      when: [run.counts('pizzas', 0)],
      text: 'No valid order, so no pizza',
      status: 'degraded',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Where is my pizza?' },
    },
  ],
  explanations: [
    say(
      'You never read the order. Its ID is just more bits, and without a MAC, Sam couldn’t see that you had flipped one. He took the copy for a new order. Ignoring repeated IDs stops a replay only if the ID can’t be changed.',
    ),
  ],
  deadEnds: [
    say('An exact copy has the same ID, so Sam will bake only one pizza.', now.params({ attack: 'copy' })),
    say('One flipped bit can turn the digit 1 into 9, but not into 2.', now.params({ attack: 'flip' })),
    say(
      'You will be able to read the order, but its MAC still shows Sam any change.',
      now.params({ encrypts: false }),
    ),
    say(
      'That helps only if you pose as Sam, which this router can’t do. The MAC still shows any change.',
      now.params({ checksCertificate: false }),
    ),
    say(
      'You planned no attack, so your router passed the order on unchanged.',
      now.params({ attack: 'none' }),
    ),
    say('The MAC is still on, so Sam will see that the copy was changed.'),
  ],
});
