import { group, range, sum } from 'd3-array';
import { expect, it } from 'vitest';
import { createSnapshot } from '#/engine/results/snapshot';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  type PlayedRun,
  playRuns,
  playScript,
  REPAIR,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { refundsSpec, traceRefunds } from '../spec';
import type { GroupMessages, Payment, Refund } from '../types';
import { refunds } from './refunds';
import type { RefundFacts } from './refunds-judge';

const DESIGNS = ['before', 'after', 'conditional'].map((commit) => ({ params: { commit } }));
const FATES: Readonly<Record<string, string>> = { lost: 'got lost', cut: 'hit the cut link' };

const runs = playRuns(refunds, DESIGNS, 16, [
  ...range(4).map((index) => [4 + index / 4, crash('A'), 14]),
  [3, cut('A-database'), 9, REPAIR, 6],
  [set('loss', 40), 30],
  [set('work', 900), 30],
]);

/** Returns what the judge knows at the end of a run. */
function getFinalFacts({ params, trace }: PlayedRun): RefundFacts {
  const judge = refunds.createJudge(params, () => {});
  for (const entry of trace) judge.onEntry(entry);
  return judge.getFacts();
}

const listWrites = (trace: readonly Entry[], name: string) =>
  trace.filter((entry) => entry.type === 'persisted').filter(({ key }) => key === name);
const getOffset = ({ value }: { value: unknown }) => (value as Refund).offset;

it('finds exactly the skipped and repeated refunds that the spec finds in the whole history', () => {
  for (const run of runs) {
    const { view } = replayRun(refunds, refundsSpec, run);
    const history = run.trace.filter(({ type }) => type === 'persisted');
    const state = { view, history, metrics: null };
    // The spec also calls a refund skipped while a consumer that has committed it is about to pay it.
    const held = view.nodes.flatMap(({ state }) => {
      const { batch = [], position = 0 } = (state ?? {}) as { batch?: Refund[]; position?: number };
      return batch.map(({ offset }) => offset).filter((offset) => offset >= position);
    });
    const traced = traceRefunds(createSnapshot(refunds.scenario, refunds.module, refundsSpec, state, false));
    const ids = new Map(
      run.trace.flatMap((entry) => (entry.type === 'invoked' ? [[entry.event, entry.op]] : [])),
    );
    const statuses = new Map(listFinalOutcomes(run).map(({ id, status }) => [id, status]));
    for (const { entry, offset, repeats, isPaid, isAhead } of traced) {
      if (!isPaid && held.includes(offset)) continue;
      expect(statuses.get(ids.get(entry.event) ?? '') === 'wrong').toBe(
        repeats.length > 0 || (!isPaid && !isAhead),
      );
    }
    const { extraCount, skippedCount, lag } = getFinalFacts(run);
    expect(extraCount).toBe(sum(traced, ({ repeats }) => repeats.length));
    expect([...statuses.values()].filter((status) => status === 'wrong')).toHaveLength(
      skippedCount + extraCount,
    );
    expect(lag).toBe(traced.filter(({ isAhead }) => isAhead).length);
    if (run.row !== 0) expect(skippedCount).toBe(0);
    if (run.row !== 1) expect(extraCount).toBe(0);
  }
});

