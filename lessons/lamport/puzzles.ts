import {
  bothWays,
  constantLatency,
  definePuzzles,
  delay,
  goal,
  inFlight,
  keyMoment,
  message,
  ms,
  now,
  run,
  say,
  second,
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
  isMisplaced,
  isPaymentEarly,
  JOBS,
  logs,
  losesMessage,
  missesOrder,
  paidFirst,
  withoutDoor,
  withTacoAfter,
} from './conditions';
import timeline from './timeline';

const hasCounter = (node: string, number: number) => now.node(node, { state: { number } });

const setLatency = (latencyMs: number) =>
  bothWays('payment', 'shop', 'kitchen').map((link) => ({ ...link, rules: constantLatency(latencyMs * ms) }));

const countFrom = (counterRule: string, label: string) => ({
  id: counterRule,
  label,
  variant: { knobs: { sort: 'number' }, params: { counterRule } },
});

export default definePuzzles(
  {
    kind: 'live',
    id: 'cook-before-paying',
    title: 'Make the log blame Kitchen',
    situation:
      'Orders go from Shop to Payment to Kitchen. Each server logs its step with the time on its own clock. You merge the logs, sorted by time.',
    rules: 'Make the log show “cooked” before “paid”.',
    concept: 'An effect before its cause',
    hints: [
      'You can’t change what happens first. Can you change the time that “paid” gets in the log?',
      'The pizza is cooked at 680 ms. Payment’s clock must show more than that, 40 ms earlier.',
    ],
    scenario: withTacoAfter(100 * ms, 36 * ms),
    variant: { knobs: { 'payment-clock': 0 } },
    healthy: 'All is well: each arrow in the log points down, from a cause to its effect.',
    slider: 'payment-clock',
    timeline,
    settleUs: second,
    goal: [isCookedFirst],
    solution: ['slider 200'],
    outcomes: [
      cookedFirst,
      paidFirst,
      { when: [hasAllLines], text: 'Causes still come first', status: 'ok' },
      { when: [isInOrder], text: 'Lines are missing', status: 'degraded' },
    ],
    explanations: JOBS.map((job) => ({
      ...say(
        `Kitchen did nothing wrong. Payment’s fast clock moved the ${job}’s “paid” down the log.`,
        isMisplaced('kitchen', job),
      ),
      keyMoment: cooksTooEarly(job),
    })),
    misses: [
      say(
        'Payment’s slow clock moved “paid” up, which is false too. Can you move it below “cooked”?',
        isPaymentEarly,
      ),
      say(
        'Your fault stopped an order. That removes lines, but moves none. What decides where a line goes?',
        losesMessage,
      ),
      say(
        'Shop took no orders while it was down. That removes lines, but moves none. What decides where a line goes?',
        missesOrder,
      ),
      say('Your fault changed no clock, so each effect still got a later time than its cause.', isClockRight),
      say(
        'The pizza took {gap} to reach Kitchen, and Payment’s clock wasn’t ahead by more than that.',
        run.inOrder(logs('payment', 'pizza'), logs('kitchen', 'pizza')),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'number-the-lines',
    title: 'Put the log in order',
    situation:
      'Three servers log each order, and Payment’s clock is 200 ms fast. They could number their lines instead. Each knows its own last number, and receives the sender’s with each order.',
    rules: 'Give every line a larger stamp than its cause, and keep each server’s own lines in order.',
    concept: 'Lamport clock',
    hints: [
      'Payment’s last line has a 3, and a late order brings a 1. What must the next line get? And if it brings a 7?',
    ],
    scenario: withTacoAfter(20 * ms, 12 * ms),
    timeline: { ...timeline, untilUs: 700 * ms },
    variant: { knobs: { 'payment-clock': 200 }, rules: setLatency(10) },
    choices: [
      {
        label: 'Stamp a line with',
        options: [
          countFrom('own', 'Own + 1'),
          countFrom('received', 'Received + 1'),
          countFrom('larger', 'The larger + 1'),
          { id: 'clock', label: 'A 10× better clock', variant: { knobs: { 'payment-clock': 20 } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Fast network',
        failures: [
          say(
            'Payment’s clock is only 20 ms fast, but a message now takes 10 ms. The faster the network, the better the clocks must be.',
            isCookedFirst,
          ),
          say(
            'All three pizza lines got a 1, so the numbers don’t say which came first. What does Payment need to know from Shop?',
            run.violates('Lamport timestamps follow causes'),
          ),
        ],
        success: 'Each line got a larger number than the message that caused it, without any wall clock.',
        keyMoments: [cooksTooEarly('pizza'), ignoresShop, countsOn],
      },
      {
        title: 'Late pizza',
        variant: {
          rules: setLatency(30),
          script: [inFlight(delay(message('shop', 'payment', 'job'), 30 * ms), ms)],
        },
        failures: [
          say(
            'The taco was Shop’s line 2, but Payment’s line 1. Payment ignored the 2, so “paid” sorts before “ordered”.',
            isPaymentEarly,
            ignoresMessages,
          ),
          say(
            'Payment gave the taco a 3, and then the late pizza a 2. So the log says that the pizza was paid first, which is false.',
            isPaymentEarly,
          ),
        ],
        success:
          'The pizza came late, but no stamp went back: each is larger than the sender’s stamp, and than its server’s last stamp.',
        keyMoments: [
          ignoresShop,
          countsBackAt('payment', 'Payment'),
          keyMoment(
            { after: logs('payment', 'pizza') },
            'The pizza is paid after the taco, and gets the larger stamp.',
            run.inOrder(logs('payment', 'taco'), logs('payment', 'pizza')),
            isInOrder,
          ),
        ],
      },
    ],
    outcomes: [
      { when: [isByClock, isCookedFirst], text: 'Cooked, then paid', status: 'violated' },
      { when: [ignoresMessages, isPaymentEarly], text: 'Paid, then ordered', status: 'violated' },
      { when: [ignoresMessages, isInOrder], text: 'Equal numbers', status: 'violated' },
      { when: [isPaymentEarly], text: 'Counter went back', status: 'violated' },
      { when: [isInOrder], text: 'In order', status: 'ok' },
    ],
    explanation:
      'A new line comes after two others: the line that caused it, and its server’s last line. The larger number plus 1 is above both. This logical clock, a Lamport clock, needs no wall clock.',
  },
  {
    kind: 'break',
    id: 'count-to-six',
    replaces: ['door-four'],
    title: 'Make Kitchen count to 6',
    situation:
      'Two orders go from Shop to Payment to Kitchen, carrying the sender’s counter. The receiver takes the larger of that and its own counter, adds 1, and logs the result.',
    rules: 'Get Kitchen’s counter to 6. You choose which message arrives next.',
    concept: 'Happened before',
    hints: [
      'The receiver takes the larger counter, and adds 1. What happens if a small counter arrives after a large one?',
      'One order can overtake the other, and there are two links on which that can happen.',
    ],
    scenario: withoutDoor,
    variant: { knobs: { sort: 'number', 'payment-clock': 0 } },
    // Both orders wait between Shop and Payment.
    network: { holds: ['job'], untilUs: 2 * second, opening: ['wait', 'wait'] },
    goals: [goal('Kitchen’s counter is 6', 'Kitchen didn’t count to 6', hasCounter('kitchen', 6))],
    outcomes: [
      {
        when: [hasCounter('kitchen', 6)],
        decidedBy: [{ type: 'delivered', kind: 'job', to: 'kitchen' }],
        text: 'Reordered twice: Kitchen counts to 6',
        status: 'ok',
      },
      {
        when: [hasAllLines],
        decidedBy: [{ type: 'delivered', kind: 'job', to: 'kitchen' }],
        text: 'Longest path: {number of kitchen} lines, not 6',
        status: 'ok',
      },
      {
        when: [run.counts('lines', { atMost: 5 })],
        text: 'An order never reached Kitchen',
        status: 'degraded',
      },
    ],
    explanations: [
      say(
        'You put all six events on one path: each follows the last on the same server, or through a message. A Lamport timestamp counts the longest such path, not time. You reordered messages twice, and causes still sort before effects.',
      ),
    ],
    deadEnds: [
      say(
        'Payment got the smaller number first, so it will reach only 3. Kitchen can add only 2 to that.',
        hasCounter('payment', 2),
      ),
      say(
        'Kitchen is at 4, and the pizza will bring only a 4. So Kitchen will end at 5.',
        hasCounter('kitchen', 4),
      ),
    ],
  },
);
