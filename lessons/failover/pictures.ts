import { ms, numbers, run } from '#/course/author';
import {
  control,
  type LogEntry,
  type LogRow,
  type PictureRun,
  picture,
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
  const span =
    facts.number('lost') > 0
      ? ({ ...range, text: 'confirmed, and only on A', tone: 'harm' } as const)
      : ({ ...range, text: 'only on A, but not confirmed', tone: 'plain' } as const);
  return [{ ...a, span }, b, c];
}

const describeLoss = (facts: PictureRun): Wording => {
  const lost = facts.number('lost');
  return lost > 0
    ? [`${formatCount(lost, 'confirmed order')} lost.`, 'B takes over with a log that ends too early.']
    : ['No confirmed order is lost.', 'B has every order that has a receipt.'];
};

const lag = control.slider('B’s lag', [0, 100, 200, 300], { start: 300, unit: 'ms' });
const atPromotion = { at: promotion, rows: readLogs, columns: [1, 7], indexLabel: 'order number' } as const;

export const lostTail = picture.logs({
  ...atPromotion,
  controls: { lag },
  variant: (knobs) => ({ knobs }),
  legend: [CONFIRMED, LOST],
  verdict: describeLoss,
  caption: 'The logs when B takes over. C lags twice as much as B.',
  checks: lag.values.map((value) => ({ at: { lag: value }, expect: numbers({ lost: value / 100 }) })),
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
  controls: { lag },
  variant: (knobs) => ({ knobs: { ...knobs, wait: 1 } }),
  legend: [CONFIRMED, UNCONFIRMED],
  verdict: (facts) => [
    describeLoss(facts)[0],
    `But each confirmation takes at least ${facts.number('fastestMs')} ms.`,
  ],
  caption:
    'The same crash, but A waits for one replica. An order gets its tick only after that replica’s answer has reached A.',
  checks: [
    { expect: [run.hasStatus('ok'), ...numbers({ lost: 0, failovers: 1 })] },
    { at: { lag: 0 }, expect: numbers({ fastestMs: 320 }) },
    { at: { lag: 300 }, expect: numbers({ fastestMs: 620 }) },
  ],
});

export const candidates = picture.quorums({
  servers: ['A', 'B', 'C'],
  icon: 'database',
  groups: [
    { label: 'Stored the order', chip: 'stored', start: ['A', 'B'], always: ['A'], size: 2 },
    { label: 'May be promoted', chip: 'candidate', start: ['C'], never: ['A'] },
  ],
  quorums: () => [2, 1],
  describe: (server) => (server === 'A' ? { text: 'crashed', icon: 'crashed' } : null),
  verdict({ first, second: { members }, shared }) {
    if (members.length === 0) return ['No replica takes over.', 'Nothing is lost, but the shop can’t sell.'];
    return shared.length > 0
      ? [`${shared[0]} takes over, and has the order.`, 'It is in both groups.']
      : ['The confirmed order is lost.', `${first.members[1]} has it, but ${members[0]} takes over.`];
  },
  caption: 'Press + to change which replica stored the order, and which replicas may be promoted.',
  checks: [
    { where: (groups) => groups.second.members.length === 2, expect: [run.hasStatus('ok')] },
    { where: (groups) => groups.second.members.length === 1, expect: [run.hasStatus('violated')], count: 2 },
  ],
});

const confirmationsFromB = { type: 'sent', from: 'B', kind: 'saved' } as const;

export const waitingForAll = picture.timeline({
  controls: { wait: control.choice('Wait for', { one: 'one replica', both: 'both' }, 'both') },
  variant: ({ wait }) => ({ knobs: { ...variants.waitsForBoth.knobs, wait: wait === 'one' ? 1 : 2 } }),
  until: 2500 * ms,
  stepUs: 50 * ms,
  charts: [
    {
      title: 'Orders so far',
      series: [
        {
          label: 'placed',
          tone: 'plain',
          count: { type: 'persisted', key: 'orders placed' },
          isCumulative: true,
        },
        { label: 'confirmed', tone: 'ok', count: { type: 'persisted', key: 'receipts' }, isCumulative: true },
      ],
    },
  ],
  bands: [{ text: 'A is down', from: { type: 'crashed', node: 'A' }, tone: 'plain' }],
  verdict: (facts) =>
    facts.count(confirmationsFromB) > 0
      ? ['Orders pause, and then continue.', 'B takes over, and C is the replica that it waits for.']
      : ['The new primary confirms no order.', 'B waits for two replicas, and only C is left.'],
  caption: 'Neither setting loses a confirmed order.',
  checks: [
    { expect: numbers({ lost: 0, failovers: 1 }) },
    { at: { wait: 'both' }, expect: [run.has(confirmationsFromB, 0)] },
    { at: { wait: 'one' }, expect: numbers({ confirmed: 10 }) },
  ],
});
