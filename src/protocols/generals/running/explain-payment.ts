/** Gives the verdict on one order, and explains it by the versions that one honest server had. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { capitalize, formatList } from '#/engine/text';
import type { Order } from '../roles';

/** What a lieutenant had from one sender when it decided. */
interface Version {
  readonly sender: string;
  /** Undefined if none was sent. */
  readonly message: LoggedMessage<Order> | undefined;
  /** Undefined if it was missing. */
  readonly order: Order | undefined;
}

export interface Decision {
  readonly node: string;
  readonly at: Micros;
  readonly pays: boolean;
  /** The version from A comes first. */
  readonly versions: readonly Version[];
}

export interface Payment {
  readonly invoked: EntryOf<'invoked'>;
  /** What A decided, whatever it told the others. */
  readonly pays: boolean;
  readonly liars: Set<string>;
  readonly messages: LoggedMessage<Order>[];
  readonly decisions: Decision[];
}

/** Applies the lesson's two promises, agreement and validity, to the honest servers that have decided. */
export function getVerdict({ pays, liars, decisions }: Payment, lieutenants: readonly string[]) {
  const find = (id: string) => decisions.find(({ node }) => node === id);
  const honest = lieutenants.flatMap((id) => (liars.has(id) ? [] : (find(id) ?? [])));
  const isSplit = new Set(honest.map((decision) => decision.pays)).size > 1;
  const deviators = liars.has('A') ? [] : honest.filter((decision) => decision.pays !== pays);
  return {
    honest,
    deviators,
    isSplit,
    isWrong: isSplit || deviators.length > 0,
    down: lieutenants.filter((id) => !find(id)),
  };
}

type Verdict = ReturnType<typeof getVerdict>;

const SIGNATURES = { none: '', real: 'a signed ', forged: 'a forged ' };

const formatAction = (pays: boolean) => (pays ? 'paid' : 'didn’t pay');
const listNames = (decisions: readonly Decision[]) => formatList(decisions.map(({ node }) => node));

function describeVersion({ sender, message, order }: Version): string {
  const source = sender === 'A' ? 'from A' : `via ${sender}`;
  if (order) return `${SIGNATURES[order.signature]}${order.pays ? '“pay”' : '“don’t”'} ${source}`;
  if (!message) return `nothing ${source} (not sent)`;
  return `nothing ${source} (${message.end?.type === 'dropped' ? 'cut link' : 'too late'})`;
}

/** A lie that hasn't arrived explains nothing. */
function listLies({ pays, messages }: Payment): string[] {
  return messages.flatMap(({ sent: { from, to }, subject, trigger, end }) =>
    end?.type === 'delivered' && subject.pays !== (trigger?.subject.pays ?? pays)
      ? `server ${from} lied to ${to}, and `
      : [],
  );
}

/** Picks the server whose versions show the most. */
function findWitness({ pays }: Payment, { honest, deviators }: Verdict): Decision | undefined {
  const isOdd = (version: Version | undefined) => version?.order?.pays !== pays;
  const candidates = deviators.length > 0 ? deviators : honest;
  return (
    candidates.find(({ versions }) => isOdd(versions[0])) ??
    candidates.find(({ versions }) => versions.some(isOdd)) ??
    candidates[0]
  );
}

function describeOthers(witness: Decision, { honest, isSplit, isWrong, down }: Verdict): string {
  const opponents = honest.filter(({ pays }) => pays !== witness.pays);
  if (isSplit) return ` But ${listNames(opponents)} ${formatAction(!witness.pays)}.`;
  if (isWrong) return ' No honest server obeyed A’s honest order.';
  if (down.length > 0) return ` ${describeCrashes(down)}`;
  const others = honest.filter((other) => other !== witness);
  return others.length > 0 ? ` ${listNames(others)} did the same.` : '';
}

const describeCrashes = (down: readonly string[]) => `A crash kept ${formatList(down)} from deciding.`;

function describePayment(payment: Payment, verdict: Verdict): string {
  const witness = findWitness(payment, verdict);
  if (!witness) return describeCrashes(verdict.down);
  const versions = formatList(witness.versions.map(describeVersion));
  const decision = `${witness.node} had ${versions}, so it ${formatAction(witness.pays)}.`;
  return capitalize(listLies(payment).join('') + decision) + describeOthers(witness, verdict);
}

/** Returns the explanation of an order that has just ended. Messages that are still under way get their ends later. */
export function explainPayment(payment: Payment, verdict: Verdict): () => Explanation {
  const text = describePayment(payment, verdict);
  const tone = verdict.isWrong ? 'failed' : 'ok';
  const marks = verdict.honest.map(
    ({ node, at, pays }) => ({ node, at, label: pays ? 'paid' : 'not paid', tone }) as const,
  );
  return () => ({ text, marks, entries: listEntries(payment.messages) });
}
