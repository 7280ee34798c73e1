import { group, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  claim,
  crash,
  type PlayedRun,
  playRuns,
  playScript,
  REPAIR,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import type { Design, Script } from '#/engine/running/session';
import {
  type Claim,
  checkLimit,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry, Json } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { createReport, incidentSpec } from '../../busy-shop-spec';
import type { Order } from '../../types';
import { readEnd } from '../read-end.fixture';
import { createStore } from './store';

const KEYS = { timeouts: true, deduplicates: true };
const RELEASES: readonly Design[] = [
  { params: {} },
  { params: { timeouts: true, tries: 1 } },
  { params: { timeouts: true } },
  { params: KEYS },
];
const CHECKS: readonly Design[] = [
  { params: KEYS },
  { params: { ...KEYS, metrics: true } },
  { params: { ...KEYS, metrics: true, outbox: true } },
];
const releases = createStore({ lossyService: 'payments', dashboard: false });
const checks = createStore({ lossyService: 'warehouse', dashboard: true });
const DROP = '(got lost|hit the cut link|found [\\w ]+ down)';

/** Random play seldom has a long outage. */
const SCRIPTS: readonly Script[] = [
  [crash('warehouse'), 84, crash('shop'), 2],
  [set('delay', 1300), 8, crash('payments'), 14, crash('shop'), 1],
  [set('loss', 30), 12],
  [set('delay', 1300), crash('warehouse'), 6, REPAIR, crash('shop'), REPAIR, 4],
];

/** Waits in half gaps, so that no outcome is replaced before it is recorded. */
const scripts = SCRIPTS.map((script) =>
  [2, ...script, REPAIR, 12].flatMap(
    (item): Script => (typeof item === 'number' ? range(2 * item).map(() => 1 / 2) : [item]),
  ),
);
const runs = [
  ...playRuns(releases, RELEASES, 12, scripts).map((run) => ({ ...run, system: releases })),
  ...playRuns(checks, CHECKS, 12, scripts).map((run) => ({ ...run, system: checks })),
];

const getNumber = (value: Json) => (value as Order).orderNumber;
const toNumber = (id: string) => Number(id.split('/')[1]);

function describeFate({ sent, fate }: TracedMessage) {
  const name = sent.to === 'payments' ? 'Payments' : `the ${sent.to}`;
  return { lost: 'got lost', cut: 'hit the cut link', 'receiver down': `found ${name} down` }[fate];
}

/** Rebuilds the orders as they were after an event, from the raw trace. What the shop will do is read from its timers and disk. */
function createOracle({ trace, params }: PlayedRun) {
  const messages = group(
    traceMessages(trace),
    ({ sent }) => getNumber(sent.body),
    ({ sent }) => sent.kind,
  );
  const writes = trace.filter((entry) => entry.type === 'persisted');
  const writesByNumber = group(writes, ({ value }) => getNumber(value));
  const timers = group(
    trace.filter((entry) => 'name' in entry),
    ({ name }) => Number(name.split(' ').at(-1)),
  );
  const outboxes = writes.filter(({ key }) => key === 'outbox');
  const crashes = trace.filter(({ type, node }) => type === 'crashed' && node === 'shop');
  const invocations = trace.filter(({ type }) => type === 'invoked');

  function readOrder(number: number, event: number) {
    const isPast = (entry: Entry | undefined) => entry !== undefined && entry.event <= event;
    const list = (kind: string) =>
      (messages.get(number)?.get(kind) ?? [])
        .filter(({ sent }) => isPast(sent))
        .map((message) =>
          isPast(message.end) ? message : { ...message, end: undefined, fate: 'under way' },
        );
    const find = (key: string) =>
      (writesByNumber.get(number) ?? []).filter((write) => write.key === key && isPast(write));
    const [[request], charges, receipts, ships, [error]] = [
      list('order'),
      list('charge'),
      list('receipt'),
      list('ship'),
      list('error'),
    ];
    const [payments, [lamp], [save]] = [find('charges'), find('parcels'), find('orders')];
    const findCrash = (since: Entry | undefined) =>
      crashes.find((other) => since && other.id > since.id && isPast(other));
    const timer = timers.get(number)?.findLast(isPast);
    const hasTimer = timer?.type === 'timer set' && !findCrash(timer);
    const isInOutbox = ((outboxes.findLast(isPast)?.value ?? []) as Json[]).map(getNumber).includes(number);
    const hasWorker =
      charges.length > 0 && !error && list('confirmed').length === 0 && !findCrash(charges[0]?.sent);
    const isMoving = [...list('order'), ...charges, ...receipts, ...ships].some(({ end }) => !end);
    const isTrying = isInOutbox || (hasTimer && !save);
    const flag = invocations.find(
      ({ at }) => params.metrics && payments[0] && at >= payments[0].at + 3_000_000,
    );
    const isUnreached = request !== undefined && describeFate(request) !== undefined;
    return {
      number,
      request,
      charges,
      receipts,
      ships,
      payments,
      lamp,
      save,
      error,
      hasTimer,
      timeoutUs: timer?.type === 'timer set' ? timer.delayUs : undefined,
      hasWorker,
      isInOutbox,
      isTrying,
      isUnreached,
      startUs: invocations[number - 1]?.at ?? 0,
      reason: (error?.sent.body as { reason?: string })?.reason,
      failure: isUnreached ? request.end : error?.sent,
      eraser:
        !save && (timer?.type === 'timer set' || !params.timeouts)
          ? findCrash(charges.at(-1)?.sent)
          : undefined,
      isStuck: hasWorker && !hasTimer && !isMoving && list('shipped').every(({ end }) => end),
      isLost: payments.length > 0 && !lamp && !isTrying && !isMoving,
      flag,
      isFlagged: isPast(flag) && (lamp?.id ?? Infinity) > (flag?.id ?? 0),
    };
  }

  return (event: number) =>
    invocations.filter((entry) => entry.event <= event).map((_, index) => readOrder(index + 1, event));
}
type OracleOrder = ReturnType<ReturnType<typeof createOracle>>[number];

const countRetrying = (orders: readonly OracleOrder[]) =>
  orders.filter(({ hasWorker, charges, save }) => hasWorker && charges.length > 1 && !save).length;

function listClaims(order: OracleOrder, orders: readonly OracleOrder[], outcome: KeptOutcome): Claim[] {
  const { charges, receipts, ships, payments, lamp, save, error } = order;
  const { entries } = outcome.explain();
  /** A message that a sentence names must be in the lanes. */
  const hasShownFate = (list: readonly TracedMessage[], fate: string) =>
    list.some((message) => entries.includes(message.sent) && describeFate(message) === fate);
  const count = (holds: (other: OracleOrder) => unknown) => String(orders.filter(holds).length);
  const isLate = ({ sent, end, fate }: TracedMessage) => {
    const charge = charges.find((other) => other.end?.event === sent.event);
    const waitUs = (end?.at ?? outcome.endUs) - (charge?.sent.at ?? Infinity);
    return entries.includes(sent) && ['delivered', 'under way'].includes(fate) && waitUs >= 1_000_000;
  };
  return [
    claim('Order #N found the shop down', () => order.isUnreached),
    claim(
      '(\\d) charges had no receipt yet, which is our simulation’s limit',
      (n) => n === count((other) => other.hasTimer && !other.save),
    ),
    claim(
      'The outbox had reached our simulation’s limit of (\\d+) orders',
      (n) => Number(n) <= Number(count(({ isInOutbox }) => isInOutbox)),
    ),
    claim('All (\\d) workers were busy', (n) => n === count(({ hasWorker }) => hasWorker)),
    claim('(\\d) of them for ever', (n) => n === count(({ isStuck }) => isStuck)),
    claim('(\\d) of them with a retry', (n) => Number(n) === countRetrying(orders)),
    claim('The shop rejected #N', () => error && charges.length === 0),
    claim(`The “ship” for #N ${DROP}`, (fate) => hasShownFate(ships.slice(0, 1), fate)),
    claim(`A charge for #N ${DROP}`, (fate) => hasShownFate(charges, fate)),
    claim(`A receipt for #N ${DROP}`, (fate) => hasShownFate(receipts, fate)),
    claim('A receipt for #N missed the timeout of 1 s', () => receipts.some(isLate)),
    claim('The shop crashed before it had a receipt, and forgot #N', () => order.eraser),
    claim('Without a timeout, its worker waits for ever', () => order.isStuck),
    claim('The customer paid nothing, and gets no lamp', () => payments.length === 0 && !order.isTrying),
    claim('The customer paid, and gets no lamp', () => payments.length === 1 && order.isLost),
    claim('The customer paid twice, and gets no lamp', () => payments.length === 2 && order.isLost),
    claim('The shop has saved the order, and keeps trying', () => order.isInOutbox),
    claim(
      'The shop keeps asking, with the same key and a timeout of 2 s',
      () => order.hasTimer && !save && order.timeoutUs === 2_000_000,
    ),
    claim('The retry had no key, so the customer paid twice', () => payments.length === 2),
    claim('Payments knew the repeat by its key', () => receipts.length > 1 && payments.length === 1),
    claim(
      'The customer paid once, and the lamp left after ([\\d.]+ m?s)',
      (wait) => payments.length === 1 && formatDuration((lamp?.at ?? 0) - order.startUs) === wait,
    ),
    claim(
      '(?:The|but the) check flagged the order ([\\d.]+ s) after the payment',
      (wait) => order.isFlagged && formatDuration((order.flag?.at ?? 0) - (payments[0]?.at ?? 0)) === wait,
    ),
    claim(
      'The check will flag it after waiting 3 s for a parcel',
      () => order.flag && !order.isFlagged && !lamp,
    ),
    claim('The customer saw no error', () => !order.failure),
    claim('Before that, the customer saw an error', () => lamp && error && error.sent.id < lamp.id),
    claim('The dashboard counted no error for it', () => !order.failure),
    claim('The customer saw an error', () => error),
  ];
}

function listTags(order: OracleOrder, orders: readonly OracleOrder[]): string[] {
  const { payments, lamp, isLost, isFlagged, failure } = order;
  const isRight = lamp !== undefined && payments.length === 1;
  const tags = {
    right: isRight,
    wrong: isLost || payments.length > 1,
    unknown: !lamp && order.isTrying,
    error: payments.length === 0 && !order.isTrying,
    exhausted: order.reason === 'workers' && orders.filter(({ isStuck }) => isStuck).length === 4,
    'paid-twice': payments.length > 1,
    lost: isLost,
    unnoticed: isLost && !failure,
    caught: isLost && isFlagged,
    late: isRight && isFlagged,
  };
  return Object.entries(tags).flatMap(([tag, holds]) => (holds ? tag : []));
}

describe('the judge of the store', () => {
  it('finds exactly the lost orders and double charges that the spec finds in the whole history', () => {
    for (const { system, ...run } of runs) {
      const report = createReport(replayRun(system, incidentSpec, run));
      const { facts, openIds } = readEnd(system, run);
      const listNumbers = (effects: readonly { value: Order }[]) =>
        effects
          .map(({ value }) => value.orderNumber)
          .filter((number) => !openIds.map(toNumber).includes(number));
      const lost = new Set(listNumbers(report.involved.unshipped));
      const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
      expect(new Set(wrong.map(({ id }) => toNumber(id)))).toEqual(
        new Set([...lost, ...listNumbers(report.involved.wrongCharges)]),
      );
      expect(facts).toMatchObject({
        lostCount: lost.size,
        doubledCount: report.chargedTwice,
        paidCount: report.paid,
        shippedCount: report.shipped,
      });
      expect(report.doubleParcels).toBe(0);
      expect(openIds.length).toBeLessThanOrEqual(2);
      if (run.params.deduplicates) expect(report.chargedTwice).toBe(0);
    }
  });

  it('reports a wrong order once, even if the check flags it later', () => {
    for (const run of runs) {
      const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
      expect(readEnd(run.system, run).wrongCount).toBe(wrong.length);
    }
  });

  it('shows the flag on the stage of an order that a crash has erased', () => {
    const { session } = playScript(checks, CHECKS.slice(-1), [4.5, crash('shop'), 12]);
    const caught = session.runs[0]?.outcomes.find((outcome) => outcome.listTags().includes('caught'));
    expect(caught?.moment.facts).toMatchObject({ overdueCount: 1 });
  });

  it('explains nothing that happened after the moment on an outcome’s stage', () => {
    for (const [outcome, firstText] of runs.flatMap(({ outcomes }) => [...outcomes])) {
      const { text, marks } = outcome.explain();
      expect(text).toBe(firstText);
      expect(marks.filter(({ at }) => at > outcome.moment.view.at)).toEqual([]);
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    const rareTags = ['exhausted', 'paid-twice', 'lost', 'unnoticed', 'caught', 'late'];
    checkOutcomes(runs, rareTags, (run) => {
      const readOrders = createOracle(run);
      return (outcome) => {
        const orders = readOrders(outcome.moment.view.index);
        const index = toNumber(outcome.id) - 1;
        const order = orders[index] as OracleOrder;
        const count = (holds: (other: OracleOrder) => unknown) => orders.filter(holds).length;
        expect(outcome.moment.facts).toEqual({
          workers: orders
            .filter(({ hasWorker }) => hasWorker)
            .map(({ number, isStuck }) => ({ number, isStuck })),
          paidCount: count(({ payments }) => payments.length > 0),
          shippedCount: count(({ lamp }) => lamp),
          doubledCount: count(({ payments }) => payments.length > 1),
          lostCount: count(({ isLost }) => isLost),
          errorCount: count(({ failure }) => failure),
          flaggedCount: run.params.metrics ? count(({ isFlagged }) => isFlagged) : null,
          overdueCount: count(({ isFlagged, lamp }) => isFlagged && !lamp),
        });
        const normalize = (text: string) => text.replaceAll(`#${order.number}`, '#N');
        return { tags: listTags(order, orders), claims: listClaims(order, orders, outcome), normalize };
      };
    });
  });
});

it('says that Payments crosses the timeout exactly where an order goes unanswered', () =>
  checkLimit(releases, RELEASES, 'delay'));
