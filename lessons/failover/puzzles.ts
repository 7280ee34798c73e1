import { crash, definePuzzles, goal, ms, now, run, say } from '#/course/author';
import scenario from './scenario';

/** A crashes between Ada's order and Raj's, whose timeout starts the failover. */
const crashBetweenOrders = {
  params: { ordersPerSecond: 2 },
  script: [{ at: 203 * ms, command: crash('A') }],
};
const network = {
  holds: [{ kind: 'replicate', from: 'A' }, 'status'],
  keepsLatest: ['status'],
  untilUs: 1400 * ms,
  opening: ['wait'],
};
const withoutRateKnob = { ...scenario, knobs: scenario.knobs.filter(({ id }) => id !== 'rate') };

const isLost = run.counts('lost', { atLeast: 1 });
const hasNoCopy = run.has({ type: 'delivered', kind: 'replicate', from: 'A' }, 0);
const hasLog = (node: string) => run.has({ type: 'persisted', node, key: 'log' });
const roles = [
  ['B', 'C'],
  ['C', 'B'],
] as const;

const countReplicas = (count: number) => (count === 1 ? '1 replica' : `${count} replicas`);

const lostOrder = {
  when: [isLost],
  decidedBy: [{ type: 'sent', kind: 'status' }],
  text: '{promoted} took over without Ada’s confirmed order',
  status: 'violated',
} as const;

export default definePuzzles(
  {
    kind: 'break',
    id: 'lose-an-order',
    title: 'Lose a confirmed order',
    rules:
      'Database A, the <Term>primary</Term>, confirms Ada’s order once B or C has a copy. A will crash. The shop then asks B and C how many orders they have, and the highest answer that arrives picks the new primary. Lose her confirmed order, by delaying copies and answers.',
    concept: 'Failover to a stale replica',
    hints: [
      'Ada needs her receipt before A crashes. How few copies are enough for that?',
      'The shop can compare only the answers that reach it. Which replica should it never hear from?',
    ],
    scenario: withoutRateKnob,
    variant: { ...crashBetweenOrders, knobs: { lag: 0, wait: 1 } },
    network,
    goals: [goal('A confirmed order is lost', 'No confirmed order is lost', isLost)],
    outcomes: [
      lostOrder,
      {
        when: [run.counts('confirmed', 0)],
        text: 'No receipt, so nothing to lose',
        status: 'degraded',
        reaction: { person: 'Ada', mood: 'waiting', says: 'Did my order go through?' },
      },
      {
        when: [run.counts('failovers', 0)],
        text: 'No new primary, nothing lost',
        status: 'degraded',
      },
      {
        when: [hasNoCopy],
        text: 'Unconfirmed, so sent again',
        status: 'ok',
      },
      {
        when: [run.counts('failovers', { atLeast: 1 })],
        decidedBy: [{ type: 'delivered', kind: 'replicate', from: 'A' }],
        text: '{promoted} took over, and has Ada’s order',
        status: 'ok',
      },
    ],
    explanations: roles.map(([holder, promoted]) =>
      say(
        `Only A and ${holder} had Ada’s order. The shop heard only from ${promoted}, so ${promoted} became primary, and its log replaced ${holder}’s. Waiting for a replica protects a write only if the failover hears from a replica that has it.`,
        run.hasFacts({ promoted }),
      ),
    ),
    deadEnds: [
      say(
        'Database A crashed before it confirmed Ada’s order. Without a receipt, the shop will simply send it again.',
        run.counts('confirmed', 0),
      ),
      say(
        'B and C both have Ada’s order now, so it is safe with either as the primary.',
        hasLog('B'),
        hasLog('C'),
      ),
      ...roles.map(([holder]) =>
        say(
          `The shop now knows that ${holder} has an order, so it will choose ${holder}, and Ada’s order is safe.`,
          now.node('shop', { state: { statuses: { [holder]: { length: 1 } } } }),
        ),
      ),
      say('Time is up. The shop chooses a new primary only after at least one replica has answered.'),
    ],
    fix: { variant: { knobs: { 'needs-both': true } } },
  },
  {
    kind: 'defend',
    id: 'safe-failover',
    title: 'Keep every confirmed order',
    rules:
      'Database A copies orders to <Term name="replica">replicas</Term> B and C. If A crashes, the shop promotes the answering replica with the most orders. Lose no confirmed order, even if we delay messages, and keep confirming while C is down. Choose how many replicas to wait for.',
    concept: 'Overlapping quorums',
    hints: [
      'With C down, how many replicas can A wait for?',
      'The shop doesn’t know which replica has the last order. How many must it hear from to be sure?',
    ],
    scenario: { ...withoutRateKnob, stop: { atUs: 1400 * ms }, playbackUsPerSecond: 230 * ms },
    variant: { knobs: { lag: 0 } },
    choices: [
      {
        label: 'A waits for',
        options: [0, 1, 2].map((wait) => ({
          id: `wait-${wait}`,
          label: countReplicas(wait),
          variant: { knobs: { wait } },
        })),
      },
      {
        label: 'To promote, hear from',
        options: [1, 2].map((count) => ({
          id: `hear-${count}`,
          label: countReplicas(count),
          variant: { knobs: { 'needs-both': count === 2 } },
        })),
      },
    ],
    trials: [
      {
        title: 'A crashes',
        variant: crashBetweenOrders,
        network,
        outcomes: [
          {
            ...lostOrder,
            when: [isLost, hasNoCopy],
            decidedBy: [{ type: 'sent', kind: 'replicate', from: 'A' }],
          },
          lostOrder,
          { when: [run.counts('lost', 0)], text: 'No confirmed order is lost', status: 'ok' },
        ],
        failures: [
          say(
            'Ada’s order is lost. Database A confirmed it before any replica had a copy, and then crashed.',
            now.params({ replicasToWaitFor: 0 }),
            isLost,
          ),
          say(
            'Ada’s order is lost. One replica had it, but the shop heard only from the other replica, {promoted}.',
            isLost,
          ),
        ],
        success:
          'The lab crashed A between two orders, and tried delivering or losing A’s copies and the latest answers in every order.',
      },
      {
        title: 'C is down',
        variant: {
          knobs: { downtime: 0 },
          params: { ordersPerSecond: 4 },
          script: [{ at: 0, command: crash('C') }],
        },
        outcomes: [
          {
            when: [run.counts('confirmed', 0)],
            text: 'A waits for C: 0 confirmed',
            status: 'degraded',
            reaction: { person: 'Ada', mood: 'waiting', says: 'Where is my receipt?' },
          },
          {
            when: [run.counts('confirmed', 4)],
            text: '4 orders confirmed without C',
            status: 'ok',
          },
        ],
        failures: [
          say(
            'No order is confirmed. A and B are running, but A waits for C, which is down.',
            run.counts('confirmed', 0),
          ),
        ],
        success: 'Database A confirmed all four orders without C.',
      },
    ],
    explanation:
      'Each confirmed order is on at least one replica, so comparing both finds it. In case A is only slow, both must first stop accepting A’s copies. The price: while A and a replica are both silent, no order is confirmed.',
  },
);
