import { definePuzzles, goal, ms, not, now, run, say, second, set } from '#/course/author';
import {
  bakesNothing,
  bakesOne,
  encryptsForRouter,
  findsWrongMac,
  flipsWithoutKey,
  forged,
  hasArrived,
  hasForgottenKey,
  isForged,
  isRejected,
  offersFalseKey,
  orderArrives,
} from './conditions';
import scenario, { withAttack, withBitSlider } from './scenario';
import timeline from './timeline';

/** A choice that must be made before Nora orders. */
const prepare = (menu: string, name: string, value: string | boolean) => ({
  menu,
  commands: [set(name, value)],
  when: [run.counts('orders', 0)],
});
const switchOff = (name: string) => prepare('Switch off', name, false);
const plan = (attack: string) => prepare('Plan an attack', 'attack', attack);

const haveBothArrived = run.has(orderArrives, 2);

export default definePuzzles(
  {
    kind: 'live',
    id: 'nine-pizzas',
    title: 'Turn one pizza into nine',
    situation:
      'Nora orders one pizza from Sam, through your café’s router. Her order is encrypted, and you have no key. You only know which byte holds the amount.',
    rules: 'Make Sam bake nine pizzas. In bits, “9” is 00111001.',
    concept: 'Bit-flipping attack',
    hints: ['Compare the bits of “9” with those of Nora’s “1”. The slider counts them from the left.'],
    scenario: withBitSlider,
    timeline,
    settleUs: 3 * second,
    healthy: 'Nora and Sam, the cook, agree on a secret key. You see only their public keys.',
    slider: 'bit',
    goal: [run.counts('pizzas', 9)],
    solution: ['slider 5'],
    outcomes: [
      forged,
      { when: [bakesOne], text: 'Sam baked 1 pizza', status: 'ok' },
      { when: [bakesNothing], text: 'Sam baked nothing', status: 'degraded' },
    ],
    explanations: [
      {
        ...say('You never read the order. The bit that you flipped stayed flipped when Sam decrypted it.'),
        keyMoment: flipsWithoutKey,
      },
    ],
    misses: [
      say(
        'Your flip got through, and turned “1” into “{pizzas}”. In which bit do “1” and “9” differ?',
        isForged,
      ),
      say(
        'Your flip made the amount invalid. Where do 00110001 (“1”) and 00111001 (“9”) differ?',
        isRejected,
      ),
      say(
        'Sam’s crash erased the secret key, so he couldn’t read the order. You need him to accept it.',
        ...hasForgottenKey,
      ),
      say(
        'No order reached Sam, and encryption can’t prevent that. But you need the order to arrive, changed.',
        not(hasArrived),
      ),
      say(
        'The order arrived as Nora wrote it. You can’t read its bits, but the slider can flip one.',
        bakesOne,
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'stop-two-routers',
    title: 'Stop two hostile routers',
    situation:
      'One router flips a bit of Nora’s encrypted order. Another offers its own public key as Sam’s. A keyed hash is a checksum made with the secret key. An authority can sign whose key it is.',
    rules: 'Stop both attacks: no extra pizzas, and no stolen card number. The order may fail.',
    concept: 'MAC and certificate',
    hints: ['For each option, ask: could the router produce the same thing?'],
    scenario: { ...scenario, playbackUsPerSecond: 60 * ms },
    variant: withAttack('none', 'encrypt'),
    timeline,
    // Neither attack depends on the length of a key or on a name, so those options change nothing in the run.
    choices: [
      {
        label: 'Extra protection',
        options: [
          { id: 'same', label: 'None', variant: {} },
          { id: 'mac', label: 'Keyed hash', variant: { knobs: { mac: true } } },
          { id: 'longer', label: 'Longer key', variant: {} },
        ],
      },
      {
        label: 'Check Sam’s key',
        options: [
          { id: 'always', label: 'No', variant: {} },
          { id: 'named', label: 'Its name', variant: {} },
          { id: 'signed', label: 'Name + signature', variant: { knobs: { certificate: true } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Router flips a bit',
        variant: { knobs: { attack: 'flip' } },
        failures: [
          say(
            'This router never needs the key, however long or trusted it is. What would show Sam that the order has changed?',
            isForged,
          ),
        ],
        success: 'Without the key, the router couldn’t make the hash (MAC) fit.',
        keyMoments: [findsWrongMac, flipsWithoutKey],
      },
      {
        title: 'Router fakes Sam’s key',
        variant: { knobs: { attack: 'impersonate' } },
        failures: [
          say(
            'Nora thought the router’s key was Sam’s. So the router could write a new order, with a correct hash.',
            isForged,
            now.params({ usesMac: true }),
          ),
          say(
            'The router called its own key “Sam”, read the order, and encrypted a new one. What can’t a router fake?',
            isForged,
          ),
        ],
        success: 'The key wasn’t signed as Sam’s, so the phone stopped.',
        keyMoments: [encryptsForRouter, offersFalseKey],
      },
    ],
    outcomes: [forged, { when: [not(isForged), isRejected], text: 'Attack noticed', status: 'ok' }],
    explanation:
      'A checksum made with the secret key (a MAC) reveals changes. But it helps only if you share that key with the right server, and a signed certificate proves that. You need both.',
  },
  {
    kind: 'break',
    id: 'forge-an-order',
    title: 'Make Sam bake exactly two pizzas',
    situation:
      'Nora will order one pizza through your router. Her order has an amount and an ID, and Sam ignores a repeated ID. Encryption, a MAC and a certificate protect it.',
    rules:
      'Make Sam bake exactly two pizzas. Before Nora orders, switch off one protection and plan one attack.',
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
        { id: 'no-encryption', label: 'Switch off encryption', ...switchOff('encrypts') },
        { id: 'no-mac', label: 'Switch off the MAC (the keyed hash)', ...switchOff('usesMac') },
        {
          id: 'no-certificate',
          label: 'Switch off the certificate check',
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
        decidedBy: [orderArrives],
        text: 'Sam couldn’t spot the forgery: {pizzas} pizzas',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'annoyed' },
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
        when: [bakesOne, now.params({ attack: 'copy with another number' }), haveBothArrived],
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
        when: [bakesOne, now.params({ attack: 'copy' }), haveBothArrived],
        decidedBy: [orderArrives],
        text: 'Same ID: Sam ignored your copy',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'I already baked that order.' },
      },
      {
        when: [bakesOne],
        text: '1 pizza ordered, 1 baked',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'Only one order reached me.' },
      },
      {
        when: [bakesNothing],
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
      say(
        'The digits “1” and “2” differ in two bits, so one flip can’t make two pizzas.',
        now.params({ attack: 'flip' }),
      ),
      say(
        'You will be able to read the order, but its MAC still shows Sam any change.',
        now.params({ encrypts: false }),
      ),
      say(
        'That helps only if you fake Sam’s key, which this router can’t do. The MAC still shows any change.',
        now.params({ checksCertificate: false }),
      ),
      say(
        'You planned no attack, so your router passed the order on unchanged.',
        now.params({ attack: 'none' }),
      ),
      say('The MAC is still on, so Sam will see that the copy was changed.'),
    ],
  },
);
