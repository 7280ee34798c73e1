import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, marks, hasLostDisk } = run;
  const getWrites = (key: string) =>
    history.flatMap((item) =>
      item.type === 'persisted' && item.key === key
        ? { event: item.event, at: item.at, number: (item.value as { orderNumber: number }).orderNumber }
        : [],
    );
  const [orders, parcels] = [getWrites('orders'), getWrites('parcels')];
  const countParcels = (number: number) => parcels.filter((parcel) => parcel.number === number).length;
  const crashes = history.filter((item) => item.type === 'crashed' && item.node === 'shop');
  const unshipped = orders.filter(({ number }) => countParcels(number) === 0);
  const endsInCrash = ({ event, at }: { event: number; at: number }) =>
    crashes.some(
      (crash) =>
        crash.event === event || (crash.event > event && crash.at - at < Number(params.notifyDelayUs)),
    );
  const shows = (alt: string) => marks.some((mark) => mark.alt === alt);
  const hasOutbox = params.notification === 'outbox';
  const hasRepeat = parcels.some(({ number }) => countParcels(number) > 1);
  const isIgnored = (number: number) =>
    countParcels(number) === 0 && getWrites('sent').some((sent) => sent.number === number);
  const reasons: Reasons = {
    'An order arrived twice, and the shop saved both copies.':
      new Set(orders.map(({ number }) => number)).size < orders.length,
    'The warehouse forgot its order numbers with its disk.': hasLostDisk('warehouse'),
    'The warehouse got the same message again, and didn’t check the order number.':
      hasRepeat && !params.deduplicates,
    'A message arrived twice, and the warehouse shipped both copies.': hasRepeat,
    'The shop told the warehouse, and crashed before it saved the order.':
      crashes.length > 0 && parcels.some((parcel) => orders.every(({ number }) => number !== parcel.number)),
    'The shop crashed before saving an order, and it never resends a lost message.':
      params.notification === 'before saving' && crashes.length > 0 && unshipped.length > 0,
    'The crash cut off one answer. Also, *.': (fault) => orders.some(endsInCrash) && isTrueFault(run, fault),
    '*, and customers don’t try again.': (fault) => run.isIncomplete && isTrueFault(run, fault),
    'The warehouse mistook a late order for a repeat.':
      params.remembersOnlyHighest === true && orders.some(({ number }) => isIgnored(number)),
    'The shop’s disk was wiped.': hasLostDisk('shop'),
    'The outbox was wiped with the shop’s disk.': hasOutbox && hasLostDisk('shop'),
    'A message stays on the shop’s disk until the warehouse confirms it.': hasOutbox && unshipped.length > 0,
    'The shop saved the order, and crashed before it told the warehouse.':
      unshipped.length > 0 && unshipped.every(endsInCrash),
    'The crash kept one message from leaving, and the shop never resends a lost one.':
      unshipped.length > 1 && unshipped.some(endsInCrash),
    'The shop sends each message only once, even if it doesn’t get through.':
      !hasOutbox && unshipped.length > 0,
    'The crash cut off an answer, but the outbox kept the message to the warehouse.':
      hasOutbox && crashes.length > 0 && unshipped.length === 0,
  };
  return [
    reasons,
    ...['Ann', 'Ben', 'Cleo', 'Dan'].flatMap((name, i) => {
      const count = countParcels(i + 1);
      const isMissing = unshipped.some(({ number }) => number === i + 1);
      return [
        shows(`${name}: ${isIgnored(i + 1) ? 'ignored' : 'no parcel'}`) !== isMissing &&
          `is wrong about ${name}’s missing parcel`,
        count > 0 &&
          !shows(`${name}: ${count > 1 ? `${count} parcels` : 'sent'}`) &&
          `miscounts ${name}’s parcels`,
      ];
    }),
    run.checkNumbers({ paid: orders.length, parcels: parcels.length }),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, allTexts }) => {
  // The only Live puzzle with an outbox follows Ann's order, which is drawn before Ben's.
  const isInOutbox = allTexts.slice(0, allTexts.lastIndexOf('Ben')).includes('in outbox');
  return label === (node === 'shop' && isInOutbox ? 'outbox' : '');
};
