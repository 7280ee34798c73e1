import {
  adapt,
  definePuzzles,
  delay,
  goal,
  inFlight,
  keyMoment,
  message,
  ms,
  not,
  now,
  range,
  run,
  say,
  second,
  withoutNodes,
} from '#/course/author';
import {
  backsUpPayment,
  copiesOldTime,
  hasCounted,
  isBaked,
  isBroken,
  isInaccurate,
  isPaid,
  isSaved,
  isUnordered,
  keepsOrderTime,
  logs,
  openingScenario,
  paidOnly,
  pullsKitchen,
  scenario,
} from './conditions';
import shop from './scenario';
import timeline from './timeline';

const orderAt = (atMs: number) => ({
  id: `order-${atMs}`,
  at: atMs * ms,
  node: 'shop',
  op: { f: 'order', value: 'pizza' },
});

const hasCountedToTwo = run.counts('highest count of payment', { atLeast: 2 });
const isCounterZero = run.counts('count of payment', 0);
const isBakedInTime = run.counts('clock of kitchen', { atMost: 1200 });
const shopIsDown = say('Shop was down, so it never took the order. Let the order through.', isUnordered);

export default definePuzzles(
  {
    kind: 'live',
    id: 'back-up-only-the-payment',
    replaces: ['back-up-a-payment'],
    title: 'Back up a payment with no order',
    situation:
      'At 1,100 ms, Nora orders a pizza. Three servers stamp its steps (ordered, paid, baked) with their own clocks. The backup has all steps stamped up to 1,000 ms.',
    rules: 'Back up Nora’s payment, but not her order.',
    concept: 'Inconsistent snapshot',
    hints: ['The backup sees only timestamps. What must Payment’s clock show when Nora pays?'],
    scenario: openingScenario,
    variant: { knobs: { 'payment-clock': 0 } },
    healthy: 'All three steps are too late for the backup.',
    slider: 'payment-clock',
    timeline,
    settleUs: second,
    goal: [isBroken],
    solution: ['slider -200'],
    outcomes: [
      paidOnly,
      { when: [not(isPaid)], text: 'Nothing was paid', status: 'degraded' },
      { when: [not(isBaked)], text: 'Paid, but never baked', status: 'degraded' },
      { when: [isPaid], text: 'The backup has no payment', status: 'ok' },
    ],
    explanations: [
      {
        ...say('A slow clock stamped “paid” before “ordered”. The backup ends between them.'),
        keyMoment: backsUpPayment,
      },
    ],
    misses: [
      shopIsDown,
      say('Your fault kept the order from Payment, so there is no payment to back up.', not(isPaid)),
      say(
        'Your fault kept the order from Kitchen, but “paid” already had its timestamp by then.',
        not(isBaked),
      ),
      say(
        'Your fault changed no clock, so “paid” was stamped {overshoot of payment} ms too late for the backup.',
        now.node('payment', { offsetUs: 0 }),
      ),
      say(
        'The payment now looks older than its order, but it is still {overshoot of payment} ms too late for the backup.',
        run.counts('time of payment', { atMost: 1099 }),
      ),
      say('Payment’s clock stamped “paid” {overshoot of payment} ms too late for the backup.'),
    ],
    harderGoal: {
      id: 'move-the-edge',
      text: 'Break the backup with a fast clock instead.',
      when: [isBroken],
      system: {
        scenario: adapt(scenario, {
          knobs: { backup: { label: 'Back up to', kind: range(940, 1340, 20, 'ms') } },
          stop: { atUs: timeline.untilUs },
        }),
        variant: { knobs: { 'payment-clock': 120 } },
        slider: 'backup',
        // The slider moves the backup's edge on the stage, which lanes would hide on a phone.
        timeline: undefined,
      },
      start: ['slider 1020'],
      prompt:
        'Payment’s clock is now 120 ms fast. Move the slider until the backup has a step without its cause.',
      hint: 'Each arrow leads from a cause to its effect. Which arrow points backwards now?',
      solution: ['slider 1220'],
      outcomes: [
        { when: [isBroken], text: 'Baked, but never paid', status: 'violated' },
        { when: [not(isBroken)], text: 'This backup makes sense', status: 'ok' },
      ],
      explanations: [
        {
          ...say(
            'Payment’s fast clock made the second arrow point backwards. A backup breaks if its edge cuts such an arrow.',
          ),
          keyMoment: keyMoment(
            { after: logs('kitchen') },
            '“Baked” lands in the backup, but its payment stays outside.',
            isSaved('kitchen'),
            not(isSaved('payment')),
          ),
        },
      ],
      misses: [
        say('It has all three steps, so no cause is missing.', isSaved('payment')),
        say(
          'It has an order without its payment. That is fine: the shop really was in that state.',
          isSaved('shop'),
        ),
        say('It ends {overshoot of shop} ms before the order, so it has none of the steps.'),
      ],
    },
  },
  {
    kind: 'defend',
    id: 'repair-the-backup',
    replaces: ['beat-the-hybrid-clock', 'missed-pizza'],
    title: 'Repair the backup',
    situation:
      'A backup takes every line stamped up to 1,000 ms, but Payment’s clock is 200 ms slow. A server knows two times: its own clock’s, and the sender’s timestamp in the message.',
    rules: 'Never back up a step without its cause, and keep every timestamp within 200 ms of the real time.',
    concept: 'Hybrid logical clock',
    hints: ['When is the sender’s time the better one, and when is the server’s own clock?'],
    scenario: { ...scenario, tryStartUs: 970 * ms },
    timeline: { ...timeline, untilUs: 1_420 * ms },
    choices: [
      {
        label: 'Your fix',
        options: [
          { id: 'move', label: 'Backup as of 1,100 ms', variant: { knobs: { backup: 1100 } } },
          { id: 'later', label: 'Later of the two times', variant: { params: { timestamps: 'hybrid' } } },
          { id: 'sender', label: 'Use the sender’s time', variant: { params: { timestamps: 'copied' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Order at 1,140',
        variant: { workload: [orderAt(1140)] },
        failures: [
          say(
            'The payment still gets an earlier timestamp than its order. Wherever the backup ends, it can fall between such a pair.',
            isBroken,
          ),
        ],
        success:
          'Payment’s clock showed 980, which is inside the backup. But Payment used the order’s later time, so both stay outside.',
        keyMoments: [backsUpPayment, keepsOrderTime],
      },
      {
        title: 'Slow message',
        variant: {
          workload: [orderAt(980)],
          script: [inFlight(delay(message('payment', 'kitchen', 'job'), 300 * ms), ms)],
        },
        failures: [
          say(
            'The pizza was baked at 1,360 ms, but stamped with 980. If servers only copy the sender’s time, that time never advances.',
            isInaccurate,
          ),
        ],
        success:
          'The backup has the payment and its order. Kitchen’s own clock was later than the old message, so “baked” has the right time.',
        keyMoments: [
          copiesOldTime,
          keyMoment(
            { after: logs('kitchen') },
            'The message is old, so Kitchen’s own clock has the better time.',
            not(hasCounted('kitchen')),
          ),
        ],
      },
    ],
    outcomes: [
      { ...paidOnly, text: 'Paid, not ordered' },
      { when: [isInaccurate], text: '{errorMs} ms wrong', status: 'degraded' },
      { when: [not(isBroken)], text: 'Consistent', status: 'ok' },
    ],
    explanation:
      'The sender’s time keeps an effect after its cause, and the server’s own clock keeps it near the real time. A hybrid logical clock takes the later of the two, which does both.',
  },
  {
    kind: 'break',
    id: 'count-up-and-reset',
    title: 'Raise the counter, then reset it',
    situation:
      'Payment stamps each order with time + counter. If its slow clock is later than every timestamp that it has seen, it uses that time + 0. Otherwise, it adds 1 to the latest timestamp’s counter.',
    rules: 'Make Payment’s counter reach 2, and then return to 0. You choose when each order arrives.',
    concept: 'The counter of a hybrid clock',
    hints: [
      'The counter keeps growing only while no later time arrives. Which order should Payment get first?',
      'For a 0, Payment’s clock must be later than all timestamps that it has seen. Keep one old order until then.',
    ],
    scenario: {
      ...withoutNodes(shop, 'kitchen'),
      scene: 'counter',
      durable: { shop: { task: { text: 'ordered', next: 'payment' } }, payment: { task: { text: 'paid' } } },
      workload: [1100, 1120, 1140, 1400].map(orderAt),
    },
    variant: { knobs: { timestamps: 'hybrid' } },
    network: { holds: ['job'], untilUs: 1_400 * ms, opening: ['wait', 'wait', 'wait'] },
    goals: [
      goal('The counter reaches 2', 'The counter didn’t reach 2', hasCountedToTwo),
      goal('Then it returns to 0', 'The counter didn’t return to 0', hasCountedToTwo, isCounterZero),
    ],
    outcomes: [
      {
        when: [hasCountedToTwo, isCounterZero],
        decidedBy: [{ type: 'delivered', kind: 'job' }],
        text: 'The counter went 1, 2, 0',
        status: 'ok',
      },
      { when: [hasCountedToTwo], text: 'The counter ended at {count of payment}', status: 'ok' },
      { when: [not(hasCountedToTwo)], text: 'The counter stayed below 2', status: 'ok' },
    ],
    explanations: [
      say(
        'While Payment’s clock showed 940, only the counter could make each timestamp later than the last. At 1,200, the clock was later than all timestamps that Payment had seen, so the counter returned to 0.',
      ),
    ],
    deadEnds: [
      say(
        'Payment has now seen 1,400, but its clock shows only 1,200. So it must keep counting.',
        run.counts('time of payment', 1400),
      ),
      say(
        'No old order is left. The next order will bring 1,400, which is again later than Payment’s clock.',
        hasCountedToTwo,
      ),
      say(
        'You waited too early. The clock must advance after the counter reaches 2, and you can wait only once.',
        run.counts('time of shop', 1400),
      ),
      say(
        'That order brought a later time, so the counter started again at 1. Too few old orders are left.',
        run.counts('lines', 5),
      ),
      say('Every other order brings a later time, which restarts the counter at 1. Try a newer order first.'),
    ],
  },
  {
    kind: 'live',
    id: 'leave-out-the-pizza',
    title: 'Keep a pizza out of the backup',
    situation:
      'Three servers have hybrid clocks: each uses the later of its own time and the sender’s. The backup takes every line stamped up to 1,200 ms.',
    rules: 'Let Kitchen bake the pizza by 1,200 ms, but keep “baked” out of the backup.',
    concept: 'One fast clock pulls the others',
    hints: ['When does Kitchen use another time than its own? Where does that time come from?'],
    scenario,
    variant: { knobs: { 'payment-clock': 0, timestamps: 'hybrid', backup: 1200 } },
    healthy: 'All is well: the pizza is baked at 1,180 ms, and the backup has all three steps.',
    slider: 'payment-clock',
    timeline,
    settleUs: second,
    goal: [isBaked, isBakedInTime, not(isSaved('kitchen'))],
    solution: ['slider 200'],
    outcomes: [
      { when: [not(isBaked)], text: 'The pizza wasn’t baked', status: 'degraded' },
      { when: [isSaved('kitchen')], text: 'The backup has “baked”', status: 'ok' },
      {
        when: [isBakedInTime],
        text: 'Baked in time, but left out',
        status: 'degraded',
        reaction: { person: 'Nora', mood: 'annoyed', says: 'But it was baked!' },
      },
      { when: [isBaked], text: 'Baked after 1,200 ms', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'Kitchen took the time from Payment’s fast clock, so its timestamp is {ahead} ms in the future.',
        ),
        keyMoment: pullsKitchen,
      },
    ],
    misses: [
      shopIsDown,
      say('Your fault kept the order from Kitchen, so there was nothing to bake.', not(isBaked)),
      say(
        'The order reached Kitchen late, so the backup is right to leave it out. Can only its timestamp be late?',
        not(isBakedInTime),
      ),
      say(
        'Kitchen took the time from Payment’s message, but that time is still inside the backup. Make it later.',
        hasCounted('kitchen'),
      ),
      say(
        'Kitchen’s own clock was later than the time in the message, so Kitchen used its clock. Can you reverse that?',
      ),
    ],
  },
);
