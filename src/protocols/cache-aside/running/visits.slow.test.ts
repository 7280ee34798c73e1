import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { checkOutcomes, claim, cut, playRuns, playScript, set } from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import type { Design } from '#/engine/running/session';
import type { Entry, EntryOf, RunHistory } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { findStaleReads } from '../spec';
import { visits } from './visits';
import type { VisitFacts } from './visits-judge';

const DESIGNS: readonly Design[] = [
  { params: {} },
  { params: { ttlUs: 2e6 } },
  { params: { ttlUs: 2e6, design: 'leases' } },
];

const runs = playRuns(visits, DESIGNS, 48, [
  [3, set('query', 1100), 16],
  [3, cut('admin-cache'), { type: 'act', action: 'change' }, 16],
]);

const getBody = (entry: Entry | undefined) =>
  (entry && 'body' in entry ? entry.body : {}) as { id?: string; price?: number };
const getMessageName = (entry: Entry) => ('nth' in entry ? `${entry.from} ${entry.nth}` : '');
const findEnd = (trace: readonly Entry[], id: string) =>
  trace.filter((entry): entry is EntryOf<'late'> => entry.type === 'late').find(({ op }) => op === id);

it('finds exactly the stale reads that the spec finds in the whole history', () => {
  let count = 0;
  for (const run of runs) {
    const requests = run.trace
      .filter((entry) => entry.type === 'invoked')
      .map(({ op: id, f, at: startedAt }) => {
        const end = findEnd(run.trace, id);
        return { id, f, startedAt, endedAt: end?.at, outcome: end?.outcome, observation: end?.observation };
      });
    const effects = run.trace
      .filter((entry) => entry.type === 'persisted')
      .map(({ key, value }) => ({ name: key, value: (value as unknown[])[0] }));
    const stale = findStaleReads({ requests, effects } as unknown as RunHistory).map(({ id }) => id);
    const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
    expect(new Set(wrong.map(({ id }) => id))).toEqual(new Set(stale));
    if (run.row === 2) expect(stale).toEqual([]);
    count += stale.length;
  }
  expect(count).toBeGreaterThan(0);
});

