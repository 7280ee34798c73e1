import { group, range, sum } from 'd3-array';
import { expect, it } from 'vitest';
import { getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { createSnapshot } from '#/engine/results/snapshot';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  playRuns,
  playScript,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type Design, KEPT_GAPS } from '#/engine/running/session';
import { type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, EntryOf, Json } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { bookSpec } from '../spec';
import { books } from './books';
import type { BookFacts } from './books-judge';
import type { Delivery, QueueState } from './roles';

const DESIGNS: readonly Design[] = [
  { params: {} },
  { params: { hasHeartbeats: true } },
  { params: { hasHeartbeats: true, isIdempotent: true } },
];
const FATES: Readonly<Record<string, string>> = { lost: 'got lost', cut: 'hit the cut link' };

const runs = playRuns(books, DESIGNS, 10, [
  [set('work', 2500), 14],
  [set('loss', 50), 14],
  [set('timeout', 10_000), cut('A-printer'), 14],
  [cut('A-printer'), 14],
  [crash('A'), crash('B'), 14],
]).map((run) => ({ ...run, view: replayRun(books, bookSpec, run).view }));

const read = (value: Json) => (value ?? {}) as Delivery;
const toNumber = (id: string) => Number(id.split('/')[1]);
const listBooks = (trace: readonly Entry[]) =>
  trace.filter((entry) => entry.type === 'persisted').filter(({ key }) => key === 'books');

it('finds exactly the orders whose own history breaks the spec, which is of one job', () => {
  for (const run of runs) {
    const doubled = [...group(listBooks(run.trace), ({ value }) => read(value).number)].filter(
      ([, history]) => {
        const state = { view: run.view, history, metrics: null };
        const facts = bookSpec.measure(createSnapshot(books.scenario, books.module, bookSpec, state, false));
        return bookSpec.safety?.['no book is printed twice']?.findViolation(facts, true);
      },
    );
    const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
    expect(new Set(wrong.map(({ id }) => toNumber(id)))).toEqual(new Set(doubled.map(([number]) => number)));
    if (run.row === 2) expect(wrong).toEqual([]);
  }
});

it('says that an order has no book exactly where the spec finds Ann waiting, and the spec finds no job lost', () => {
  const verdicts = new Set<boolean>();
  for (const run of runs) {
    const { view } = run;
    const queued = getNodeState<QueueState>(getRoleNodes(view, 'queue')[0])?.jobs ?? [];
    for (const { id, status, startUs } of listFinalOutcomes(run).filter(
      (outcome) => outcome.status !== 'error',
    )) {
      const number = toNumber(id);
      // This queue has its jobs in memory, and the spec reads them from a disk.
      const value = { status: queued.some((job) => job.number === number) ? 'visible' : 'deleted' };
      const history = [
        { type: 'persisted', node: 'queue', at: 0, key: 'job', value } as unknown as EntryOf<'persisted'>,
        ...listBooks(run.trace).filter((book) => read(book.value).number === number),
      ];
      const state = { view, history, metrics: null };
      const facts = bookSpec.measure(createSnapshot(books.scenario, books.module, bookSpec, state, false));
      const findViolation = (name: string) => bookSpec.liveness[name]?.findViolation(facts, false);
      expect(findViolation('no job is lost')).toBeNull();
      // An order that has left the strip gets no new outcome.
      if (Number(history[1]?.at) - startUs >= (KEPT_GAPS - 1) * books.gapUs) continue;
      // A job that has its book and still waits for a “delete” is right for the judge.
      const isWaiting = findViolation('the job leaves the queue')?.text === 'Ann still waits for her book.';
      expect(status === 'unsynced').toBe(isWaiting);
      verdicts.add(isWaiting);
    }
  }
  expect(verdicts.size).toBe(2);
});

