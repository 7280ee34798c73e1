import { allOf, anyOf, defineSandbox, keyMoment, not, now, run, say, second, set } from '#/course/author';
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
  timeline,
  settleUs: 3 * second,
  switches: [
    { id: 'mac', label: 'MAC', off: { knobs: { mac: false } }, attack: ['off mac', 'slider 6'] },
    {
      id: 'certificate',
      label: 'Certificate check',
      off: { knobs: { certificate: false } },
      attack: ['off certificate', 'action', 'drop order 1 router>kitchen'],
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
