import {
  anyOf,
  choice,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  param,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  cookedFirst,
  cooksTooEarly,
  countsBackAt,
  countsOn,
  hasAllLines,
  ignoresMessages,
  ignoresShop,
  isByClock,
  isClockRight,
  isCookedFirst,
  isInOrder,
  isPaymentEarly,
  JOBS,
  logs,
  losesMessage,
  missesOrder,
  withTacoAfter,
} from './conditions';
import timeline from './timeline';

const copiesNumbers = now.params({ counterRule: 'received' });
const countsBack = [copiesNumbers, not(isInOrder)];
const isNotAboveCause = run.violates('Lamport timestamps follow causes');
const isConfused = anyOf(not(isInOrder), isNotAboveCause);
const isUntouched = not(anyOf(used('slider'), disturbed('job')));
const STOPPED_ORDER = 'Your fault also stopped an order.';
const tacoIsCookedFirst = run.inOrder(logs('kitchen', 'taco'), logs('kitchen', 'pizza'));
const LATE_PIZZA = 'late job 1 payment>kitchen 140ms';
/** With counters, an arrow would show only its number. */
const namedOrders = {
  ...timeline,
  untilUs: 860 * ms,
  arrows: JOBS.map((job) => ({
    on: { type: 'sent', kind: 'job', contains: job } as const,
    label: job,
    isDeciding: job === 'pizza',
  })),
};
const shop = withTacoAfter(100 * ms, 36 * ms);
const counterRule = choice('counter-rule', 'Add 1 to', param('counterRule'), {
  options: { larger: 'The larger number', own: 'Its own number' },
  default: 'larger',
});

