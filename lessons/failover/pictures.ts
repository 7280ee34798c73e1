import { now, numbers, run } from '#/course/author';
import {
  control,
  type LogEntry,
  type LogRow,
  type PictureRun,
  picture,
  still,
  type Wording,
} from '#/course/author/pictures';
import { getNodeDisk } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { getLostOrders } from '#/protocols/failover/failovers';
import { getCustomer } from '#/protocols/failover/labels';
import type { FailoverDisk } from '#/protocols/failover/types';
import * as variants from './scenario';

const CONFIRMED = { text: 'confirmed', tone: 'stored', icon: 'ok' } as const;
const UNCONFIRMED = { text: 'not confirmed yet', tone: 'plain' } as const;
const LOST = { text: 'confirmed, but lost', tone: 'harm', icon: 'ok' } as const;

const promotion = { type: 'sent', kind: 'promote' } as const;
const getNode = ({ nodes }: View, name: string) => nodes.find(({ id }) => id === name);

/** Returns a database's log. An order counts as lost once a replica without it has been promoted. */
function readLog(view: View, facts: PictureRun, name: string): LogRow {
  const node = getNode(view, name);
  const { log = [], membership } = getNodeDisk<FailoverDisk>(node);
  const { receipts = [], primary } = getNodeDisk<FailoverDisk>(getNode(view, 'shop'));
  const lost = primary ? getLostOrders(facts.history) : [];
  const entries = log.map(({ id }): LogEntry => {
    const has = (orders: readonly { id: number }[]) => orders.some((order) => order.id === id);
    const text = getCustomer(id);
    if (has(lost)) return { ...LOST, text };
    return { ...(has(receipts) ? CONFIRMED : UNCONFIRMED), text };
  });
  if (node?.status === 'crashed') return { label: name, icon: 'crashed', note: 'primary, crashed', entries };
  if (primary?.node === name) return { label: name, icon: 'leader', note: 'new primary', entries };
  return { label: name, icon: 'database', note: membership?.isPrimary ? 'old primary' : 'replica', entries };
}

/** Returns the three logs, with a bracket under the orders that only A has. */
function readLogs(view: View, facts: PictureRun): LogRow[] {
  const [a, b, c] = ['A', 'B', 'C'].map((name) => readLog(view, facts, name)) as [LogRow, LogRow, LogRow];
  const range = { from: b.entries.length + 1, until: a.entries.length };
  const span = { ...range, text: 'only on A', tone: facts.number('lost') > 0 ? 'harm' : 'plain' } as const;
  return [{ ...a, span }, b, c];
}

const describeLoss = (facts: PictureRun): Wording => {
  const lost = facts.number('lost');
  return lost > 0
    ? [`${formatCount(lost, 'confirmed order')} lost.`, 'B takes over with a log that ends too early.']
    : ['No confirmed order is lost.', 'B has a copy of both orders.'];
};

const lag = control.slider('B’s lag', [0, 200, 400], { start: 200, unit: 'ms' });
const atPromotion = { at: promotion, rows: readLogs, columns: [1, 3], indexLabel: 'order number' } as const;
const params = { ordersPerSecond: 5 };

export const lostTail = picture.logs({
  ...atPromotion,
  controls: { lag },
  variant: (knobs) => ({ knobs: { ...knobs, downtime: 0 }, params, script: [variants.crashAfterRaj] }),
  legend: [CONFIRMED, LOST],
  verdict: describeLoss,
  caption: 'The logs when B takes over, at 5 orders per second. C lags twice as much as B.',
  checks: lag.values.map((value) => ({ at: { lag: value }, expect: numbers({ lost: value / 200 }) })),
});

export const rejoin = picture.logs({
  variant: variants.returnsAfterFailover,
  rows: (view, facts) => ['A', 'B'].map((name) => readLog(view, facts, name)),
  columns: [1, 7],
  indexLabel: 'order number',
  legend: [CONFIRMED, LOST],
  at: { type: 'restarted', node: 'A' },
  verdict: (facts) => [
    `${facts.number('reused')} numbers now mean two different orders.`,
    'To follow B, A must delete its own three.',
  ],
  caption: 'The two logs when A restarts, with its disk intact.',
  checks: [{ expect: numbers({ lost: 3, reused: 3, erased: 3 }) }],
});

