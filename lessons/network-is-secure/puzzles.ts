import { definePuzzles, ms, not, now, run, say, second } from '#/course/author';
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
} from './conditions';
import scenario, { withAttack, withBitSlider } from './scenario';
import timeline from './timeline';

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
    replaces: ['forge-an-order'],
    title: 'Stop two hostile routers',
    situation:
      'One router flips a bit of Nora’s encrypted order. Another offers its own public key as Sam’s. A keyed hash is a checksum made with the secret key. An authority can sign whose key it is.',
    rules: 'Stop both attacks: no extra pizzas, and no stolen card number. It’s fine if the order fails.',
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
            'The router called its own key “Sam”, and Nora believed it. So it could write a new order, with a correct hash.',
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
);