/** Rebuilds an order from the trace up to its outcome. */
function readOrder(trace: readonly Entry[], number: number, nowUs: number) {
  const all = traceMessages(trace);
  const list = (kind: string, of = number) =>
    all.filter(({ sent }) => sent.kind === kind && read(sent.body).number === of);
  const listArrived = (kind: string, of = number) =>
    list(kind, of).filter(({ fate }) => fate === 'delivered');
  const orders = trace.filter((entry) => entry.type === 'invoked');
  const orderedAt = Number(orders[number - 1]?.at);
  const bookTimes = group(listBooks(trace), ({ value }) => read(value).number);
  const count = bookTimes.get(number)?.length ?? 0;
  const accepted = trace.flatMap((entry) =>
    entry.type === 'completed' && entry.outcome === 'ok' ? toNumber(entry.op) : [],
  );
  const timers = trace.filter((entry) => 'name' in entry && entry.name === `visibility ${number}`);
  const printers = listArrived('print').map(({ sent }) => read(sent.body).delivery);
  const lastDelivery = list('job').length;
  const [printer = 0] = printers;
  const blamed = [lastDelivery, Math.max(1, printer - 1), Math.min(...printers)][printers.length] ?? 0;
  const job = list('job')[blamed - 1];
  const worker = job?.sent.to;
  const expiry = timers.find(({ type, id }) => type === 'timer fired' && id > Number(job?.sent.id));
  const timer = timers.findLast(({ type, id }) => type === 'timer set' && id < (expiry?.id ?? Infinity));
  const isBeforeExpiry = (entry: Entry | undefined) => (entry?.id ?? Infinity) < (expiry?.id ?? Infinity);
  const findDrop = (kind: string, fate?: string) =>
    list(kind).findLast(
      (message) =>
        read(message.sent.body).delivery === blamed &&
        message.end?.type === 'dropped' &&
        isBeforeExpiry(message.end) &&
        FATES[message.fate] === (fate ?? FATES[message.fate]),
    );
  const hasCrashed = trace.some(
    (entry) =>
      entry.type === 'crashed' &&
      entry.node === worker &&
      entry.id > Number(job?.sent.id) &&
      isBeforeExpiry(entry),
  );
  const isRerunFirst = (other: number, rerun: TracedMessage | undefined = list('job', other)[1]) =>
    rerun !== undefined &&
    rerun.sent.at >= orderedAt &&
    rerun.sent.id < (list('job')[0]?.sent.id ?? Infinity) &&
    ['job', 'print', 'printed', 'delete']
      .flatMap((kind) => list(kind, other))
      .every(({ end }) => end?.type !== 'dropped' || end.id > rerun.sent.id);
  const hasRival = (other: number) =>
    list('job', other)
      .slice(1)
      .some((rerun) => isRerunFirst(other, rerun));
  const couldFinish =
    !['job', 'print', 'printed', 'delete'].some((kind) => findDrop(kind)) &&
    (!hasCrashed || list('delete').some(({ sent }) => isBeforeExpiry(sent)));
  const isWait = (text: string) => formatDuration(nowUs - orderedAt) === text;
  const facts: Record<string, (...groups: string[]) => unknown> = {
    'The queue already held (\\d) jobs, which is our limit, so it rejected #N': (text) =>
      !accepted.includes(number) &&
      accepted.filter((other) => listArrived('delete', other).length === 0).length === Number(text),
    'Worker (.) crashed': (name) => name === worker && (hasCrashed || job?.fate === 'receiver down'),
    'Worker (.) was only slow': (name) => name === worker && couldFinish,
    'The “(job|ok)” for (.) (got lost|hit the cut link)': (kind, name, fate) =>
      name === worker && findDrop(kind === 'ok' ? 'printed' : kind, fate),
    '(.)’s “?(print|delete|heartbeat)”? (got lost|hit the cut link)': (name, kind, fate) =>
      name === worker && findDrop(kind, fate) && (kind !== 'heartbeat' || couldFinish),
    'the timeout of (\\d+ s) ran out': (text) =>
      formatDuration(Number(expiry?.at) - Number(timer?.at)) === text,
    '(.)’s “print” never arrived, but its heartbeats keep #N hidden from the other worker': (name) =>
      name === worker &&
      !expiry &&
      Number(timer?.at) > Number(findDrop('print')?.end?.at) &&
      timer?.type === 'timer set' &&
      nowUs > Number(job?.sent.at) + timer.delayUs,
    'A worker reran #(\\d+) first, although nothing had failed': (other) => hasRival(Number(other)),
    'After ([\\d.]+ m?s), #N has no book yet': (text) => count === 0 && isWait(text),
    'Book #N was printed ([\\d.]+ m?s) after the order': (text) =>
      bookTimes.get(number)?.[0]?.at === nowUs && isWait(text),
    'The job ran again, but the printer knew the key #N': () => printers.length === 2 && count === 1,
    'The job ran again, and printed a second book #N': () => count === 2,
  };
  return {
    status: accepted.includes(number) ? ['unsynced', 'right', 'wrong'][count] : 'error',
    numbers: {
      extraCount: sum(bookTimes.values(), ({ length }) => length - 1),
      unprintedCount: accepted.filter((other) => !bookTimes.has(other)).length,
    },
    claims: Object.entries(facts).map(([source, holds]) => claim(source, holds)),
  };
}

it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
  const phrases = { held: 'heartbeats keep', ignored: 'knew the key' };
  checkOutcomes(runs, Object.keys(phrases), ({ trace }) => (outcome) => {
    const number = toNumber(outcome.id);
    const { view, facts } = outcome.moment;
    const { status, numbers, claims } = readOrder(trace.slice(0, view.entries), number, view.at);
    // Each tag says what one checked sentence says.
    const tags = Object.entries(phrases).flatMap(([tag, phrase]) =>
      outcome.explain().text.includes(phrase) ? tag : [],
    );
    expect(facts as BookFacts).toMatchObject(numbers);
    return {
      tags: [String(status), ...tags],
      claims,
      normalize: (text) => text.replaceAll(new RegExp(`#${number}\\b`, 'g'), '#N'),
    };
  });
});

it('says that the work crosses its limit exactly where a timeout runs out', () => {
  const { min = 0, max: last = 0, step, describeLimit } = books.sliders.work ?? {};
  for (const value of range(min, last + 1, step)) {
    const { session, runs: recorded } = playScript(books, DESIGNS, [set('work', value), 14]);
    const haveExpired = recorded.map(({ trace }) =>
      trace.some(({ type, node }) => type === 'timer fired' && node === 'queue'),
    );
    expect(haveExpired).toEqual([describeLimit?.(session.settings.values).isCrossed, false, false]);
  }
});
