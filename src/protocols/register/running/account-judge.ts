/** Judges an account that keeps running. An answer shows the balance, and is wrong unless a single copy would show it. */

import { asMessage } from '#/engine/contracts/selectors';
import type { LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Params } from '#/engine/sim';
import { second } from '#/engine/units';
import { type Cell, mergeLatest, readCell } from '../cell';
import { parseCallId } from '../disk';
import type { Receipt } from '../edits';
import type { RegisterMessages, ReplicaRecord } from '../types';
import { AccountBooks, type Decision, isWrong } from './account-books';
import { explainOverwrite, explainPayment } from './explain-account';
import { findOnlyObstacle, type Obstacle } from './read-round';
import { type Completion, isDeliveredBefore, type LoggedRequest, RequestLog } from './request-log';

/** Every message of a request has ended by then. */
const KEPT_US = 3 * second;

export const OPENING_BALANCE = 100;
export const REPLICAS = ['A', 'C', 'B'];
export const HOMES = { alice: 'A', bob: 'B' };

/** An obstacle is the one reason for an error. `overwritten`: the copies agree on a wrong balance. */
export type AccountTag = Status | Obstacle | 'overwritten';

export interface CustomerFacts {
  readonly amount: number;
  /** Null while the customer waits. */
  readonly status: Status | null;
  readonly receipt: Receipt | null;
}

export interface AccountFacts {
  readonly balance: number;
  /** The payments that a merge has overwritten, and that the balance therefore lacks. */
  readonly forgottenCount: number;
  readonly copies: Readonly<Record<string, number>>;
  /** Each customer's latest request. */
  readonly customers: Readonly<Record<string, CustomerFacts>>;
}

