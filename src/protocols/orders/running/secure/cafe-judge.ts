/** Judges each order once its last message has ended: whether the card stayed secret, and what Sam baked. */

import { Ledger } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, Params } from '#/engine/sim';
import type { LedgerEntry, OrderId } from '../../types';
import { explainOrder, type Order, type OrderResult, readResult } from './explain-order';
import { MAX_ORDER_NUMBER } from './roles';

const TESTS = {
  read: ({ isCardRead }) => isCardRead,
  forged: ({ pizzas }) => pizzas > 1,
  /** Sam noticed a change. */
  rejected: ({ rejection }) => rejection === 'mac' || rejection === 'amount',
  /** The phone noticed a fake key. */
  refused: ({ answer }) => answer === 'refused',
  /** The phone showed an error, or gave up. */
  failed: ({ answer }) => answer !== 'confirmed',
  late: ({ isLate }) => isLate,
  /** Sam baked a held order before the phone gave up. */
  'baked-in-time': ({ heldUs, pizzas, isLate }) => heldUs > 0 && pizzas > 0 && !isLate,
} satisfies Record<string, (result: OrderResult) => boolean>;

export type Finding = keyof typeof TESTS;
export type CafeTag = Status | Finding;

export interface CafeFacts {
  readonly latest: OrderResult | null;
  readonly totals: Readonly<Partial<Record<Finding, number>>>;
}

function getStatus({ isCardRead, pizzas, answer, isSent }: OrderResult): Status {
  if (isCardRead || pizzas > 1) return 'wrong';
  if (answer === 'confirmed') return 'right';
  return isSent ? 'unknown' : 'error';
}

function hasEnded({ messages, rejection }: Order): boolean {
  const end = messages.at(-1)?.end;
  return rejection !== undefined || end?.type === 'dropped' || end?.to === 'phone';
}

export function createCafeJudge(
  params: Params,
  report: (outcome: Outcome<CafeTag>) => void,
): RunningJudge<CafeFacts> {
  /** The open orders, by number. */
  const orders = new Map<number, Order>();
  const ledger = new Ledger(({ body }) => orders.get((body as OrderId).orderNumber));
  let orderCount = 0;
  let facts: CafeFacts = { latest: null, totals: {} };

  function finish(number: number, order: Order, endUs: number): void {
    if (!order.completed || !hasEnded(order)) return;
    orders.delete(number);
    const result = readResult(order, order.completed);
    const findings = (Object.keys(TESTS) as Finding[]).filter((finding) => TESTS[finding](result));
    const totals = { ...facts.totals };
    for (const finding of findings) totals[finding] = (totals[finding] ?? 0) + 1;
    facts = { latest: result, totals };
    const status = getStatus(result);
    const { op: id, at: startUs } = order.invoked;
    const listTags = () => [status, ...findings];
    report({
      id,
      node: 'phone',
      startUs,
      endUs,
      status,
      listTags,
      explain: () => explainOrder(order, result),
    });
  }

  /** Sam either writes an order to his ledger, or notes that he has thrown it away. */
  function onDecision(entry: Entry, order: Order): void {
    if (entry.type === 'persisted')
      order.baked = { at: entry.at, amount: (entry.value as LedgerEntry).amount };
    if (entry.type !== 'note') return;
    const check = params.usesMac ? 'mac' : 'amount';
    order.rejection = order.isKeyErased ? 'key' : check;
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      const handled = ledger.trigger?.subject;
      if (entry.type === 'invoked')
        orders.set(1 + (orderCount++ % MAX_ORDER_NUMBER), { invoked: entry, messages: [] });
      else if (message && !message.end) message.subject?.messages.push(message);
      else if (handled && entry.node === 'kitchen') onDecision(entry, handled);
      for (const [number, order] of orders) {
        if (entry.type === 'completed' && entry.op === order.invoked.op) order.completed = entry;
        if (entry.type === 'crashed' && order.messages.some(({ sent }) => sent.kind === 'certificate'))
          order.isKeyErased = true;
        finish(number, order, entry.at);
      }
    },
    getFacts: () => facts,
  };
}
