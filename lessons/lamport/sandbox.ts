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
const LATE_PIZZA = 'delay shop payment 140ms from 582ms to 650ms';

export default defineSandbox({
  replays: 'cook-before-paying',
  attack: ['slider 200'],
  rules: 'Try to put an effect before its cause.',
  healthy: 'Each line gets the larger number plus 1, so every arrow in the log points down.',
  scenario: withTacoAfter(100 * ms, 36 * ms),
  variant: { knobs: { 'payment-clock': 0, sort: 'number' } },
  slider: 'payment-clock',
  timeline,
  settleUs: second,
  // A switch that is off also removes those above it.
  switches: [
    {
      id: 'larger',
      label: 'Never count back',
      off: { params: { counterRule: 'received' } },
      attack: ['off larger', LATE_PIZZA],
    },
    {
      id: 'sender',
      label: 'Use received number',
      off: { params: { counterRule: 'own' } },
      attack: ['off sender', LATE_PIZZA],
    },
    {
      id: 'counter',
      label: 'Sort by counter',
      off: { knobs: { sort: 'clock' }, params: { counterRule: 'larger' } },
      attack: ['off counter', 'slider 200'],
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
