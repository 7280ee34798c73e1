import type { Reasons } from '#/course/results/check-reason.fixture';
import { getOrderReasons } from '#/course/results/common-reasons.fixture';
import { findOrders, getOrderKey } from '#/course/results/order-history.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, hasLostDisk } = run;
  const [orders, pizzas] = [findOrders(history, 'order placed'), findOrders(history, 'ledger')];
  const confirmed = findOrders(history, 'status changed').filter(({ status }) => status === 'confirmed');
  const hasDuplicate = new Set(pizzas.map(getOrderKey)).size < pizzas.length;
  const shownPizzas = getTexts('kitchen').reduce(
    (sum, text) => sum + (text === 'baked' ? 1 : Number(/×(\d+)/.exec(text)?.[1] ?? 0)),
    0,
  );
  const isShownInFull = orders.length <= 6;
  const remembersIds = params.deduplication !== 'never';
  const isRetryHarmless = params.sends !== 'once' && pizzas.length <= orders.length;
  const reasons: Reasons = {
    ...getOrderReasons(run),
    'Sam lost his disk, and with it the IDs that he knew.': hasLostDisk('kitchen'),
    'No confirmation came in time, so the app repeated orders that did arrive.':
      hasDuplicate && params.sends !== 'once',
    'Sam remembers nothing, so he baked every copy of an order that arrived.': hasDuplicate && !remembersIds,
    'The app lost its disk and reused IDs, so Sam took new orders for repeats.':
      hasLostDisk('app') && remembersIds,
    'The app sends each order only once, so a lost order stays lost.':
      params.sends === 'once' && pizzas.length < orders.length,
    'The app sent * repeat(|s), but Sam bakes each ID only once.': isRetryHarmless && remembersIds,
    'The app sent * repeat(|s), but only one copy of each order reached Sam.':
      isRetryHarmless && !remembersIds,
  };
  return [
    reasons,
    run.checkNumbers({ orders: orders.length, pizzas: pizzas.length }),
    isShownInFull && shownPizzas !== pizzas.length && `Sam shows ${shownPizzas} of ${pizzas.length} pizzas`,
    isShownInFull &&
      getTexts('app').filter((text) => text === 'done').length !== confirmed.length &&
      'the app miscounts its confirmations',
  ];
};

export default oracle;
