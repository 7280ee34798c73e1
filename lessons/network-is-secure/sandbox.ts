import { allOf, anyOf, defineSandbox, keyMoment, ms, not, now, run, say, second, set } from '#/course/author';
import {
  bakesNothing,
  bakesOne,
  encryptsForRouter,
  findsWrongMac,
  flipsBit,
  flipsWithoutKey,
  forged,
  forwardedOrder,
  hasArrived,
  hasForgottenKey,
  isForged,
  isRejected,
  offersFalseKey,
  routerKey,
} from './conditions';
import { withAttack, withBitSlider } from './scenario';
import timeline from './timeline';

const usesMac = now.params({ usesMac: true });
const hasCard = run.counts('cards', 1);
const isConfirmed = run.endsWith('nora-orders', 'ok');
const givingUp = { type: 'completed', observation: 'timeout' } as const;
const trustsRouter = [
  run.has({ ...routerKey, kind: 'certificate' }),
  run.has({ type: 'sent', kind: 'order' }),
];

export default defineSandbox({
  replays: 'nine-pizzas',
  attack: ['slider 5'],
  rules: 'Try to get extra pizzas, or Nora’s card number.',
  healthy: 'All is well: Nora checks Sam’s certificate, and Sam checks the order’s MAC.',
  scenario: withBitSlider,
  variant: withAttack('flip', 'encrypt', 'mac', 'certificate'),
  slider: 'bit',
  action: { label: 'Fake key', command: set('attack', 'impersonate') },
  // Nora gives up after 500 ms.
  timeline: { ...timeline, untilUs: 560 * ms },
  settleUs: 3 * second,
  switches: [
    {
      id: 'mac',
      label: 'Check the order’s MAC',
      off: { knobs: { mac: false } },
      attack: ['off mac', 'slider 6'],
      round: {
        goal: 'The order is still encrypted, but it has no MAC.',
        prompt: 'Your router flips the sixth bit of the amount. Watch whether Sam notices.',
        breaks: [
          {
            ...say(
              'Your flipped bit turned the “1” into a “5”. The order still looked valid, and Sam had nothing to check it with.',
              run.counts('pizzas', 5),
              ...flipsBit,
            ),
            keyMoment: flipsWithoutKey,
          },
        ],
        cures: [
          {
            ...say(
              'Sam computed the MAC of the encrypted order again. It didn’t match the one from Nora, so he noticed your change.',
              isRejected,
              usesMac,
            ),
            keyMoment: findsWrongMac,
          },
        ],
      },
    },
    {
      id: 'certificate',
      label: 'Check Sam’s certificate',
      off: { knobs: { certificate: false } },
      attack: ['off certificate', 'action from 20ms'],
      round: {
        goal: 'Nora’s phone now trusts any public key. Become the man in the middle.',
        start: ['off certificate', 'action from 320ms'],
        prompt:
          'During “Fake key”, your router swaps each public key for its own. Drag that bar to a worse time.',
        misses: [
          say(
            'Both public keys had already passed, so your router could only throw the order away. Start earlier.',
            run.has(routerKey, 0),
            run.has(forwardedOrder, 0),
          ),
          say(
            'Both public keys had already passed your router, so you can’t read the order. Start earlier.',
            run.has(routerKey, 0),
            run.has({ type: 'sent', kind: 'order' }),
          ),
          say(
            'Nora took your key, but you had missed hers, so you share no secret. Start before her key reaches the router.',
            ...trustsRouter,
            run.has({ ...routerKey, kind: 'hello' }, 0),
          ),
        ],
        breaks: [
          {
            ...say(
              'Nora trusted your public key as Sam’s. So she shares secret B with you, and encryption and a MAC can’t stop you.',
              ...trustsRouter,
              hasCard,
            ),
            keyMoment: encryptsForRouter,
          },
        ],
        cures: [
          {
            ...say(
              'Nora’s phone saw that your key wasn’t signed as Sam’s, so it never sent her card number. The price: she can’t order.',
              run.hasFacts({ isCertificateRejected: true }),
              run.has({ type: 'sent', kind: 'order' }, 0),
            ),
            keyMoment: offersFalseKey,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'No extra pizzas, and the card stays secret',
    keptIf: not(anyOf(isForged, hasCard)),
    failures: [
      { ...say('Sam baked {pizzas} pizzas instead of 1', isForged), reaction: forged.reaction },
      { ...say('You got Nora’s card number'), reaction: { person: 'Nora', mood: 'upset', says: 'My card!' } },
    ],
  },
  price: {
    text: 'Nora gets a pizza, and a receipt in 500 ms',
    keptIf: allOf(not(bakesNothing), isConfirmed),
    failures: [
      say('No order reached Sam, so no pizza came', not(hasArrived)),
      say('Nora got no pizza', bakesNothing),
      say('Nora’s receipt was lost or too late'),
    ],
  },
  reasons: [
    {
      ...say(
        'Without a MAC, Sam couldn’t notice your flipped bit. Another fault stopped or delayed the receipt.',
        isForged,
        ...flipsBit,
        not(isConfirmed),
      ),
      keyMoment: flipsWithoutKey,
    },
    {
      ...say(
        'Nora trusted your key, so you could read her order. Another fault stopped or delayed the order or its receipt.',
        ...trustsRouter,
        hasCard,
        not(isConfirmed),
      ),
      keyMoment: encryptsForRouter,
    },
    {
      ...say('Without a MAC, Sam couldn’t tell that you had flipped a bit.', isForged, ...flipsBit),
      keyMoment: flipsWithoutKey,
    },
    {
      ...say(
        'Nora trusted your public key as Sam’s, so you share her secret key. Encryption and a MAC can’t stop you.',
        ...trustsRouter,
        hasCard,
      ),
      keyMoment: encryptsForRouter,
    },
    {
      ...say(
        'Your public key wasn’t signed as Sam’s, so Nora’s phone sent no order.',
        run.hasFacts({ isCertificateRejected: true }),
      ),
      keyMoment: offersFalseKey,
    },
    {
      ...say('Sam noticed that you had changed the encrypted order, so he rejected it.', isRejected, usesMac),
      keyMoment: findsWrongMac,
    },
    say(
      'Sam was lucky: that bit made the amount invalid, so he rejected the order. Without a MAC, another bit gets through.',
      isRejected,
    ),
    say('Sam’s crash erased the secret key, so he couldn’t read the order.', ...hasForgottenKey),
    say(
      'Your router lacked Nora’s secret key, so it threw her order away. Cryptography can’t prevent that.',
      run.has({ type: 'delivered', kind: 'order', to: 'router' }),
      run.has(forwardedOrder, 0),
    ),
    say(
      'Sam’s key didn’t reach Nora within 500 ms, so she sent no order. Cryptography can’t prevent that.',
      run.has(givingUp),
      run.has({ type: 'sent', kind: 'order' }, 0),
    ),
    say('Your fault kept the order from Sam. Cryptography can’t make a message arrive.', not(hasArrived)),
    say(
      'You changed neither the order nor a key. Try flipping a bit, or faking Sam’s key from the start.',
      bakesOne,
      isConfirmed,
    ),
    {
      ...say(
        'Nothing was changed or stolen. But cryptography can’t make Nora’s receipt arrive in time.',
        bakesOne,
        run.has(givingUp),
      ),
      keyMoment: keyMoment({ after: givingUp }, 'Nora gives up, although Sam has baked her pizza.', bakesOne),
    },
    say(
      'Nothing was changed or stolen, but Nora’s phone crashed.',
      run.has({ type: 'crashed', node: 'phone' }),
    ),
  ],
});