/** Rebuilds a refund from the trace up to its outcome. */
function readRefund(trace: readonly Entry[], id: string, nowUs: number) {
  const start = trace.find((entry) => entry.type === 'invoked' && entry.op === id) as Entry;
  const log = listWrites(trace, 'log');
  const offset = log.findIndex(({ event }) => event === start.event);
  const committed = Number(listWrites(trace, 'committed').at(-1)?.value ?? 0);
  const messages = group(traceMessages(trace), ({ sent }) => sent.kind);
  const list = (kind: string) => messages.get(kind) ?? [];
  const writes = list('write').filter(
    ({ sent }) => (sent.body as GroupMessages['write']).refund.offset === offset,
  );
  const payments = listWrites(trace, 'payments').filter((write) => getOffset(write) === offset);
  const [first, second] = payments
    .slice(-2)
    .map(({ event }) => writes.find(({ end }) => end?.event === event));
  const batches = list('batch').filter(({ sent }) =>
    (sent.body as GroupMessages['batch']).refunds.some((refund) => refund.offset === offset),
  );
  const findBatch = (write: TracedMessage | undefined) =>
    batches.findLast(({ sent }) => sent.to === write?.sent.from && sent.id < write.sent.id)?.sent;
  const [older, newer] = [findBatch(first), findBatch(second)].sort((a, b) => Number(a?.id) - Number(b?.id));
  const findAfter = (from: Entry | undefined, type: Entry['type'], node: string) =>
    trace.find((entry) => entry.type === type && entry.node === node && entry.id > Number(from?.id));
  const timeout = findAfter(older, 'timer fired', 'broker');
  const drop = writes
    .filter(({ fate }) => FATES[fate])
    .sort((a, b) => Number(a.end?.id) - Number(b.end?.id))
    .at(-1);
  const isSkipped = offset >= 0 && offset < committed && payments.length === 0;
  const isWait = (text: string) => formatDuration(nowUs - start.at) === text;
  const isZombie = older !== newer && second !== undefined && findBatch(second) === older;
  const hasPayerCrashed = findAfter(first?.sent, 'crashed', String(first?.sent.from)) !== undefined;
  const facts: Record<string, (...groups: string[]) => unknown> = {
    'The lag was already (\\d+), which is the limit here, so the broker rejected this refund': (text) =>
      offset < 0 && log.length - committed === Number(text),
    'A payment for #N (got lost|hit the cut link)': (fate) => FATES[drop?.fate ?? ''] === fate,
    'After ([\\d.]+ m?s) in the log, #N is still unpaid': (text) => !first && isWait(text),
    '(.) paid #N after ([\\d.]+ m?s) in the log': (name, text) =>
      (payments[0]?.value as Payment | undefined)?.consumer === name && isWait(text),
    '(.) crashed, but its payment for #N was already on its way': (name) =>
      first?.sent.from === name && hasPayerCrashed,
    'The same write stored offset (\\d+)': (text) =>
      listWrites(trace, 'stored offset').find(({ event }) => event === payments[0]?.event)?.value ===
      Number(text),
    '(.) crashed before it paid #N': (name) =>
      batches.at(-1)?.sent.to === name &&
      findAfter(batches.at(-1)?.sent, 'crashed', name) &&
      writes.length === 0,
    'The committed offset is past it, so no consumer will read it again': () => isSkipped,
    'The confirmation for #N (got lost|hit the cut link), so (.) sent the payment again': (fate, name) =>
      FATES[list('written').find(({ sent }) => sent.event === first?.end?.event)?.fate ?? ''] === fate &&
      second?.sent.from === name &&
      older === newer,
    '(.) crashed before the broker had its commit, so the broker handed out #N again': (name) =>
      older?.to === name && Number(findAfter(older, 'crashed', name)?.id) < Number(newer?.id),
    '(.) didn’t poll for ([\\d.]+ s), so the broker handed out #N again': (name, text) =>
      older?.to === name &&
      Number(timeout?.id) < Number(newer?.id) &&
      formatDuration(Number(timeout?.at) - older.at) === text,
    '(.) was replaced, but still paid it from its old batch': (name) =>
      isZombie && older?.to === name && timeout,
    '(.) paid it again': (name) => second?.sent.from === name,
  };
  const tags = {
    'last-before-crash':
      payments.length === 1 &&
      hasPayerCrashed &&
      (findBatch(first)?.body as GroupMessages['batch'] | undefined)?.refunds.at(-1)?.offset === offset,
  };
  return {
    offset,
    count: payments.length,
    tags: Object.entries(tags).flatMap(([tag, isSet]) => (isSet ? tag : [])),
    claims: Object.entries(facts).map(([source, holds]) => claim(source, holds)),
  };
}

it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
  const skippedCounts = new Map<PlayedRun, number>();
  checkOutcomes(runs, ['last-before-crash'], (run) => (outcome) => {
    const { view } = outcome.moment;
    const { offset, count, tags, claims } = readRefund(
      run.trace.slice(0, view.entries),
      outcome.id.replace(/ \d+$/, ''),
      view.at,
    );
    const unpaidStatus = outcome.explain().text.includes('is past it') ? 'wrong' : 'unsynced';
    const status = offset < 0 ? 'error' : ([unpaidStatus, 'right'][count] ?? 'wrong');
    if (status === 'wrong' && count === 0) {
      skippedCounts.set(run, (skippedCounts.get(run) ?? 0) + 1);
      expect(listWrites(run.trace, 'payments').map(getOffset)).not.toContain(offset);
    }
    return { tags: [status, ...tags], claims, normalize: (text) => text.replaceAll(`#${offset}`, '#N') };
  });
  for (const run of runs) expect(getFinalFacts(run).skippedCount).toBe(skippedCounts.get(run) ?? 0);
});

it('says that the work crosses its limit exactly where a full batch misses the poll timeout', () => {
  const { min = 0, max = 0, step, describeLimit } = refunds.sliders.work ?? {};
  for (const value of range(min, max + 1, step)) {
    const script = [crash('A'), crash('B'), set('work', value), 8, restart('A'), 8];
    const { session, runs: recorded } = playScript(refunds, DESIGNS, script);
    const hasTimedOut = recorded[1]?.trace.some(
      ({ type, node }) => type === 'timer fired' && node === 'broker',
    );
    expect(hasTimedOut).toBe(describeLimit?.(session.settings.values).isCrossed);
  }
});
