import {
  anyOf,
  definePuzzles,
  goal,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  sayMissed,
  sayTiming,
  sliderChoice,
  used,
  withoutNodes,
} from '#/course/author';
import {
  addressesLost,
  hasAllPizzas,
  hasLostAddress,
  hasStoppedApp,
  hasTimeout,
  isNewNameEarly,
  isOldNameLate,
  lastOldOrder,
  liveRename,
  losesOrder,
  lostAddress,
  newNameArrives,
  noneLost,
  oldNameArrives,
  oldNameRemoved,
  pizzasMissing,
  readsBothNames,
  samReads,
  withPhoneLink,
} from './rename';
import scenario, { fiveOrders, withDeployTimes } from './scenario';
import timeline from './timeline';

const withoutWebShop = {
  ...scenario,
  nodes: scenario.nodes.filter(({ id }) => id !== 'web'),
  links: scenario.links.slice(0, 1),
  workload: [],
  knobs: scenario.knobs.filter(({ id }) => id === 'dual-read'),
  primaryKnobs: ['dual-read'],
};
const together = { ...withDeployTimes(3, 3, 3), params: fiveOrders };

const phoneOnly = {
  ...withoutNodes(withPhoneLink, 'web'),
  knobs: withPhoneLink.knobs.filter(({ id }) => id !== 'web-deploys'),
};
const sendsOrder = (message: number) => ({ type: 'sent', kind: 'order', message }) as const;
const lastOld = lastOldOrder('phone');
const firstNew = { ...lastOld, message: 4 };
const isOvertaken = run.inOrder(firstNew, lastOld);
/** An earlier order that is late may arrive after the last one, and be the nearer miss. */
const isAboutLastOld = anyOf(not(used('late')), used('late order 3'));
const keyMoments = [newNameArrives, oldNameArrives, readsBothNames];

const addedTooLate = say(
  'An order with “deliverTo” arrived before Sam could read that name. Who must go first?',
  ...isNewNameEarly,
);