/** Rebuilds a request from the trace up to its outcome. */
function readRequest(trace: readonly Entry[], id: string) {
  const list = (type: 'sent' | 'delivered' | 'dropped', kind: string, before = Infinity) =>
    trace.filter((entry) => entry.type === type && entry.kind === kind && entry.id < before);
  const listOwn = (type: 'sent' | 'delivered', kind: string) =>
    list(type, kind).filter((entry) => getBody(entry).id === id);
  const getPrice = (entry: Entry | undefined) =>
    getBody(list('sent', 'write').find((write) => getBody(write).id === getBody(entry).id)).price ?? 10;
  const start = trace.find((entry) => entry.type === 'invoked' && entry.op === id) as Entry;
  const end = findEnd(trace, id);
  const price = end?.outcome === 'ok' ? Number(end.observation.value) : undefined;
  const write = list('delivered', 'write', start.id).at(-1);
  const isAnswered = listOwn('delivered', 'hit').length + listOwn('delivered', 'miss').length > 0;
  const getId = listOwn('delivered', 'get').at(-1)?.id ?? 0;
  const isRefused = (set: Entry) => trace[set.id + 1]?.type === 'note';
  const cacheEvents = [
    ...list('delivered', 'set'),
    ...list('delivered', 'delete'),
    ...trace.filter(
      (entry) => entry.type === 'crashed' || (entry.type === 'timer fired' && entry.name === 'expiry'),
    ),
  ]
    .filter((entry) => entry.id < getId)
    .sort((a, b) => a.id - b.id);
  const isHit = listOwn('delivered', 'hit').length > 0;
  const last = cacheEvents.findLast((entry) => !isHit || !isRefused(entry));
  const met = isAnswered && ((last && 'kind' in last ? last.kind : last?.type) ?? 'nothing');
  const getDeletedPrice = (before?: number) =>
    Math.max(10, ...list('delivered', 'delete', before).map(getPrice));
  const deletedPrice = getDeletedPrice(last?.id);
  const isOvertaken = met === 'set' && deletedPrice > (getBody(last).price ?? 0);
  const isOld = price !== undefined && price < getPrice(write);
  const isOutdated = !isOld && price !== undefined && price < getPrice(list('delivered', 'write').at(-1));
  const isRejected = listOwn('delivered', 'rejected').length > 0;
  const deletes = list('sent', 'delete').filter((entry) => getPrice(entry) === getPrice(write));
  const haveEnded = (type: 'delivered' | 'dropped') =>
    deletes.some((sent) =>
      list(type, 'delete', type === 'dropped' ? start.id : Infinity).some(
        (other) => getMessageName(other) === getMessageName(sent),
      ),
    );
  const tags = {
    'expiry-stampede': met === 'timer fired' && isRejected,
    refilled: isOvertaken && !isHit && price !== undefined,
    undeleted: isOld && !isOvertaken && haveEnded('dropped') && !haveEnded('delivered'),
  };
  const queryId = listOwn('delivered', 'query')[0]?.id;
  const runningCount =
    list('delivered', 'query', queryId).length -
    list('sent', 'row', queryId).length -
    list('sent', 'rejected', queryId).length;
  const facts: Record<string, (...groups: string[]) => unknown> = {
    'The database saved \\$(\\d+)': (text) =>
      getBody(listOwn('delivered', 'write')[0]).price === Number(text),
    'Admin’s delete reached the cache': () => listOwn('delivered', 'delete').length > 0,
    'Admin’s delete didn’t arrive': () => listOwn('delivered', 'delete').length === 0,
    'Another read had the lease, so Web had to wait': () => listOwn('delivered', 'wait').length > 0,
    'The cache didn’t answer within (\\d+) ms': (text) =>
      !met &&
      Number(listOwn('sent', 'query')[0]?.at) - Number(listOwn('sent', 'get').at(-1)?.at) ===
        1000 * Number(text),
    'The cache was still empty': () => met === 'nothing',
    'A delete had emptied the cache': () => met === 'delete',
    'The entry’s TTL had run out': () => met === 'timer fired',
    'The cache had restarted empty': () => met === 'crashed',
    'The cache had refused “set \\$(\\d+)”, which had no valid lease': (text) =>
      last && isRefused(last) && getBody(last).price === Number(text),
    'The cache had \\$(\\d+)': (text) => isHit && !isOld && price === Number(text),
    'A slow “set \\$(\\d+)” reached the cache after the delete for \\$(\\d+)': (old, next) =>
      isOvertaken && price === Number(old) && deletedPrice === Number(next),
    'The price was \\$(\\d+), but no delete for it had reached the cache': (text) =>
      getPrice(write) === Number(text) && getDeletedPrice(getId) < Number(text),
    'The database was full, with (\\d) queries': (text) => isRejected && runningCount === Number(text),
    'The price rose during this visit': () => isOutdated,
    'The visitor got no price': () => end && price === undefined,
    'The visitor saw \\$(\\d+) after ([\\d.]+ m?s)': (text, wait) =>
      price === Number(text) && wait === formatDuration(Number(end?.at) - start.at),
  };
  const claims = Object.entries(facts).map(([source, holds]) => claim(source, holds));
  const isDeleted = listOwn('delivered', 'delete').length > 0;
  const isStale =
    isOld &&
    list('delivered', 'deleted', start.id).some(
      (reply) => getPrice(reply) > price && findEnd(trace, String(getBody(reply).id)),
    );
  return { price, isOld, isStale, isDeleted, isOutdated, tags, claims };
}

it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
  checkOutcomes(runs, ['expiry-stampede', 'refilled', 'undeleted'], ({ trace, outcomes }) => {
    let oldCount = 0;
    let failedCount = 0;
    return (outcome) => {
      const { id, node, status, moment } = outcome;
      const { price, isOld, isStale, isDeleted, isOutdated, tags, claims } = readRequest(
        trace.slice(0, moment.view.entries),
        id,
      );
      if (node !== 'web') return { tags: [isDeleted ? 'right' : 'unsynced'], claims };
      oldCount += Number(isOld);
      if (!price) failedCount++;
      expect(outcomes.get(outcome)?.includes('The price rose')).toBe(isOutdated);
      expect(moment.facts as VisitFacts).toMatchObject({ oldCount, failedCount, latest: { price, status } });
      const statuses = { error: !price, wrong: isStale, unsynced: isOld && !isStale, right: price && !isOld };
      return {
        tags: Object.entries({ ...statuses, ...tags }).flatMap(([tag, isSet]) => (isSet ? tag : [])),
        claims,
      };
    };
  });
});

it('says that the query time crosses its limit exactly where an expiry causes errors', () => {
  const { min = 0, max = 0, step, describeLimit } = visits.sliders.query ?? {};
  for (const value of range(min, max + 1, step)) {
    const { session, runs: recorded } = playScript(visits, DESIGNS, [3, set('query', value), 16]);
    const haveErrors = recorded.map((run) => listFinalOutcomes(run).some(({ status }) => status === 'error'));
    expect(haveErrors).toEqual([false, describeLimit?.(session.settings.values).isCrossed, false]);
  }
});