export function createAccountJudge(
  { policy }: Params,
  report: (outcome: Outcome<AccountTag>) => void,
): RunningJudge<AccountFacts> {
  const log = new RequestLog(REPLICAS, HOMES, OPENING_BALANCE);
  const books = new AccountBooks(OPENING_BALANCE);
  /** With this many holders, every later quorum finds a balance. */
  const holdersNeeded = policy === 'paxos' ? 2 : 1;
  /** The decision that wrote each replica's copy, and the copy that a message carries. */
  const writers: Record<string, Decision | null> = {};
  const carried = new Map<LoggedMessage, Decision>();
  const decisions = new Map<LoggedRequest, Decision>();
  let customers: AccountFacts['customers'] = {};
  let overwriteCount = 0;
  let forgottenCount = 0;
  /** Since the copies last agreed. Without one, payments that cancel out leave no trace. */
  let hasWrongAnswer = false;

  /** Returns the writer of the newest copy that a replica has, or has been told of for a request. */
  function findBase(request: LoggedRequest, entry: Entry): Decision | null {
    const replies = request.messages.filter(
      (message) =>
        message.sent.kind === 'value' &&
        isDeliveredBefore(message, entry) &&
        !request.ignored.includes(message),
    );
    return replies.reduce((newest, reply) => {
      const other = carried.get(reply);
      if (!other?.cell || !newest?.cell) return newest ?? other ?? null;
      return mergeLatest(newest.cell, other.cell) === newest.cell ? newest : other;
    }, writers[request.home] ?? null);
  }

  /** Returns the decision that a replica saves with a record, if it has just made one. */
  function readDecision(entry: EntryOf<'persisted'>, cell: Cell | null): Decision | null {
    const body = log.delivered && asMessage<RegisterMessages>(log.delivered.sent).body;
    const request = body && 'call' in body ? log.findRequest(body.call) : undefined;
    if (!request || request.home !== entry.node || decisions.has(request)) return null;
    const served = (entry.value as ReplicaRecord).served[request.client];
    if (served?.serial !== parseCallId(request.id).serial || served.answer === undefined) return null;
    const receipt = served.answer as Receipt;
    const seen = receipt.balance - (receipt.isApproved ? Number(request.value) : 0);
    const base = findBase(request, entry);
    const decision = {
      request,
      entry,
      receipt,
      seen,
      cell,
      base,
      updates: [],
      holders: new Set<string>(),
      booking: null,
    };
    decisions.set(request, decision);
    return decision;
  }

  /** Once all replicas hold the same copy, whatever it lacks is lost for good. */
  function checkAgreement(writer: Decision, entry: Entry): void {
    if (policy !== 'available' || REPLICAS.some((id) => writers[id] !== writer)) return;
    const facts = { gap: books.findGap(writer), trueBalance: books.balance, winner: writer, entry };
    books.settle(writer);
    const isOff = facts.trueBalance !== books.balance;
    const isHarm = isOff || (facts.gap.count > 0 && hasWrongAnswer);
    hasWrongAnswer = false;
    if (!isHarm) return;
    forgottenCount += facts.gap.count;
    report({
      id: `overwrite/${++overwriteCount}`,
      node: null,
      startUs: entry.at,
      endUs: entry.at,
      status: 'wrong',
      listTags: () => (isOff ? ['wrong', 'overwritten'] : ['wrong']),
      explain: () => explainOverwrite(facts),
    });
  }

  function onPersisted(entry: EntryOf<'persisted'>, oldCell: Cell | undefined): void {
    const replica = entry.node ?? '';
    const cell = log.cells[replica] === oldCell ? null : (log.cells[replica] as Cell);
    const own = readDecision(entry, cell);
    if (own && !cell) books.book(own);
    const writer = cell && (own ?? (log.delivered && carried.get(log.delivered)));
    if (!writer) return;
    writers[replica] = writer;
    if (writer.holders.add(replica).size >= holdersNeeded) books.book(writer);
    checkAgreement(writer, entry);
  }

  function onSent(message: LoggedMessage): void {
    const { from, to, kind } = message.sent;
    const writer = writers[from];
    if (!writer || (kind !== 'value' && kind !== 'store' && kind !== 'replicate')) return;
    carried.set(message, writer);
    // Of the endless repeats during a cut, only the first and one that arrives explain anything.
    if (kind === 'replicate' && !writer.updates.some(({ sent }) => sent.to === to))
      writer.updates.push(message);
  }

  function onDelivered(message: LoggedMessage): void {
    const updates = message.sent.kind === 'replicate' ? carried.get(message)?.updates : undefined;
    const hasArrived = ({ sent, end }: LoggedMessage) =>
      sent.to === message.sent.to && end?.type === 'delivered';
    if (updates && !updates.some(hasArrived)) updates.push(message);
  }

  function onCompleted({ op, outcome, at }: Completion): void {
    const request = log.findRequest(op) as LoggedRequest;
    const decision = decisions.get(request);
    const answered = outcome === 'ok' ? decision : undefined;
    let status: Status = outcome === 'failed' ? 'error' : 'unknown';
    if (answered) status = isWrong(answered) ? 'wrong' : 'right';
    hasWrongAnswer ||= status === 'wrong';
    customers = {
      ...customers,
      [request.client]: { amount: Number(request.value), status, receipt: answered?.receipt ?? null },
    };
    report({
      id: op,
      node: request.client,
      startUs: request.startUs,
      endUs: at,
      status,
      listTags: () => [status, findOnlyObstacle(request) ?? status],
      explain: () => explainPayment(request, decision, books),
    });
  }

  function onInvoked({ node, value, at }: EntryOf<'invoked'>): void {
    customers = { ...customers, [node ?? '']: { amount: Number(value), status: null, receipt: null } };
    // Weak maps wouldn't do: each decision would keep the one before it alive, through its messages.
    for (const message of carried.keys()) if (message.sent.at < at - KEPT_US) carried.delete(message);
    for (const request of decisions.keys()) if (request.startUs < at - KEPT_US) decisions.delete(request);
  }

  return {
    onEntry(entry) {
      const oldCell = log.cells[entry.node ?? ''];
      const sent = log.add(entry);
      if (sent) onSent(sent);
      else if (entry.type === 'delivered') onDelivered(log.delivered as LoggedMessage);
      else if (entry.type === 'persisted') onPersisted(entry, oldCell);
      else if (entry.type === 'completed') onCompleted(entry);
      else if (entry.type === 'invoked') onInvoked(entry);
    },
    getFacts: () => ({
      balance: books.balance,
      forgottenCount,
      copies: Object.fromEntries(REPLICAS.map((id) => [id, Number(readCell(log.cells[id] as Cell))])),
      customers,
    }),
  };
}