export default definePuzzles(
  {
    kind: 'live',
    id: 'lose-an-address',
    title: 'Make a pizza lose its address',
    situation:
      'Two apps send orders to Sam’s kitchen. After 3 s, all three get new code at exactly the same moment: the field “address” becomes “deliverTo”.',
    rules: 'Make Sam bake a pizza whose address he can’t read.',
    concept: 'Old messages outlive old code',
    hints: [
      'The new code changes the apps and the kitchen. Where else can the old name be?',
      'Keep an order on its way while the code changes.',
    ],
    ...liveRename,
    variant: together,
    healthy: 'All is well: all three change the name together, and every pizza has an address.',
    goal: [hasLostAddress],
    solution: ['slider 1.7'],
    outcomes: [...addressesLost, pizzasMissing, noneLost],
    explanations: [
      {
        ...say(
          'An order was sent with the old name, and arrived {gap} after Sam’s code changed. He still confirmed it.',
          isOldNameLate,
          run.inOrder(lostAddress, sendsOrder(4)),
        ),
        keyMoment: keyMoment(
          { before: oldNameRemoved },
          'The code is about to change, and an “address” is on its way.',
          samReads(true, false),
          now.waiting('order'),
        ),
      },
      {
        ...say(
          'An order was sent with the old name, and arrived when Sam read only the new one. He still confirmed it.',
          isOldNameLate,
        ),
        keyMoment: keyMoment(
          { after: oldNameRemoved },
          'Sam now reads only “deliverTo”, but an “address” is on its way.',
          samReads(false, true),
          now.waiting('order'),
        ),
      },
    ],
    misses: [
      say(
        'An order that never reaches Sam can’t be misread. Can one arrive at a bad moment instead?',
        losesOrder,
      ),
      say('A crashed app sends nothing, and Sam can only misread an order that reaches him.', hasStoppedApp),
      ...['phone', 'web'].map((from) =>
        sayMissed(
          { on: { ...lastOldOrder(from), type: 'sent' }, name: 'that app’s last old order' },
          '{miss}',
          hasAllPizzas,
          used(`delay ${from}`),
        ),
      ),
      say(
        'The web shop’s last “address” still reached Sam {gap} before his code changed.',
        run.inOrder(lastOldOrder('web'), oldNameRemoved),
        used('delay web'),
        isAboutLastOld,
      ),
      say(
        'The phone’s last “address” still reached Sam {gap} before his code changed.',
        run.inOrder(lastOld, oldNameRemoved),
        anyOf(used('delay'), used('slider')),
        isAboutLastOld,
        not(used('crash')),
      ),
      say(
        'Each order with the old name reached Sam before his code changed. Can one arrive after that?',
        hasAllPizzas,
      ),
    ],
    harderGoal: {
      id: 'old-after-new',
      text: 'Make an old order reach Sam after a new one.',
      when: [isOvertaken],
      system: {
        scenario: phoneOnly,
        variant: { knobs: { 'phone-deploys': 3 }, params: fiveOrders },
        timeline: {
          ...timeline,
          lanes: { phone: 'Phone', kitchen: 'Sam' },
          marks: [
            ...[1, 2, 3].map((order) => ({ on: sendsOrder(order), label: 'old' })),
            ...[4, 5].map((order) => ({ on: sendsOrder(order), label: 'new', tone: 'stored' }) as const),
          ],
        },
      },
      start: ['delay phone kitchen 1500ms from 1000ms to 5000ms'],
      prompt: 'With this delay, all old orders still come first. Drag its ends along the timeline.',
      hint: 'Two arrows must cross. Which order must be slow for that, and which must be fast?',
      solution: ['delay phone kitchen 1500ms from 1000ms to 2600ms'],
      outcomes: [
        { when: [isOvertaken], text: 'A new order overtook an old one', status: 'violated' },
        { when: [not(isOvertaken)], text: 'All old orders came first', status: 'degraded' },
      ],
      explanations: [
        {
          ...say(
            'Sam mustn’t stop reading “address” when the first “deliverTo” arrives: an older order may still follow.',
          ),
          keyMoment: keyMoment(
            { after: firstNew },
            'A new order has arrived, and an old one is still on its way.',
            run.has(firstNew),
            not(run.has(lastOld)),
          ),
        },
      ],
      misses: [
        sayMissed({ on: sendsOrder(3), name: 'the last old order' }, '{miss}'),
        sayTiming(
          'Your delay slowed the first new order as much as the last old one, so it stayed {gap} behind.',
          run.inOrder(lastOld, firstNew),
        ),
      ],
    },
  },
  {
    kind: 'defend',
    id: 'plan-the-rename',
    title: 'Rename a field safely',
    situation:
      'Two apps plan to rename “address” to “deliverTo” at 3 s, but one may be a second early, or late on a slow link. You decide when Sam’s kitchen learns the new name, and forgets the old one.',
    rules: 'Let Sam read every address. Each app may switch as early as 2 s, or as late as 4 s.',
    concept: 'Expand and contract',
    hints: [
      'When can the first “deliverTo” arrive, and when the last “address”?',
      'Sam must know the new name by 2 s, and the old one until 5 s.',
    ],
    scenario: withPhoneLink,
    variant: together,
    timeline: { ...timeline, arrows: [{ on: { type: 'sent', kind: 'order' }, label: '' }] },
    choices: [
      sliderChoice('Add new name', [1, 2, 3, 4, 5], 3, (at) => [
        `at ${at} s`,
        { knobs: { 'kitchen-deploys': at } },
      ]),
      sliderChoice('Read both for', [0, 1, 2, 3, 4], 0, (seconds) => [
        `${seconds} s`,
        { knobs: { 'dual-read': seconds } },
      ]),
    ],
    trials: [
      {
        title: 'Web is early',
        variant: { knobs: { 'web-deploys': 2 } },
        failures: [
          addedTooLate,
          say(
            'The phone’s last “address” arrived at 2.8 s, when Sam had already removed that name.',
            hasLostAddress,
          ),
        ],
        success: 'Sam read both names while old and new orders arrived mixed.',
        keyMoments,
      },
      {
        title: 'Phone is late',
        variant: { knobs: { 'phone-deploys': 4, 'phone-link': 1.7 } },
        failures: [
          addedTooLate,
          say(
            'On the slow link, the phone’s last “address” arrived at 4.8 s, when Sam had already removed that name.',
            hasLostAddress,
          ),
        ],
        success: 'Sam read both names until the last old order had arrived.',
        keyMoments,
      },
    ],
    outcomes: [...addressesLost, noneLost],
    explanation:
      'Old and new orders arrive mixed, so no single moment is safe. The receiver must learn the new name before any sender uses it, and keep the old one until the last old order has arrived.',
  },
  {
    kind: 'break',
    id: 'fool-the-count',
    replaces: ['rename-the-field'],
    title: 'Make Sam remove a name too soon',
    situation:
      'Sam is renaming a field in orders. He stops reading the old “address” after 2.5 s without it, but the phone app still sends it every second.',
    rules:
      'Within 4 s, make a pizza lose its address. You may delay the phone’s orders, but deliver each one before its timeout.',
    concept: 'Silence isn’t proof',
    hints: [
      'Sam sees when orders arrive, not when they are sent. How far apart can two arrivals be?',
      'Make one order as fast as you can, and the next ones slow.',
    ],
    scenario: withoutWebShop,
    variant: {
      knobs: { 'dual-read': 2.5 },
      params: { extendsDualRead: true, orders: 4, initialDelayUs: 10, staggerUs: 0, timeoutUs: 1800 * ms },
      workload: [{ at: 0, node: 'kitchen', op: { f: 'deploy' } }],
    },
    network: { holds: [{ kind: 'order', from: 'phone' }], untilUs: 4000 * ms },
    goals: [
      goal('A pizza has no address', 'No pizza lost its address', hasLostAddress),
      goal(
        'All orders are delivered in time',
        'Not every order arrived in time',
        not(hasTimeout),
        not(now.waiting('order')),
      ),
    ],
    explanations: [
      say(
        'A fast order and then a slow one left a gap, so Sam believed that no app used the old name any more. His count shows only what has arrived, and not what is on its way.',
      ),
    ],
    deadEnds: [
      say('An order waited for 1.8 s, so it timed out.', hasTimeout),
      say(
        'A waiting order will time out before Sam’s countdown ends, and the run is too short to begin again.',
        now.waiting('order'),
      ),
      say('That order restarted Sam’s countdown of 2.5 s, and there isn’t enough time left for it.'),
    ],
    outcomes: [
      {
        when: [hasLostAddress, hasTimeout],
        text: 'An address is lost, but an order timed out',
        status: 'violated',
      },
      {
        when: [hasLostAddress],
        decidedBy: [{ type: 'timer fired', node: 'kitchen' }],
        text: 'After a gap, Sam removed “address” too soon',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'I thought it was unused!' },
      },
      { when: [hasTimeout], text: 'An order timed out. No address is lost', status: 'degraded' },
      {
        when: [run.counts('lost', 0)],
        text: 'Every pizza has an address',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'I could read every order.' },
      },
    ],
  },
);
