import { group, range, sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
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
import type { KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type Design, type Script, Session } from '#/engine/running/session';
import { type Claim, type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, Json } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { parcelsSpec } from '../small-shop-spec';
import type { Order } from '../types';
import { parcels } from './parcels';
import type { ParcelFacts } from './parcels-judge';
import { readEnd } from './read-end.fixture';

const DESIGNS: readonly Design[] = [
  { params: {} },
  { params: { retries: true } },
  { params: { notification: 'outbox' } },
  { params: { notification: 'outbox', deduplicates: true } },
];
/** Short plays reach these limits. */
const SMALL_DESIGNS = DESIGNS.map(({ params }) => ({
  params: { ...params, batchSize: 4, maxUnconfirmed: 8 },
}));
const LINK = 'shop-warehouse';
const DROP = '(got lost|hit the cut link|found the \\w+ down)';

// Random play seldom has a long outage, or lets a repeat overtake.
const SCRIPTS: readonly Script[] = [
  [cut(LINK), 9, crash('shop'), 20],
  [crash('warehouse'), 7],
  [set('delay', 600), 4.625, crash('shop'), set('delay', 120), restart('shop'), 2],
];
const scripts = SCRIPTS.map((script) => [...script, REPAIR, 8]);
const runs = [...playRuns(parcels, DESIGNS, 24, scripts), ...playRuns(parcels, SMALL_DESIGNS, 48, scripts)];

const getNumber = (value: Json) => (value as Order).orderNumber;
const toNumber = (id: string) => Number(id.split('/')[1]);

function describeFate({ sent, fate }: TracedMessage) {
  return { lost: 'got lost', cut: 'hit the cut link', 'receiver down': `found the ${sent.to} down` }[fate];
}

/** Rebuilds the orders as they were after an event, from the raw trace. What the shop holds is read from its timers and disk. */
function createOracle({ trace }: PlayedRun) {
  const messages = group(traceMessages(trace), ({ sent }) => getNumber(sent.body));
  const writes = trace.filter((entry) => entry.type === 'persisted');
  const writesByNumber = group(writes, ({ value }) => getNumber(value));
  const timers = group(
    trace.filter((entry) => 'name' in entry),
    ({ name }) => Number(name.split(' ').at(-1)),
  );
  const outboxes = writes.filter(({ key }) => key === 'outbox');
  const crashes = trace.filter(({ type, node }) => type === 'crashed' && node === 'shop');

  function readOrder(number: number, event: number) {
    const isPast = (entry: Entry | undefined) => entry !== undefined && entry.event <= event;
    const list = (kind: string) =>
      (messages.get(number) ?? [])
        .filter(({ sent }) => sent.kind === kind && isPast(sent))
        .map((message) =>
          isPast(message.end) ? message : { ...message, end: undefined, fate: 'under way' },
        );
    const find = (key: string) =>
      (writesByNumber.get(number) ?? []).filter((write) => write.key === key && isPast(write));
    const [[save], lamps, ships] = [find('orders'), find('parcels'), list('ship')];
    const ownCrashes = crashes.filter((crash) => save && crash.id > save.id && isPast(crash));
    const timer = timers.get(number)?.findLast(isPast);
    const isQueued = list('confirmed').some(({ sent }) => sent.id < (ships[0]?.sent.id ?? Infinity));
    const isDue = timer?.type === 'timer set' || (isQueued && ships.length === 0);
    const eraser = timer && isDue ? ownCrashes.find(({ id }) => id > timer.id) : undefined;
    const isInOutbox = ((outboxes.findLast(isPast)?.value ?? []) as Json[]).map(getNumber).includes(number);
    const isHeld = isInOutbox || (isDue && !eraser);
    const isUnshipped = save !== undefined && lamps.length === 0;
    const isLost = isUnshipped && !isHeld && ships.every(({ end }) => end);
    const hasFailed =
      isQueued ||
      ships.some(describeFate) ||
      ownCrashes.some(({ id }) => id < (ships[0]?.sent.id ?? Infinity));
    const arrivals = ships
      .filter(({ fate }) => fate === 'delivered')
      .sort((a, b) => (a.end?.id ?? 0) - (b.end?.id ?? 0));
    return {
      number,
      list,
      save,
      lamps,
      ships,
      arrivals,
      crashes: ownCrashes,
      eraser,
      isInOutbox,
      isHeld,
      isQueued,
      isLost,
      isUnshipped,
      hasFailed,
    };
  }

  const readOrders = (event: number) => [...messages.keys()].map((number) => readOrder(number, event));
  return readOrders;
}
type OracleOrder = ReturnType<ReturnType<typeof createOracle>>[number];

function listClaims(
  order: OracleOrder,
  orders: readonly OracleOrder[],
  outcome: KeptOutcome,
  readOrders: (event: number) => OracleOrder[],
): Claim[] {
  const { list, save, lamps, ships, arrivals, crashes } = order;
  const [first] = ships;
  const [earlier, later] = arrivals.slice(0, 2).sort((a, b) => a.sent.id - b.sent.id);
  const confirm = list('shipped').find(({ sent }) => sent.event === earlier?.end?.event);
  const isBeforeRepeat = (entry: Entry | undefined) => (entry?.id ?? Infinity) < (later?.sent.id ?? 0);
  const hasRestarted = crashes.some((crash) => crash.id > (earlier?.sent.id ?? 0) && isBeforeRepeat(crash));
  const { entries } = outcome.explain();
  /** A message that a sentence names must be in the lanes. */
  const getShownFate = (message: TracedMessage | undefined) =>
    message && entries.includes(message.sent) ? (describeFate(message) ?? message.fate) : 'not shown';
  return [
    claim('Order #N found the shop down', () => getShownFate(list('order')[0]) === 'found the shop down'),
    claim('The customer paid nothing, and gets no lamp', () => !save && lamps.length === 0),
    claim(
      'Our simulation has room for only (\\d+) unconfirmed messages',
      (count) => orders.filter(({ isHeld }) => isHeld).length === Number(count),
    ),
    claim('So the shop rejected #N, and took no money', () => !save && list('error').length === 1),
    claim('The shop sends only its (\\d+) oldest messages, so #N had to wait', (count) => {
      const thankedIn = list('confirmed')[0]?.sent.event ?? 0;
      const older = readOrders(thankedIn).filter(({ isHeld, number }) => isHeld && number < order.number);
      return order.isQueued && older.length >= Number(count);
    }),
    claim(`A “ship” for #N ${DROP}`, (fate) => ships.map(getShownFate).includes(fate)),
    claim('The shop saved #N, and crashed before it sent “ship”', () => crashes.length > 0 && !first),
    claim('The message is still in the outbox, on disk', () => order.isInOutbox),
    claim('The message is still in the shop’s memory', () => order.isHeld && !order.isInOutbox),
    claim('Nothing on its disk remembers that step', () => !order.isInOutbox),
    claim(`The only “ship” for #N ${DROP}`, (fate) => ships.length === 1 && getShownFate(first) === fate),
    claim('The customer has paid, and gets no lamp', () => order.isLost),
    claim('No “ship” for #N arrived', () => first && ships.every(describeFate)),
    claim(
      'The next retry was only in memory, and the shop’s crash erased it',
      () => order.eraser && !order.isInOutbox,
    ),
    claim(
      'So far, that crash has lost (\\d+) orders',
      (count) => countLostWith(order, orders) === Number(count),
    ),
    claim(
      'The shop crashed, but #N was in its outbox',
      () => (crashes[0]?.id ?? Infinity) < (first?.sent.id ?? 0),
    ),
    claim(
      'The first “ship” for #N arrived',
      () => getShownFate(first) === 'delivered' && first === arrivals[0],
    ),
    claim(
      `The first “ship” for #N ${DROP}, but a repeat arrived`,
      (fate) => getShownFate(first) === fate && getShownFate(arrivals[0]) === 'delivered',
    ),
    claim(
      'The first “ship” for #N was slow, but a repeat arrived',
      () => (first?.end?.id ?? Infinity) > (arrivals[0]?.end?.id ?? Infinity),
    ),
    claim(
      'The lamp left ([\\d.]+ m?s) after the payment',
      (wait) => formatDuration((lamps[0]?.at ?? 0) - (save?.at ?? 0)) === wait,
    ),
    claim(
      'The warehouse ignored a second copy, because it knew the number',
      () => arrivals.length > 1 && lamps.length === 1,
    ),
    claim(
      `The “confirm” for #N ${DROP}, so the shop repeated “ship”`,
      (fate) => getShownFate(confirm) === fate && isBeforeRepeat(confirm?.end),
    ),
    claim('The shop restarted with #N still in its outbox, so it repeated “ship”', () => hasRestarted),
    claim(
      'After ([\\d.]+ m?s), the shop had no “confirm” for #N, so it repeated “ship”',
      (wait) =>
        !hasRestarted &&
        !isBeforeRepeat(confirm?.end) &&
        formatDuration((later?.sent.at ?? 0) - (earlier?.sent.at ?? 0)) === wait,
    ),
    claim(
      'The warehouse sent a lamp for each copy',
      () => lamps.length > 1 && lamps.length === arrivals.length,
    ),
  ];
}

const countLostWith = ({ eraser }: OracleOrder, orders: readonly OracleOrder[]) =>
  orders.filter((other) => eraser && other.isLost && other.eraser === eraser).length;

function listTags(order: OracleOrder, orders: readonly OracleOrder[]): string[] {
  const { save, lamps, ships, arrivals, crashes, list } = order;
  if (!save) return ['error'];
  if (order.isLost) return countLostWith(order, orders) >= 3 ? ['wrong', 'mass-loss'] : ['wrong'];
  if (lamps.length === 0) return ['unsynced'];
  if (lamps.length === 1)
    return (arrivals[0]?.sent.at ?? 0) - save.at > 150_000 ? ['right', 'late'] : ['right'];
  const confirmation = list('shipped').find(({ fate }) => fate === 'delivered')?.end;
  const hasFault =
    crashes.some(({ id }) => id < (confirmation?.id ?? Infinity)) ||
    [...ships, ...list('shipped')].some(describeFate);
  return hasFault ? ['wrong'] : ['wrong', 'impatient'];
}

describe('the judge of parcels', () => {
  it('finds exactly the lost and doubled orders that the spec finds in the whole history', () => {
    for (const run of runs) {
      const snapshot = replayRun(parcels, parcelsSpec, run);
      const { facts, openIds } = readEnd(parcels, run);
      const { extra, parcelsWithoutOrder, involved } = parcelsSpec.measure(snapshot) as {
        extra: number;
        parcelsWithoutOrder: number;
        involved: Record<'unshipped' | 'repeatedParcels', { value: Json }[]>;
      };
      const listNumbers = (effects: { value: Json }[]) =>
        effects
          .map(({ value }) => getNumber(value))
          .filter((number) => !openIds.map(toNumber).includes(number));
      const lost = listNumbers(involved.unshipped);
      const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
      expect(new Set(wrong.map(({ id }) => toNumber(id)))).toEqual(
        new Set([...lost, ...listNumbers(involved.repeatedParcels)]),
      );
      expect(facts).toMatchObject({ lostCount: lost.length, extraCount: extra, waitingCount: 0 });
      expect(parcelsWithoutOrder).toBe(0);
      expect(openIds.length).toBeLessThanOrEqual(2);
      if (run.params.notification) expect(lost).toEqual([]);
      if (run.params.deduplicates) expect(extra).toBe(0);
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['impatient', 'mass-loss', 'late'], (run) => {
      const readOrders = createOracle(run);
      return (outcome) => {
        const orders = readOrders(outcome.moment.view.index);
        const order = orders.find(({ number }) => number === toNumber(outcome.id)) as OracleOrder;
        const { paid, isInterrupted: _, ...numbers } = outcome.moment.facts as ParcelFacts;
        expect(numbers).toEqual({
          pending: orders.filter(({ isHeld }) => isHeld).map(({ number }) => number),
          lostCount: orders.filter(({ isLost }) => isLost).length,
          extraCount: sum(orders, ({ lamps }) => Math.max(0, lamps.length - 1)),
          waitingCount: orders.filter(
            ({ isUnshipped, isLost, hasFailed }) => isUnshipped && !isLost && hasFailed,
          ).length,
        });
        for (const { number, parcelCount } of paid)
          expect(parcelCount).toBe(orders.find((other) => other.number === number)?.lamps.length);
        const normalize = (text: string) => text.replaceAll(`#${order.number}`, '#N');
        return {
          tags: listTags(order, orders),
          claims: listClaims(order, orders, outcome, readOrders),
          normalize,
        };
      };
    });
  });
});

it('calls a crash a mass loss only once none of its orders waits any more', () => {
  for (const gaps of range(4, 6, 0.1)) {
    const script = [cut('shop-warehouse'), gaps, crash('shop')];
    const { session } = playScript(parcels, [{ params: { retries: true } }], script);
    const hasTag = () => session.runs[0]?.outcomes.some(({ listTags }) => listTags().includes('mass-loss'));
    for (const _ of range(100)) if (!hasTag()) session.advance(session.nowUs + 10_000);
    expect(hasTag()).toBe(true);
    expect(session.runs[0]?.getMoment().facts).toMatchObject({ waitingCount: 0, pending: [] });
  }
});

it('marks all three lamps of an order on a slow link', () => {
  const { session } = playScript(parcels, [{ params: { notification: 'outbox' } }], [set('delay', 600), 9]);
  const marks = session.runs[0]?.outcomes.find(({ status }) => status === 'wrong')?.explain().marks;
  const lamps = marks?.filter(({ node }) => node === 'warehouse').map(({ label }) => label);
  expect(lamps).toEqual(['lamp', '2nd lamp', '3rd lamp']);
});

it('says that the delay crosses its limit exactly where it sends extra lamps', () => {
  const { min = 0, max = 0, step, describeLimit } = parcels.sliders.delay ?? {};
  for (const value of range(min, max + 1, step)) {
    const { session } = playScript(parcels, DESIGNS, [set('delay', value), 9]);
    const isCrossed = describeLimit?.(session.settings.values).isCrossed;
    expect(session.runs.map(({ wrongCount }) => wrongCount > 0)).toEqual([
      false,
      isCrossed,
      isCrossed,
      false,
    ]);
  }
});

it('goes on selling through a long outage of the warehouse, and then ships each order once', () => {
  const session = new Session(parcels, DESIGNS.slice(2));
  const readFacts = () => session.runs.map((run) => run.getMoment().facts as ParcelFacts);
  session.apply(crash('warehouse'));
  session.advance(400 * parcels.gapUs);
  expect(readFacts()).toMatchObject([{ waitingCount: 400 }, { waitingCount: 400 }]);
  session.apply(REPAIR);
  session.advance(412 * parcels.gapUs);
  const done = { waitingCount: 0, lostCount: 0, extraCount: 0 };
  expect(readFacts()).toMatchObject([done, done]);
});
