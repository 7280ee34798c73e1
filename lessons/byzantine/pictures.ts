import { now, numbers, run } from '#/course/author';
import {
  control,
  type LogEntry,
  type LogRow,
  type PictureRun,
  picture,
  still,
} from '#/course/author/pictures';
import { getNodeState } from '#/engine/contracts/selectors';
import type { Entry, View } from '#/engine/sim';
import type { LieutenantState, Order } from '#/protocols/generals/roles';
import * as variants from './scenario';

const formatOrder = (sent: Entry) =>
  (('body' in sent ? sent.body : null) as unknown as Order).pays ? 'pay' : 'don’t';
const decides = (node: string) => ({ type: 'persisted', node, key: 'pays' }) as const;
const getDecision = (facts: PictureRun, node: string) =>
  facts.effects<boolean>('pays').find((write) => write.node === node)?.value ? 'pays' : 'doesn’t pay';

/** Draws A's orders, and only the report that B gets. */
const seenByB = {
  messages: {
    order: (sent: Entry) => `to ${'to' in sent ? sent.to : ''}: ${formatOrder(sent)}`,
    report: (sent: Entry) => ('to' in sent && sent.to === 'B' ? `A said ${formatOrder(sent)}` : null),
  },
  bands: (facts: PictureRun) => [
    { text: getDecision(facts, 'B'), tone: 'stored' as const, from: decides('B'), isSolid: true },
    // A run has one lie. The liar's lane marks it, because the message must look the same to B.
    ...facts
      .effects<string>('lies to')
      .slice(0, 1)
      .map(({ node, value: to }) => ({
        text: `lies to ${to}`,
        tone: 'fault' as const,
        from: { type: 'sent', from: node, to } as const,
        row: node,
        isSolid: true,
      })),
  ],
};

const [A_LIES, C_LIES] = ['A lies', 'C lies'];

export const viewOfB = picture.twoWorlds({
  ...seenByB,
  viewer: 'B',
  visible: ['B'],
  hidden: ['A', 'C'],
  runs: { [A_LIES]: variants.aLies, [C_LIES]: variants.cLies },
  outcome: (facts) => (facts.status === 'ok' ? 'B pays, as honest A said.' : 'B pays, but honest C doesn’t.'),
  verdict: () => ['B hears the same in both worlds.', 'So it does the same in both.'],
  caption: 'In a tie, B and C obey A here. Switch to what B sees, and try to find the liar.',
  checks: [
    { expect: numbers({ paying: 1 }) },
    { of: A_LIES, expect: [run.violates('honest servers agree')] },
    { of: C_LIES, expect: [run.satisfies('an honest order is followed')] },
  ],
});

function toEntry(order: Order | null | undefined, source: string): LogEntry | null {
  if (!order) return null;
  const detail = order.signature === 'real' ? `signed by A, ${source}` : source;
  if (order.signature === 'forged') return { text: 'forged', detail, tone: 'plain', look: 'hole' };
  return order.pays ? { text: 'pay', detail, tone: 'stored' } : { text: 'don’t', detail, tone: 'plain' };
}

/** One row for each server, and one column for what A is said to have told each of them. */
const getRows = (
  servers: readonly string[],
  liar: string,
  view: View,
  facts: PictureRun,
): readonly LogRow[] =>
  servers.map((server) => {
    const state = getNodeState<LieutenantState>(view.nodes.find(({ id }) => id === server));
    const reports: Readonly<Record<string, Order>> = state?.reports ?? {};
    return {
      label: `Server ${server}`,
      icon: 'server',
      note: server === liar ? 'the liar' : 'honest',
      entries: servers.map((other) =>
        other === server
          ? toEntry(state?.order, state?.order?.signature === 'real' ? 'direct' : 'from A')
          : toEntry(reports[other], `via ${other}`),
      ),
      span:
        server === liar
          ? null
          : { from: 1, until: servers.length, text: `${server} ${getDecision(facts, server)}`, tone: 'ok' },
    };
  });

const liar = control.choice('The liar', { A: 'A lies to C', C: 'C lies to B' }, 'A');

export const fourServers = picture.logs({
  controls: { liar },
  variant: (values) => (values.liar === 'A' ? variants.fourALiesToC : variants.fourCLies),
  rows: (view, facts, values) => getRows(['B', 'C', 'D'], values.liar, view, facts),
  verdict: (_, values) =>
    values.liar === 'A'
      ? ['B, C and D all pay.', 'Even C pays, although A told it not to.']
      : ['B and D pay, as A said.', 'B hears the truth from A and via D, which outvotes C.'],
  caption: 'Each row is what one server hears. Change the liar: B’s row stays the same.',
  checks: [
    { expect: [run.hasStatus('ok')] },
    { at: { liar: 'A' }, expect: numbers({ paying: 3 }) },
    { at: { liar: 'C' }, expect: numbers({ paying: 2 }) },
  ],
});

export const signatures = picture.logs({
  controls: { liar },
  variant: (values) => (values.liar === 'A' ? variants.signedALies : variants.signedCLies),
  rows: (view, facts, values) => getRows(['B', 'C'], values.liar, view, facts),
  verdict: (_, values) =>
    values.liar === 'A'
      ? [
          'B and C agree not to pay.',
          'Each holds two different orders with A’s signature, which proves that A lied.',
        ]
      : ['B pays, as A said.', 'C can’t sign for A, so B ignores its forged report.'],
  caption: 'Change the liar. Without signatures, B’s row would be the same in both cases. Now it differs.',
  checks: [
    { expect: [run.hasStatus('ok')] },
    { at: { liar: 'A' }, expect: numbers({ paying: 0 }) },
    { at: { liar: 'C' }, expect: numbers({ paying: 1 }) },
  ],
});

export const oppositeDecisions = still({
  checks: [
    {
      quote: 'B and C follow the same rule,',
      expect: [
        run.hasFacts({ honest: 2, isCommanderHonest: false }), // Each has a tie, and obeys A.
        now.node('B', { state: { order: { pays: true }, reports: { C: { pays: false } } } }),
        now.node('C', { state: { order: { pays: false }, reports: { B: { pays: true } } } }),
      ],
    },
    {
      quote: 'and do opposite things.',
      expect: [now.node('B', { durable: { pays: true } }), now.node('C', { durable: { pays: false } })],
    },
  ],
});

export const lateReports = still({
  checks: [
    {
      quote: 'One lie',
      expect: [
        now.node('A', { durable: { order: true } }),
        run.has({ type: 'sent', kind: 'order', contains: false }, 1),
      ],
    },
    {
      quote: 'and two late reports',
      expect: [
        run.has({ type: 'sent', kind: 'report' }, 6),
        run.has({ type: 'delivered', kind: 'report' }, 4),
        now.waiting({ kind: 'report', from: 'B', to: 'D' }),
        now.waiting({ kind: 'report', from: 'D', to: 'B' }),
      ],
    },
    {
      quote: 'split three honest servers.',
      expect: [
        run.hasFacts({ honest: 3 }),
        now.node('B', { durable: { pays: false } }),
        now.node('C', { durable: { pays: true } }),
        now.node('D', { durable: { pays: false } }),
      ],
    },
  ],
});
