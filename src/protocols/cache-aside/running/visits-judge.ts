/** Follows each visitor's read. It is wrong if it began after a change was confirmed, and got an older price. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf } from '#/engine/sim';
import { type CacheMessages, type CacheParams, INITIAL_PRICE } from '../types';
import {
  type CacheContents,
  explainChange,
  explainVisit,
  type MessageContext,
  type PriceChange,
  type Visit,
  type VisitMessage,
} from './explain-visit';

/**
 * `expiry-stampede`: it missed because the entry had expired, and the database rejected its query.
 * `undeleted`: it got an old price, because the change's deletes had been dropped.
 * `refilled`: it queried the right price, because the cache had refused a set that a delete had overtaken.
 */
export type VisitTag = Status | 'expiry-stampede' | 'undeleted' | 'refilled';

export interface VisitFacts {
  readonly cache: CacheContents['type'];
  /** Whether the latest change’s first delete has yet to arrive or get lost. */
  readonly isChanging: boolean;
  /** Visitors who came after the database had a new price, and saw an older one. */
  readonly oldCount: number;
  /** Visitors who got no price. */
  readonly failedCount: number;
  readonly latest: { readonly price: number | undefined; readonly status: Status } | null;
}

function getStatus({ change, confirmedPrice }: Visit, price: number | undefined): Status {
  if (price === undefined) return 'error';
  if (price < confirmedPrice) return 'wrong';
  return change && price < change.price ? 'unsynced' : 'right';
}

function listTags({ invoked, met, change, messages }: Visit, status: Status): VisitTag[] {
  const tags: VisitTag[] = [status];
  if (met?.type === 'expiry' && messages.at(-1)?.sent.kind === 'rejected') tags.push('expiry-stampede');
  if (met?.type === 'refusal' && met.fill.overtaker && status === 'right') tags.push('refilled');
  const isUndeleted =
    met?.type === 'entry' && !met.fill.overtaker && change?.deletion?.end?.type === 'dropped';
  if (isUndeleted && status === 'unsynced' && Number(change.firstDrop?.id) < invoked.id)
    tags.push('undeleted');
  return tags;
}

export function createVisitsJudge(
  { connections }: CacheParams,
  report: (outcome: Outcome<VisitTag>) => void,
): RunningJudge<VisitFacts> {
  const visits = new Map<string, Visit>();
  const ledger = new Ledger<MessageContext>(() => ({}), ['set']);
  let invokedChange: EntryOf<'invoked'> | undefined;
  /** The latest change that Admin has sent, that the database has saved, and whose delete has arrived. */
  const changes: { sent?: PriceChange; saved?: PriceChange; deleted?: PriceChange } = {};
  let confirmedPrice = INITIAL_PRICE;
  let contents: CacheContents = { type: 'start' };
  let contentsBeforeSet: CacheContents = contents;
  let oldCount = 0;
  let failedCount = 0;
  let latest: VisitFacts['latest'] = null;

  const findVisit = ({ sent }: VisitMessage) => visits.get((sent.body as { id?: string }).id ?? '');

  function onSent(message: VisitMessage): void {
    const { sent, subject } = message;
    const { kind, body } = asMessage<CacheMessages>(sent);
    if (kind === 'write' && invokedChange)
      changes.sent = { invoked: invokedChange, price: body.price, write: message };
    if (sent.from === 'admin') subject.change = changes.sent;
    else if (kind === 'hit' || kind === 'miss') subject.met = contents;
    else if (kind === 'row') subject.query = visits.get(body.id)?.messages.at(-1);
    const visit = findVisit(message);
    visit?.messages.push(message);
    if (visit && kind === 'get') visit.met = undefined;
  }

  function onDeleteEnded(change: PriceChange, message: VisitMessage, end: Entry): void {
    if (change.deletion?.end?.type === 'delivered') return;
    change.deletion = message;
    if (end.type === 'dropped') change.firstDrop ??= end;
    const { op: id, node, at: startUs } = change.invoked;
    const status = end.type === 'delivered' ? 'right' : 'unsynced';
    const explanation = explainChange(change);
    report({
      id,
      node,
      startUs,
      endUs: end.at,
      status,
      listTags: () => [status],
      explain: () => explanation,
    });
  }

  function onEnded(message: VisitMessage, end: EntryOf<'delivered' | 'dropped'>): void {
    const { change, met } = message.subject;
    if (end.kind === 'delete' && change) onDeleteEnded(change, message, end);
    if (end.type === 'dropped') return;
    const { kind, body } = asMessage<CacheMessages>(end);
    const visit = findVisit(message);
    if (visit && (kind === 'hit' || kind === 'miss')) visit.met = met;
    else if (visit && kind === 'wait') visit.hasWaited = true;
    else if (change && kind === 'write') {
      changes.saved = change;
      for (const other of visits.values()) other.laterPrice = change.price;
    } else if (kind === 'delete') {
      if (change) changes.deleted = change;
      contents = { type: 'delete' };
    } else if (kind === 'set') {
      const overtaker = (changes.deleted?.price ?? 0) > body.price ? changes.deleted : undefined;
      contentsBeforeSet = contents;
      contents = { type: 'entry', fill: { price: body.price, set: message, overtaker } };
    }
  }

  /** The cache's only note says that it refuses the set that has just arrived. */
  function onRefused(): void {
    if (contents.type !== 'entry') return;
    contents = contentsBeforeSet.type === 'entry' ? contentsBeforeSet : { ...contents, type: 'refusal' };
  }

  function onVisitEnded(visit: Visit, end: EntryOf<'completed' | 'late'>): void {
    visits.delete(end.op);
    const price = end.outcome === 'ok' ? Number(end.observation.value) : undefined;
    const status = getStatus(visit, price);
    const isOld = status === 'wrong' || status === 'unsynced';
    if (isOld) oldCount++;
    if (price === undefined) failedCount++;
    latest = { price, status };
    const { op: id, node, at: startUs } = visit.invoked;
    const tags = listTags(visit, status);
    const explanation = explainVisit(visit, end, price, isOld, connections);
    report({ id, node, startUs, endUs: end.at, status, listTags: () => tags, explain: () => explanation });
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (entry.type === 'invoked') {
        const visit = {
          invoked: entry,
          change: changes.saved,
          confirmedPrice,
          messages: [],
          hasWaited: false,
        };
        if (entry.f === 'change') invokedChange = entry;
        else visits.set(entry.op, visit);
      } else if (entry.type === 'late') {
        const visit = visits.get(entry.op);
        if (visit) onVisitEnded(visit, entry);
        else confirmedPrice = changes.sent?.price ?? confirmedPrice;
      } else if (message?.end) onEnded(message, message.end);
      else if (message) onSent(message);
      else if (entry.type === 'note' && entry.node === 'cache') onRefused();
      else if (entry.type === 'timer fired' && entry.name === 'expiry') contents = { type: 'expiry' };
      else if (entry.type === 'crashed') contents = { type: 'crash' };
    },
    getFacts: () => ({
      cache: contents.type,
      isChanging: changes.sent !== undefined && !changes.sent.deletion,
      oldCount,
      failedCount,
      latest,
    }),
  };
}
