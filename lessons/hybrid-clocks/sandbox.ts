import {
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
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
  // A knob overrides a param, so with both off, a server has only its wall clock.
  switches: [
    {
      id: 'sender',
      label: 'Send the timestamp',
      off: { knobs: { timestamps: 'clock' } },
      attack: ['off sender', 'slider -200'],
      round: {
        goal: 'Messages carry no timestamp, so each server has only its wall clock.',
        prompt: 'Payment’s clock is slow. Watch which steps land in the backup.',
        cures: [
          {
            ...say(
              'The order brought Shop’s 1,100, so Payment stamped “1,100 + 1”. The payment stayed out of the backup, like its order.',
              run.counts('time of payment', 1100),
              run.counts('count of payment', 1),
              run.counts('saved', 0),
            ),
            keyMoment: keepsOrderTime,
          },
        ],
      },
    },
    {
      id: 'own',
      label: 'Take the later time',
      off: { params: { timestamps: 'copied' } },
      attack: ['off own', 'late job 1 payment>kitchen 170ms'],
      round: {
        goal: 'Servers only copy the sender’s time. Get a timestamp over 200 ms too early.',
        start: ['off own', 'late job 1 payment>kitchen 10ms'],
        prompt: 'Kitchen bakes when the pizza order arrives. Drag the head of the arrow to Kitchen.',
        // The backup plays no part here.
        timeline: {
          ...timeline,
          untilUs: 1_400 * ms,
          marks: Object.keys(timeline.lanes).flatMap((node) => [
            { on: logs(node), label: '{text} {l:ms} + {c}', when: [hasCounted(node)] },
            { on: logs(node), label: '{text} {l:ms}' },
          ]),
        },
        misses: [
          say(
            'Kitchen copied Shop’s 1,100, which was only {errorMs} ms too early. Make the order later.',
            run.counts('time of kitchen', 1100),
            not(isInaccurate),
          ),
        ],
        breaks: [
          {
            ...say(
              'A copied time stands still while its message travels. So “baked” got Shop’s 1,100, however late it happened.',
              isInaccurate,
              run.counts('time of kitchen', 1100),
            ),
            keyMoment: copiesOldTime,
          },
        ],
        cures: [
          {
            ...say(
              'Kitchen’s own clock was later than the message’s time, so Kitchen used its clock. “Baked” got the true time.',
              isBaked,
              not(hasCounted('kitchen')),
              run.counts('errorMs', 0),
            ),
            keyMoment: keyMoment(
              { after: logs('kitchen') },
              'The message’s time is old, so Kitchen uses its own clock.',
              isBaked,
              not(hasCounted('kitchen')),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Backup is whole, times within 200 ms',
    keptIf: not(anyOf(isBroken, isInaccurate)),
    failures: [
      { ...say('Backup: a payment without its order', isBroken), reaction: paidOnly.reaction },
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
    say(
      'Payment only copied Shop’s time, which doesn’t advance while a message travels. Then the order was lost on its way.',
      isInaccurate,
      isCopied,
      not(isBaked),
    ),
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
