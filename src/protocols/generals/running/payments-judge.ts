/** Judges each of A's orders: whether the honest servers agree, and obey A if it is honest. */

import { Ledger } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros, Params } from '#/engine/sim';
import type { Order } from '../roles';
import { type Decision, explainPayment, getVerdict, type Payment } from './explain-payment';
import { END_TIMER } from './roles';

/**
 * All are about honest servers. `split`: they disagree. `refused`: they agree, against an honest A. `overruled`: one went
 * against the order that it got from A. `paid`: all paid. `paid-anyway`: all paid, although one lacked a version.
 */
export type PaymentTag = Status | 'split' | 'refused' | 'overruled' | 'paid' | 'paid-anyway';

export interface PaymentFacts {
  /** Of the latest order. */
  readonly liars: readonly string[];
  readonly isWrong: boolean;
  /** How many orders had each of these tags. */
  readonly totals: Readonly<Record<'split' | 'refused' | 'overruled', number>>;
}

const isOverruled = ({ pays, versions }: Decision) => versions[0]?.order?.pays === !pays;
const lacksVersion = ({ versions }: Decision) => versions.some(({ order }) => !order);

export function createPaymentsJudge(
  params: Params,
  report: (outcome: Outcome<PaymentTag>) => void,
): RunningJudge<PaymentFacts> {
  const lieutenants = params.hasFourthServer ? ['B', 'C', 'D'] : ['B', 'C'];
  const ledger = new Ledger(({ body }) => body as unknown as Order, ['report']);
  const isSetToLie = { A: false, C: false };
  let open: Payment | null = null;
  let facts: PaymentFacts = { liars: [], isWrong: false, totals: { split: 0, refused: 0, overruled: 0 } };

  /** As in the lesson's spec, a server is a liar if it is set to lie when the order starts, or when it sends. */
  function noteLiar({ liars }: Payment, node: keyof typeof isSetToLie): void {
    if (isSetToLie[node]) liars.add(node);
    facts = { ...facts, liars: [...liars] };
  }

  function start(invoked: EntryOf<'invoked'>): void {
    open = { invoked, pays: invoked.value === 'pay', liars: new Set(), messages: [], decisions: [] };
    facts = { ...facts, isWrong: false };
    noteLiar(open, 'A');
    noteLiar(open, 'C');
  }

  function finish(payment: Payment, endUs: Micros): void {
    const verdict = getVerdict(payment, lieutenants);
    const { honest, isSplit, isWrong, down } = verdict;
    const safeStatus = down.length > 0 ? 'unsynced' : 'right';
    const status = isWrong ? 'wrong' : safeStatus;
    const isPaid = honest.length > 0 && honest.every(({ pays }) => pays);
    const tags: PaymentTag[] = [status];
    const totals = { ...facts.totals };
    const count = (tag: keyof typeof totals) => {
      tags.push(tag);
      totals[tag]++;
    };
    if (isWrong) count(isSplit ? 'split' : 'refused');
    if (honest.some(isOverruled)) count('overruled');
    if (isPaid) tags.push('paid');
    if (isPaid && honest.some(lacksVersion)) tags.push('paid-anyway');
    facts = { ...facts, isWrong, totals };
    open = null;
    const { op: id, at: startUs } = payment.invoked;
    const explain = explainPayment(payment, verdict);
    report({ id, node: 'A', startUs, endUs, status, listTags: () => tags, explain });
  }

  function onDecision(payment: Payment, node: string, pays: boolean, at: Micros): void {
    const versions = ['A', ...lieutenants.filter((id) => id !== node)].map((sender) => {
      const message = payment.messages.find(({ sent }) => sent.from === sender && sent.to === node);
      return { sender, message, order: message?.end?.type === 'delivered' ? message.subject : undefined };
    });
    payment.decisions.push({ node, at, pays, versions });
    if (payment.decisions.length === lieutenants.length) finish(payment, at);
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (entry.type === 'command' && entry.command.verb === 'set') {
        const { param, value } = entry.command;
        if (param === 'commanderLies') isSetToLie.A = value !== 'nobody';
        if (param === 'lieutenantLies') isSetToLie.C = value !== 'nobody';
      } else if (entry.type === 'invoked') start(entry);
      else if (!open) return;
      else if (message && entry.type === 'sent') {
        open.messages.push(message);
        if (entry.from === 'C') noteLiar(open, 'C');
      } else if (entry.type === 'persisted' && entry.key === 'pays')
        onDecision(open, String(entry.node), entry.value === true, entry.at);
      else if (entry.type === 'timer fired' && entry.name === END_TIMER) finish(open, entry.at);
    },
    getFacts: () => facts,
  };
}