export const waiting = picture.logs({
  ...atPromotion,
  controls: {
    wait: control.choice('Database A waits for', { none: 'no replica', one: 'one replica' }, 'one'),
  },
  variant: ({ wait }) => ({
    knobs: { lag: 0, downtime: 0, wait: wait === 'one' ? 1 : 0 },
    params,
    script: [variants.cutBeforeRaj, variants.crashAfterRaj],
  }),
  legend: [CONFIRMED, UNCONFIRMED, LOST],
  verdict: (facts) => [
    describeLoss(facts)[0],
    facts.number('lost') > 0
      ? 'Raj has heard “saved”, so the shop won’t send his order again.'
      : 'Raj hasn’t heard “saved”, so the shop sends his order to B.',
  ],
  caption: 'The logs after the cut and the crash, with no lag. Waiting changes only what Raj was told.',
  checks: [
    { at: { wait: 'none' }, expect: numbers({ lost: 1, fastestMs: 160 }) },
    { at: { wait: 'one' }, expect: numbers({ lost: 0, confirmed: 5, fastestMs: 320 }) },
  ],
});

export const candidates = picture.quorums({
  servers: ['A', 'B', 'C'],
  icon: 'database',
  groups: [
    { label: 'Stored Ada’s order', chip: 'stored', start: ['A', 'B'], always: ['A'], size: 2 },
    { label: 'Answered the shop', chip: 'answered', start: ['B', 'C'], never: ['A'] },
  ],
  quorums: () => [2, 1],
  describe: (server) => (server === 'A' ? { text: 'crashed', icon: 'crashed' } : null),
  verdict({ first, second: { members }, shared }) {
    if (members.length === 0) return ['No replica takes over.', 'Nothing is lost, but the shop can’t sell.'];
    return shared.length > 0
      ? [`${shared[0]} takes over, and has the order.`, 'It is in both groups.']
      : ['The confirmed order is lost.', `${first.members[1]} has it, but ${members[0]} takes over.`];
  },
  caption: 'Ada’s order survives a failover if one replica is in both groups. You can change the groups.',
  checks: [
    { where: (groups) => groups.second.members.length === 2, expect: [run.hasStatus('ok')] },
    { where: (groups) => groups.second.members.length === 1, expect: [run.hasStatus('violated')], count: 2 },
  ],
});

/** After B's time as the primary, in which it confirmed Ida's order. */
const SURVIVORS = [
  { label: 'A', term: 1, orders: ['Ada', 'Raj', 'Mia'] },
  { label: 'C', term: 2, orders: ['Ada', 'Ida'] },
];

export const terms = picture.logsByFormula({
  controls: { rule: control.choice('Promote the', { length: 'longest log', term: 'highest term' }, 'term') },
  indexLabel: 'order number',
  formula({ rule }) {
    const [chosen] = SURVIVORS.toSorted((a, b) =>
      rule === 'term' ? b.term - a.term : b.orders.length - a.orders.length,
    );
    const isLost = !chosen?.orders.includes('Ida');
    const looks: Record<string, LogEntry> = { Ada: CONFIRMED, Ida: isLost ? LOST : CONFIRMED };
    return {
      rows: SURVIVORS.map(
        ({ label, term, orders }): LogRow => ({
          label,
          icon: label === chosen?.label ? 'leader' : 'database',
          note: `last order: term ${term}`,
          entries: orders.map((text) => ({ ...(looks[text] ?? UNCONFIRMED), text })),
        }),
      ),
      status: isLost ? 'violated' : 'ok',
      wording: isLost
        ? ['Ida’s confirmed order is lost.', 'Database A has the longer log, but it is older.']
        : ['C takes over, and has Ida’s order.', 'Its log is shorter, but newer.'],
      numbers: { lost: Number(isLost) },
    };
  },
  caption:
    'In term 1, database A confirmed only Ada’s order. In term 2, B confirmed Ida’s, and crashed. From a formula.',
  checks: [
    { at: { rule: 'length' }, expect: numbers({ lost: 1 }) },
    { at: { rule: 'term' }, expect: numbers({ lost: 0 }) },
  ],
});

export const replacedOrder = still({
  checks: [
    {
      quote: 'B’s answer “I have 1” hasn’t reached the shop.',
      expect: [
        run.inOrder(
          { type: 'persisted', node: 'B', key: 'log' },
          { type: 'sent', kind: 'status', from: 'B' },
        ),
        now.waiting({ kind: 'status', from: 'B', to: 'shop' }),
        run.has({ type: 'delivered', kind: 'status', from: 'B' }, 0),
      ],
    },
    {
      quote: 'Now Raj’s order has the place of Ada’s,',
      expect: [
        // Ada's order is the first, and Raj's the second.
        now.node('shop', {
          durable: {
            receipts: [
              { id: 1, number: 1 },
              { id: 2, number: 1 },
            ],
          },
        }),
        now.node('C', { durable: { log: [{ id: 2 }] } }),
      ],
    },
    {
      quote: 'even on B.',
      expect: [
        run.has({ type: 'persisted', node: 'B', key: 'log', contains: { id: 1, epoch: 1 } }),
        now.node('B', { durable: { log: [{ id: 2 }] } }),
      ],
    },
  ],
});
