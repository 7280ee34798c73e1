/** Judges the merged log, order by order. An order is wrong if one of its lines is listed above a cause. */

import { Ledger } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Params } from '#/engine/sim';
import { compareLines } from '../merged-log';
import type { Job, LogLine, SortKey } from '../types';
import { explainOrder } from './explain-order';
import { type Inversion, type Order, SERVERS, type WrittenLine } from './order';

/**
 * `above-cause`: a line is listed above the order's previous step, and none above an earlier line of its own server.
 * `out-of-time`: one of its lines is listed above any line that was written earlier.
 */
export type LogTag = Status | 'above-cause' | 'out-of-time';

export interface LogFacts {
  /** The lines of one order, and of the order that its explanation names, or else of the one before it. */
  readonly lines: readonly WrittenLine[];
  /** The line that this explanation calls out of time order. */
  readonly outOfTimeLine?: WrittenLine | undefined;
  /** How many orders have ended with the tag `out-of-time`. */
  readonly outOfTimeCount: number;
}

/** More than are written while any two orders overlap. */
const RECENT_LINES = 24;

function getStatus({ aboveCause, aboveOwn, aboveEarlier, drop }: Order): Status {
  if (aboveCause || aboveOwn) return 'wrong';
  // Shop hears nothing, and the customer may have paid.
  if (drop) return 'unknown';
  return aboveEarlier ? 'unsynced' : 'right';
}

export function createLogJudge(
  params: Params,
  report: (outcome: Outcome<LogTag>) => void,
): RunningJudge<LogFacts> {
  const openOrders = new Map<string, Order>();
  const ledger = new Ledger(({ body }) => openOrders.get((body as Partial<Job>).call ?? ''));
  /** Of all lines so far, each server's that is listed last. */
  const lastByServer = new Map<string, WrittenLine>();
  /** The line that is listed last: of all lines, and of those from before the latest line's microsecond. */
  let last: WrittenLine | undefined;
  let lastEarlier: WrittenLine | undefined;
  let recentLines: readonly WrittenLine[] = [];
  let latestCall: string | undefined;
  let facts: LogFacts = { lines: [], outOfTimeCount: 0 };
  let latestLineUs = -1;

  /** Equal stamps are listed in the order of the servers, which is that of the steps. */
  const findInversion = (line: WrittenLine, earlier: WrittenLine | undefined): Inversion | undefined =>
    earlier && (compareLines(params.sort as SortKey, line, earlier) || line.step - earlier.step) < 0
      ? { line, earlier }
      : undefined;

  function addLine(order: Order, line: WrittenLine): void {
    if (line.at > latestLineUs) lastEarlier = last;
    latestLineUs = line.at;
    const aboveOwn = findInversion(line, lastByServer.get(line.node));
    order.aboveOwn ??= aboveOwn;
    order.aboveCause ??= findInversion(line, order.lines.at(-1));
    order.aboveEarlier ??= findInversion(line, lastEarlier);
    order.lines.push(line);
    if (!aboveOwn) lastByServer.set(line.node, line);
    if (!findInversion(line, last)) last = line;
    recentLines = [...recentLines.slice(1 - RECENT_LINES), line];
    // The oldest open order stays on the stage until it has ended.
    const [oldest = order] = openOrders.values();
    show(oldest);
  }

  function show({ invoked, previousCall, aboveOwn, aboveCause, aboveEarlier }: Order): void {
    const harm = aboveOwn ?? aboveCause;
    const named = (harm ?? aboveEarlier)?.earlier;
    const calls = [invoked.op, named && named.call !== invoked.op ? named.call : previousCall];
    const known = named && !recentLines.includes(named) ? [named, ...recentLines] : recentLines;
    const lines = known.filter(({ call }) => calls.includes(call));
    facts = { ...facts, lines, outOfTimeLine: harm ? undefined : aboveEarlier?.line };
  }

  function endOrder(order: Order, { at }: Entry): void {
    const { invoked, aboveCause, aboveOwn, aboveEarlier } = order;
    const status = getStatus(order);
    const tags: LogTag[] = [status];
    if (aboveCause && !aboveOwn) tags.push('above-cause');
    if (aboveEarlier) {
      tags.push('out-of-time');
      facts = { ...facts, outOfTimeCount: facts.outOfTimeCount + 1 };
    }
    show(order);
    openOrders.delete(invoked.op);
    report({
      id: invoked.op,
      node: invoked.node,
      startUs: invoked.at,
      endUs: at,
      status,
      listTags: () => tags,
      explain: () => explainOrder(order, params),
    });
  }

  function onLine(entry: EntryOf<'persisted'>): void {
    const { value, node, at } = entry;
    const [line] = value as unknown as [LogLine];
    const order = openOrders.get(line.call);
    if (!order || node === null) throw new Error(`No open order has the line of ${line.call}.`);
    addLine(order, { node, at, ...line });
    if (order.lines.length === SERVERS.length) endOrder(order, entry);
  }

  return {
    onEntry(entry) {
      if (entry.type === 'invoked') {
        openOrders.set(entry.op, { invoked: entry, previousCall: latestCall, lines: [], messages: [] });
        latestCall = entry.op;
      }
      if (entry.type === 'persisted' && entry.key === 'log') onLine(entry);
      const message = ledger.read(entry);
      const order = message?.subject;
      if (order && entry.type === 'sent') order.messages.push(message);
      if (order && entry.type === 'dropped') {
        order.drop = entry;
        endOrder(order, entry);
      }
    },
    getFacts: () => facts,
  };
}
