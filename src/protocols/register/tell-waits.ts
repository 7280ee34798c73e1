/** What a price cost those who waited: how long a change took and a look, and who saw an old price all the same. */

import type { OperationRecord } from '#/sim';
import type { Moment, Reading, Teller } from '../telling';
import { missedBy } from './tell';

const tookMs = ({ invokedAt, completedAt }: OperationRecord): number =>
  Math.round(((completedAt ?? invokedAt) - invokedAt) / 1000);

const longest = (calls: readonly OperationRecord[]): number => Math.max(0, ...calls.map(tookMs));

export const waits: Teller = {
  outcomes: {
    unchanged: { says: 'Nobody has changed the price yet.', tone: 'plain' },
    saving: { says: 'The new price is being saved.', tone: 'waiting' },
    saved: { says: 'The new price is saved. That took {saved} ms.', tone: 'plain' },
    looking: { says: 'The customers are waiting for the price.', tone: 'waiting' },
    'no answer': { says: '{unanswered} of {views} got no answer.', tone: 'apart' },
    early: { says: '{early} of {views} looked too early and saw the old price.', tone: 'plain' },
    old: { says: '{old} of {views} saw the old price. Save {saved} ms, look {looked} ms.', tone: 'bad' },
    fresh: { says: 'All saw the new price. Save {saved} ms, look {looked} ms.', tone: 'good' },
  },
  read({ operations }: Moment): Reading {
    const writes = operations.filter(({ f }) => f === 'write');
    const reads = operations.filter(({ f }) => f === 'read');
    const old = reads.filter((read) => read.outcome === 'ok' && missedBy(read, writes)).length;
    const unanswered = reads.filter(({ outcome }) => outcome === 'failed' || outcome === 'unknown').length;
    // While a change is being saved, a look may honestly give either price.
    const newest = JSON.stringify(writes.at(-1)?.value ?? null);
    const seenNew = reads.filter(
      ({ outcome, seen }) => outcome === 'ok' && JSON.stringify(seen?.value ?? null) === newest,
    ).length;
    const early = reads.filter(({ outcome }) => outcome === 'ok').length - seenNew - old;
    const numbers = {
      ...{ old, early, unanswered, views: reads.length },
      ...{ saved: longest(writes), looked: longest(reads) },
    };
    const isOpen = ({ outcome }: OperationRecord) => outcome === 'open';
    if (writes.length === 0) return { outcome: 'unchanged', numbers };
    if (writes.some(isOpen)) return { outcome: 'saving', numbers };
    if (reads.length === 0) return { outcome: 'saved', numbers };
    if (reads.some(isOpen)) return { outcome: 'looking', numbers };
    if (old > 0) return { outcome: 'old', numbers };
    if (unanswered > 0) return { outcome: 'no answer', numbers };
    return { outcome: early > 0 ? 'early' : 'fresh', numbers };
  },
};