export default defineSandbox({
  replays: 'cook-before-paying',
  attack: ['slider 200'],
  rules: 'Try to put an effect before its cause.',
  healthy: 'Each line gets the larger number plus 1, so every arrow in the log points down.',
  scenario: { ...shop, knobs: [...shop.knobs, counterRule] },
  variant: { knobs: { 'payment-clock': 0, sort: 'number' } },
  slider: 'payment-clock',
  timeline,
  settleUs: second,
  // A knob overrides a param, so without counters in the log, the other two switches change nothing.
  switches: [
    {
      id: 'counter',
      label: 'Sort by counter',
      off: { knobs: { sort: 'clock', 'counter-rule': 'larger' } },
      attack: ['off counter', 'slider 200'],
      round: {
        goal: 'The log is sorted by wall clocks, not by counters.',
        prompt: 'Payment’s clock is wrong. Watch where “paid” lands in the log.',
        cures: [
          {
            ...say(
              'Payment’s clock was still wrong, but the log ignored it. The pizza’s lines got 1, 2 and 3: ordered, paid, cooked.',
              not(isClockRight),
              isInOrder,
              hasAllLines,
              not(disturbed('job')),
            ),
            keyMoment: countsOn,
          },
        ],
      },
    },
    {
      id: 'larger',
      label: 'Take the larger number',
      off: { params: { counterRule: 'received' } },
      attack: ['off larger', LATE_PIZZA],
      round: {
        goal: 'Servers ignore their own number. Make Kitchen count back.',
        start: ['off larger', 'late job 1 payment>kitchen 10ms'],
        prompt: 'Each server adds 1 to the number that it receives. Drag the head of the pizza’s arrow.',
        timeline: namedOrders,
        misses: [
          say(
            'The pizza’s 2 still reached Kitchen before the taco’s 3, so Kitchen counted up. Make the pizza later.',
            run.inOrder(logs('kitchen', 'pizza'), logs('kitchen', 'taco')),
          ),
        ],
        breaks: [
          {
            ...say(
              'Kitchen was at 4 when the late pizza brought a 2, and it logged 3. So its last line sorts above its first.',
              tacoIsCookedFirst,
              run.counts('number of kitchen', 3),
            ),
            keyMoment: countsBackAt('kitchen', 'Kitchen'),
          },
        ],
        cures: [
          {
            ...say(
              'Kitchen’s own 4 was larger than the late pizza’s 2, so it added 1 to the 4, and logged 5. Its lines stayed in order.',
              tacoIsCookedFirst,
              run.counts('number of kitchen', 5),
            ),
            keyMoment: keyMoment(
              { after: logs('kitchen', 'pizza') },
              'Kitchen adds 1 to its own 4, not to the pizza’s 2.',
              run.counts('number of kitchen', 5),
            ),
          },
        ],
      },
    },
    {
      id: 'sender',
      label: 'Use the received number',
      off: { params: { counterRule: 'own' } },
      attack: ['off sender', LATE_PIZZA],
      round: {
        goal: 'Servers ignore the received number, and count alone.',
        prompt: 'The pizza is late again. Watch the numbers of the taco’s three lines.',
        timeline: namedOrders,
        breaks: [
          {
            ...say(
              'The taco was Payment’s second line, but Kitchen’s first. So its “cooked” got a 1, and sorts above its “paid”.',
              isNotAboveCause,
              tacoIsCookedFirst,
              run.counts('number of kitchen', 2),
            ),
            keyMoment: keyMoment(
              { after: logs('kitchen', 'taco') },
              'Kitchen ignores the taco’s 2, so “cooked” gets only a 1.',
              run.counts('number of kitchen', 1),
            ),
          },
        ],
        cures: [
          {
            ...say(
              'The taco brought Payment’s 3, so Kitchen jumped from 0 to 4. That put “cooked” after “paid”.',
              isInOrder,
              tacoIsCookedFirst,
              run.counts('number of payment', 3),
              run.counts('number of kitchen', 5),
            ),
            keyMoment: keyMoment(
              { after: logs('kitchen', 'taco') },
              'Kitchen adds 1 to the taco’s 3, so “cooked” gets a 4.',
              run.counts('number of kitchen', 4),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'The log puts each effect after its cause',
    keptIf: not(isConfused),
    failures: [
      { ...say('The log said: cooked, then paid', isByClock, isCookedFirst), reaction: cookedFirst.reaction },
      say('The log said: paid, then ordered', isByClock, isPaymentEarly),
      say('A counter went back', ...countsBack),
      say('An effect wasn’t numbered after its cause'),
    ],
  },
  price: {
    text: 'The pizza and the taco are both cooked',
    covers: ['every step is logged'],
    keptIf: hasAllLines,
    failures: [say('An order was never cooked')],
  },
  reasons: [
    say(
      `Payment’s clock was wrong by more than an order’s trip between two servers. ${STOPPED_ORDER}`,
      isByClock,
      not(isInOrder),
      not(hasAllLines),
    ),
    say(
      `A server didn’t add 1 to the larger of its own number and the received one. ${STOPPED_ORDER}`,
      not(isByClock),
      isConfused,
      not(hasAllLines),
    ),
    {
      ...say('Payment’s clock was fast by more than an order’s trip to Kitchen.', isByClock, isCookedFirst),
      keyMoment: cooksTooEarly('pizza'),
    },
    {
      ...say('Payment’s clock was slow by more than an order’s trip from Shop.', isByClock, isPaymentEarly),
      keyMoment: keyMoment(
        { after: { type: 'persisted', key: 'log', node: 'payment' } },
        'Payment’s slow clock puts “paid” above its own “ordered”.',
        isPaymentEarly,
      ),
    },
    {
      ...say(
        'The late pizza brought a 1, and Payment added 1 to that, although it was at 3.',
        ...countsBack,
        isPaymentEarly,
      ),
      keyMoment: countsBackAt('payment', 'Payment'),
    },
    {
      ...say(
        'A late order brought a small number, and Kitchen added 1 to that instead of to its own.',
        ...countsBack,
      ),
      keyMoment: countsBackAt('kitchen', 'Kitchen'),
    },
    {
      ...say(
        'Each server counted only its own lines. Without a larger number, an effect could sort before its cause.',
        ignoresMessages,
        isNotAboveCause,
      ),
      keyMoment: ignoresShop,
    },
    say('No counter can bring back a lost message. But no line is above its cause.', losesMessage),
    say('Shop took no orders while it was down. But no line is above its cause.', missesOrder),
    say(
      'No clock was wrong, and no message was late. Try the slider, or let the taco overtake the pizza.',
      isUntouched,
    ),
    say(
      'By luck, all wall clocks were right, and a delay alone can’t put an effect first.',
      isByClock,
      isClockRight,
    ),
    {
      ...say('By luck, the messages took long enough to hide the clock’s error.', isByClock),
      keyMoment: keyMoment(
        { after: logs('kitchen', 'pizza') },
        'The pizza is slow enough for its three lines to stay in order.',
        isInOrder,
      ),
    },
    say('By luck, neither message overtook the other, so no server got an old number.', copiesNumbers),
    {
      ...say(
        'Each line got a larger number than its cause, and than its server’s last line. No wall clock took part.',
      ),
      keyMoment: countsOn,
    },
  ],
});
