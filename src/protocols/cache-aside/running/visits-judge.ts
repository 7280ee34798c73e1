/** Follows each visitor's read. It is wrong if it began after a change was confirmed, and got an older price. */

import { asMessage } from '#/engine/contracts/selectors';
import { getMessageKey } from '#/engine/running/message-key';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf } from '#/engine/sim';
import { type CacheMessages, type CacheParams, INITIAL_PRICE } from '../types';
import {
  type CacheContents,
  explainChange,
  explainVisit,
  type Flight,
  type PriceChange,
  type Visit,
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

function listTags({ invoked, met, change, flights }: Visit, status: Status): VisitTag[] {
  const tags: VisitTag[] = [status];
  if (met?.type === 'expiry' && flights.at(-1)?.sent.kind === 'rejected') tags.push('expiry-stampede');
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
  const flights = new Map<string, { flight: Flight; change: PriceChange | undefined; met: CacheContents }>();
  let delivered: Flight | undefined;
  let invokedChange: EntryOf<'invoked'> | undefined;
  /** The latest change that Admin has sent, that the database has saved, and whose delete has arrived. */
  const changes: { sent?: PriceChange; saved?: PriceChange; deleted?: PriceChange } = {};
  let confirmedPrice = INITIAL_PRICE;
  let contents: CacheContents = { type: 'start' };
  let contentsBeforeSet: CacheContents = contents;
  let oldCount = 0;
  let failedCount = 0;
  let latest: VisitFacts['latest'] = null;

  const findVisit = ({ sent }: Flight) => visits.get((sent.body as { id?: string }).id ?? '');

  function onSent(sent: EntryOf<'sent'>): void {
    const { kind, body } = asMessage<CacheMessages>(sent);
    // The database sends its row from a timer.
    const query = kind === 'row' ? visits.get(body.id)?.flights.at(-1) : undefined;
    const flight: Flight = { sent, cause: kind === 'set' ? delivered : query };
    if (kind === 'write' && invokedChange)
      changes.sent = { invoked: invokedChange, price: body.price, write: flight };
    flights.set(getMessageKey(sent), {
      flight,
      change: sent.from === 'admin' ? changes.sent : undefined,
      met: contents,
    });
    const visit = findVisit(flight);
    visit?.flights.push(flight);
    if (visit && kind === 'get') visit.met = undefined;
  }

  function onDeleteEnded(change: PriceChange, flight: Flight, end: Entry): void {
    if (change.deletion?.end?.type === 'delivered') return;
    change.deletion = flight;
    if (end.type === 'dropped') change.firstDrop ??= end;
    const { op: id, node, at: startUs } = change.invoked;
    const status = end.type === 'delivered' ? 'right' : 'unsynced';
    const explanation = explainChange(change);
    report({ id, node, startUs, endUs: end.at, status, listTags: () => [], explain: () => explanation });
  }

  function onEnded(end: EntryOf<'delivered' | 'dropped'>): void {
    const { flight, change, met } = flights.get(getMessageKey(end)) ?? {};
    if (!flight) return;
    flights.delete(getMessageKey(end));
    flight.end = end;
    if (end.kind === 'delete' && change) onDeleteEnded(change, flight, end);
    if (end.type === 'dropped') return;
    delivered = flight;
    const { kind, body } = asMessage<CacheMessages>(end);
    const visit = findVisit(flight);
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
      contents = { type: 'entry', fill: { price: body.price, set: flight, overtaker } };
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
      if (entry.type === 'invoked') {
        const visit = {
          invoked: entry,
          change: changes.saved,
          confirmedPrice,
          flights: [],
          hasWaited: false,
        };
        if (entry.f === 'change') invokedChange = entry;
        else visits.set(entry.op, visit);
      } else if (entry.type === 'late') {
        const visit = visits.get(entry.op);
        if (visit) onVisitEnded(visit, entry);
        else confirmedPrice = changes.sent?.price ?? confirmedPrice;
      } else if (entry.type === 'sent') onSent(entry);
      else if (entry.type === 'delivered' || entry.type === 'dropped') onEnded(entry);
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
