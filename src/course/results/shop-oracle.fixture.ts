import type { Reasons } from './check-reason.fixture';
import { createCauseCheck } from './common-reasons.fixture';
import { splitList } from './run-queries.fixture';
import type { SceneOracle } from './scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, marks, isIncomplete } = run;
  const { getEffects, hasCrashed, hasLostDisk } = run;
  const getCustomers = (key: string) =>
    history.flatMap((item) =>
      item.type === 'persisted' && item.key === key ? (item.value as { from: string }).from : [],
    );
  const countRepeats = (all: readonly string[]) => new Set(all.filter((one, i) => all.indexOf(one) < i)).size;
  const [charges, orders, parcels] = [
    getCustomers('charges'),
    getCustomers('orders'),
    getCustomers('parcels'),
  ];
  const missing = [...new Set(charges)].filter((customer) => !parcels.includes(customer));
  const counts = {
    'paid again': countRepeats(charges),
    'got too many': countRepeats(parcels),
    'paid, no parcel': missing.length,
  };
  const texts = marks.flatMap((mark) => ('text' in mark ? (mark.text ?? []) : []));
  const shown = texts.join('\n');
  const { timeouts, deduplicates, outbox } = params;
  const unsaved = missing.filter((customer) => !orders.includes(customer));
  const paidWithError = history.filter(
    (item) =>
      item.type === 'recorded' &&
      item.record.kind === 'response' &&
      item.record.outcome === 'failed' &&
      charges.includes(`customer ${item.record.id}`),
  ).length;
  const [, claimedErrors] = /(\d+) (?:customers? )?paid but saw an error/.exec(run.result.text) ?? [];
  const { total, failed, unanswered } = run.result.requests;
  const shop = run.view.nodes.find(({ id }) => id === 'shop');
  // A timeout that is switched on during the run doesn't reach the calls that already hang.
  const isTimeoutTooLate = run.hasCommand('set') && shop?.timers.length === 0;
  const isAwaited = (name: string) =>
    JSON.stringify(shop?.state).includes(name === 'Warehouse' ? '"shipping"' : '"paying"');
  const confirmed = history.flatMap((item) =>
    item.type === 'recorded' && item.record.kind === 'response' && item.record.outcome === 'ok'
      ? `customer ${item.record.id}`
      : [],
  );
  const paidUnconfirmed = new Set(charges.filter((customer) => !confirmed.includes(customer))).size;
  const [, seen, charged = seen] = /^(\d+) .*, but (\d+)? ?\w+ charged anyway/.exec(run.result.text) ?? [];
  // A customer whose own phone crashed is in no count.
  const uncounted = paidUnconfirmed - Number(charged ?? 0);
  const isChargedRight = uncounted >= 0 && uncounted <= run.result.requests.abandoned;
  const hasRetries = getEffects('call billed').length > total;
  const hasSlowPages =
    new Set(getEffects('page loaded fast').map(({ value }) => value)).size <
    getEffects('page requested').length;
  const isCause = createCauseCheck(run, {
    'without keys, a retry pays again': !deduplicates && countRepeats(charges) > 0,
    'without keys, a retry ships again': !deduplicates && countRepeats(parcels) > 0,
    'not every paid order was saved': unsaved.length > 0,
    'orders wait in the outbox': outbox === true && missing.length > unsaved.length,
    'no outbox resends lost orders': !outbox && missing.length > unsaved.length,
    'every retry is billed': hasRetries,
  });
  const reasons: Reasons = {
    'With no timeout, workers wait for *. With no key, a retry pays again.': (name) =>
      !timeouts && !deduplicates && isAwaited(name),
    'Without idempotency keys, payments takes a repeated charge for a new one.':
      !deduplicates && countRepeats(charges) > 0,
    'Without idempotency keys, the warehouse ships every copy of an order.':
      !deduplicates && countRepeats(parcels) > 0,
    'An attacker changed the amounts, and none of these patterns notices that.': getEffects<{
      amount: number;
    }>('charges').some(({ value }) => value.amount !== 10),
    'Its disk was wiped.': hasLostDisk(),
    'Each waits for * to answer, and no timeout ends the wait.': (names) =>
      (!timeouts || isTimeoutTooLate) && splitList(names).every(isAwaited),
    'No receipt came in time, but a timeout doesn’t stop a charge.': timeouts === true && paidWithError > 0,
    'A card was charged, but the shop hasn’t saved the order that goes with it.': unsaved.length > 0,
    'Some paid orders aren’t saved, and others haven’t reached the warehouse.':
      unsaved.length > 0 && unsaved.length < missing.length,
    'The outbox keeps each order until the warehouse confirms it.': outbox === true,
    'The outbox sent each late order again until the warehouse confirmed it.': outbox === true,
    'Those orders haven’t reached the warehouse, and no outbox sends them again.':
      !outbox && missing.length > 0,
    '*. Also, *.': isCause,
    '*, and customers try only twice.': (fault) => isCause(fault) && unanswered > 0,
    '*, so the shop got no receipt in time.': (fault) => isCause(fault) && failed > 0,
    '*, so the shop keeps those orders.': (fault) => isCause(fault) && outbox === true,
    '*, so orders had to wait.': isCause,
    '*, so pages came late or not at all.': (fault) => isCause(fault) && hasSlowPages,
    'Pages queued behind orders that kept every worker waiting.': hasSlowPages,
    'The shop crashed between charging a card and saving the order.':
      hasCrashed('shop') && unsaved.length > 0,
    '*. The shop kept retrying after the error.': (cause) =>
      (cause === 'No receipt came in time' || isCause(cause)) && deduplicates === true && paidWithError > 0,
    '* customer( was|s were) offline, and never ordered.': (count) =>
      Number(count) === Number(params.purchases) - total,
    'Charges were sent again, and every retry is billed.': hasRetries,
    'Charges were sent again, and no circuit breaker held them back.': !params.breaker,
    'The shop showed an error whenever it couldn’t get a receipt from payments.': isIncomplete,
    'Some charges were sent again, but each key counts only once.':
      deduplicates === true && countRepeats(charges) === 0,
    '*.': isCause,
  };
  const checkCounts = () => [
    shown.includes('no parcel') !== missing.length > 0 && 'is wrong about missing parcels',
    shown.includes('paid again') !== countRepeats(charges) > 0 && 'is wrong about repeated charges',
    !texts.includes(`${new Set(charges).size} paid`) && 'miscounts payments',
    !texts.includes(`${parcels.length} shipped`) && 'miscounts parcels',
  ];
  const checkTotals = () => [
    shown.includes('The check passes') !== (charges.length === parcels.length) && 'is wrong about the check',
    marks.filter((mark) => mark.type === 'glyph' && mark.glyph === 'parcel').length !== parcels.length &&
      'draws the wrong number of parcels',
    ...['Ann', 'Ben'].flatMap((name, i) =>
      Object.entries({ charge: charges, parcel: parcels }).map(([noun, customers]) => {
        const count = customers.filter((customer) => customer === `customer ${i}`).length;
        const isSaid = marks.some(({ alt }) => alt?.startsWith(`${name}: ${count} ${noun}`));
        return !isSaid && `miscounts ${name}’s ${noun}s`;
      }),
    ),
  ];
  const checkWholeRun = () => [
    ...Object.entries(counts).flatMap(([label, count]) =>
      [...shown.matchAll(new RegExp(`(\\d+) ${label}`, 'g'))].map(
        ([text, n]) => Number(n) !== count && `says “${text}”`,
      ),
    ),
    ...(shown.includes('The check') ? checkTotals() : checkCounts()),
  ];
  // Each day has ten customers, and names only its worst harm.
  const checkDays = () =>
    [0, 1, 2].flatMap((day) => {
      const column = shown.split(/\w+day/)[day + 1] ?? '';
      const read = (label: string) => Number(new RegExp(`(\\d+) ${label}`).exec(column)?.[1] ?? 0);
      const isOfDay = (customer: string) => Math.floor(Number(customer.split(' ')[1]) / 10) === day;
      const repeats = countRepeats(charges.filter(isOfDay));
      return [
        read('paid again') !== repeats && `miscounts the repeated charges of day ${day}`,
        repeats === 0 &&
          read('no parcel') !== missing.filter(isOfDay).length &&
          `miscounts the missing parcels of day ${day}`,
      ];
    });
  return [
    reasons,
    run.checkNumbers({
      chargedTwice: countRepeats(charges),
      doubleParcels: countRepeats(parcels),
      missing: missing.length,
    }),
    /couldn’t buy|charged anyway/.test(run.result.text) &&
      !isChargedRight &&
      `${paidUnconfirmed} were charged without a confirmation`,
    seen !== undefined && Number(seen) !== failed + unanswered && 'miscounts the unconfirmed orders',
    claimedErrors !== undefined &&
      Number(claimedErrors) !== paidWithError &&
      'miscounts those who paid and saw an error',
    ...(run.scene === 'releases' ? checkDays() : checkWholeRun()),
  ];
};

export default oracle;
