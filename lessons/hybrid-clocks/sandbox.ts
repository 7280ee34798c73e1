import {
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  not,
  now,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  backsUpPayment,
  copiesOldTime,
  hasCounted,
  isBaked,
  isBroken,
  isInaccurate,
  isUnordered,
  keepsOrderTime,
  logs,
  openingScenario,
  paidOnly,
  pullsKitchen,
} from './conditions';
import timeline from './timeline';

const isHybrid = now.params({ timestamps: 'hybrid' });
const isCopied = now.params({ timestamps: 'copied' });
const isUntouched = not(anyOf(used('slider'), disturbed('job')));
const isKitchenPulled = [isHybrid, hasCounted('kitchen'), run.counts('ahead', { atLeast: 1 })];

export default defineSandbox({
  replays: 'back-up-only-the-payment',
  attack: ['slider -200'],
  rules: 'Try to spoil the backup or a timestamp.',
  healthy: 'Each server uses the later of two times. All three steps are too late for this backup.',
  scenario: openingScenario,
  variant: { knobs: { 'payment-clock': 0 }, params: { timestamps: 'hybrid' } },
  slider: 'payment-clock',
  timeline,
  settleUs: second,
  // With both off, a server has only its wall clock.
  switches: [
    {
      id: 'own',
      label: 'Take the later time',
      off: { params: { timestamps: 'copied' } },
      attack: ['off own', 'delay shop payment 180ms'],
    },
    {
      id: 'sender',
      label: 'Send the timestamp',
      off: { params: { timestamps: 'clock' } },
      attack: ['off sender', 'slider -200'],
    },
  ],
  guarantee: {
    text: 'Consistent backup, timestamps within 200 ms',
    keptIf: not(anyOf(isBroken, isInaccurate)),
    failures: [
      { ...say('The backup had a payment without its order', isBroken), reaction: paidOnly.reaction },
      say('A timestamp was {errorMs} ms too early'),
    ],
  },
  price: {
    text: 'Nora gets her pizza',
    covers: ['every step is logged'],
    keptIf: isBaked,
    failures: [say('Nora got no pizza')],
  },
  reasons: [
    {
      ...say(
        'Payment’s slow clock stamped the payment before its order. And the order was lost on its way to Kitchen.',
        isBroken,
        not(isBaked),
      ),
      keyMoment: backsUpPayment,
    },
    {
      ...say(
        'Payment only copied Shop’s time, which doesn’t advance while a message travels. Then the order was lost on its way.',
        isInaccurate,
        isCopied,
        not(isBaked),
      ),
      unreached: 'The sample lacks it: off own, late job 1 shop>payment 200ms, crash kitchen.',
    },
    {
      ...say(
        'Payment used only its own slow clock, so the payment got an earlier timestamp than its order.',
        isBroken,
      ),
      keyMoment: backsUpPayment,
    },
    {
      ...say(
        'The servers only copied Shop’s time, which doesn’t advance while a message travels.',
        isInaccurate,
        isCopied,
      ),
      keyMoment: copiesOldTime,
    },
    say(
      'Shop was down, so it never took the order. No clock can help with that, but the backup is consistent.',
      isUnordered,
    ),
    say(
      'The order was lost on its way. No clock can help with that, but the backup is consistent.',
      not(isBaked),
    ),
    say(
      'No clock was wrong, and no message was late. Try making Payment’s clock slow, or fast.',
      isUntouched,
    ),
    {
      ...say(
        'The backup is consistent, but Kitchen took Payment’s time, {ahead} ms ahead of its own clock.',
        ...isKitchenPulled,
      ),
      keyMoment: pullsKitchen,
    },
    say(
      'By luck, the order was quick. Each step copied Shop’s time, so “baked” is {errorMs} ms too early.',
      isCopied,
    ),
    {
      ...say(
        'Payment’s clock wasn’t past the order’s time. So Payment took that time, and its counter put “paid” after the order.',
        hasCounted('payment'),
      ),
      keyMoment: keepsOrderTime,
    },
    say(
      'Kitchen’s clock showed exactly the payment’s time, so the counter put “baked” after it.',
      hasCounted('kitchen'),
    ),
    {
      ...say('Each clock was already past the sender’s timestamp, so no counter was needed.', isHybrid),
      keyMoment: keyMoment(
        { after: logs('payment') },
        'Payment’s clock is past the order’s time, so Payment uses it.',
        not(hasCounted('payment')),
      ),
    },
    say(
      'By luck, this backup is consistent. The payment is stamped before its order, so a later backup could end between them.',
      run.counts('time of payment', { atMost: 1099 }),
    ),
    say('By luck, no wall clock was slow enough to stamp a step into this backup.'),
  ],
});
