/** Result sentences for the pizza scenarios. */

import type { View } from '#/sim';
import { getRoleNodes, getRoleStates, getRunParams, sumOverRole } from '../selectors';
import type { Summarizer } from '../summarizer';
import type { AppState } from './app';
import type { KitchenState } from './kitchen';
import type { OrdersParams } from './params';
import type { RouterState } from './router';
import { type AppOrder, createIsBaked, getLedger, getOrders, getTotals, type Totals } from './totals';

function classifyTotals({ orders, extra, none, isInProgress }: Totals): string {
  if (orders === 0 && extra === 0) return 'nothing ordered';
  if (isInProgress) return extra > 0 ? 'too many so far' : 'under way';
  if (none > 0) return extra > 0 ? 'too many and too few' : 'too few';
  return extra > 0 ? 'too many' : 'one each';
}

const TOTALS_TEXT = '{orders|order|orders}, {pizzas|pizza|pizzas}';

/** Reports whether each customer got exactly one pizza. */
export const pizzasSummarizer: Summarizer = {
  outcomes: {
    'nothing ordered': { text: 'Nobody has ordered yet.', tone: 'plain' },
    'under way': { text: `${TOTALS_TEXT} so far.`, tone: 'waiting' },
    'too many so far': { text: `${TOTALS_TEXT} so far. Nobody ordered {extra} of them.`, tone: 'bad' },
    'one each': { text: `${TOTALS_TEXT}. Every customer got one.`, tone: 'good' },
    'too many': { text: `${TOTALS_TEXT}. Nobody ordered {extra} of them.`, tone: 'bad' },
    'too few': { text: `${TOTALS_TEXT}. {none|customer|customers} got none.`, tone: 'bad' },
    'too many and too few': { text: `${TOTALS_TEXT}, but {none|customer|customers} got none.`, tone: 'bad' },
  },
  summarize({ view }) {
    const { isInProgress, ...values } = getTotals(view);
    return { outcome: classifyTotals({ isInProgress, ...values }), values };
  },
};

const hasTimedOut = ({ status }: AppOrder): boolean => status === 'timed-out' || status === 'confirmed-late';
const getFirstApp = (view: View): string => getRoleNodes(view, 'app')[0]?.id ?? 'app';
const isKitchenDown = (view: View): boolean =>
  getRoleNodes(view, 'kitchen').every(({ status }) => status === 'crashed');

/** Counts the orders that timed out even though they were baked. */
export const countFalseAlarms = (view: View): number =>
  getOrders(view).filter(hasTimedOut).filter(createIsBaked(view)).length;

/**
 * Returns false if the kitchen has crashed and the first app has an unfulfilled order whose timeout exceeds
 * `limitUs`.
 */
export function detectsCrashWithin(view: View, limitUs: number): boolean {
  const isBaked = createIsBaked(view);
  const unfulfilled = getOrders(view).filter((order) => order.from === getFirstApp(view) && !isBaked(order));
  return !isKitchenDown(view) || unfulfilled.every(({ timeoutUs }) => timeoutUs <= limitUs);
}

/** Reports false alarms, and how quickly the first app detected the crash. */
export const alarmsSummarizer: Summarizer = {
  outcomes: {
    'no alarm': { text: '{orders|order|orders}, and no alarm.', tone: 'good' },
    'false alarms': { text: '{alarms|false alarm|false alarms} so far. Nothing is broken.', tone: 'bad' },
    'crash not noticed': { text: 'The kitchen is down. The {app} hasn’t noticed.', tone: 'apart' },
    'crash noticed': {
      text: 'No false alarm. The {app} noticed the crash after {noticed} ms.',
      tone: 'good',
    },
    'crash noticed, false alarms': {
      text: '{alarms|false alarm|false alarms}. The {app} noticed the crash after {noticed} ms.',
      tone: 'bad',
    },
  },
  summarize({ view }) {
    const firstApp = getFirstApp(view);
    const orders = getOrders(view);
    const isBaked = createIsBaked(view);
    const firstDetection = orders.find(
      (order) => order.from === firstApp && hasTimedOut(order) && !isBaked(order),
    );
    const values = {
      app: firstApp,
      orders: orders.length,
      alarms: countFalseAlarms(view),
      noticed: Math.round((firstDetection?.timeoutUs ?? 0) / 1000),
    };
    if (!isKitchenDown(view)) return { outcome: values.alarms > 0 ? 'false alarms' : 'no alarm', values };
    if (!firstDetection) return { outcome: 'crash not noticed', values };
    return { outcome: values.alarms > 0 ? 'crash noticed, false alarms' : 'crash noticed', values };
  },
};

/** Reports how many orders went to the kitchen's old address, and for how long after the move. */
export const moveSummarizer: Summarizer = {
  outcomes: {
    'not moved': { text: '{pizzas|pizza|pizzas} so far. The kitchen is where it was.', tone: 'plain' },
    'moved, none wrong': { text: 'The kitchen has moved. No order went wrong.', tone: 'good' },
    'wrong address': {
      text: '{misdirected|order|orders} went to the hairdresser, the last after {last} s.',
      tone: 'bad',
    },
  },
  summarize({ view }) {
    const kitchens = getRoleStates<KitchenState>(view, 'kitchen');
    const misdirectedCount = kitchens.reduce((sum, kitchen) => sum + kitchen.misdirected, 0);
    const lastUs = Math.max(0, ...kitchens.map(({ lastMisdirectedUs }) => lastMisdirectedUs));
    const lookupCount = sumOverRole<AppState>(view, 'app', ({ addressCache }) => addressCache.lookupCount);
    const { pizzas } = getTotals(view);
    const values = {
      pizzas,
      misdirected: misdirectedCount,
      last: Math.floor(lastUs / 1_000_000),
      lookups: lookupCount,
    };
    if (misdirectedCount > 0) return { outcome: 'wrong address', values };
    const hasMoved = kitchens.some(({ movedAtUs }) => movedAtUs !== null);
    return { outcome: hasMoved ? 'moved, none wrong' : 'not moved', values };
  },
};

/** Reports the orders whose address the kitchen could not read because of the rename. */
export const renameSummarizer: Summarizer = {
  outcomes: {
    'nothing ordered': { text: 'Nobody has ordered yet.', tone: 'plain' },
    'all with an address': { text: '{pizzas|pizza|pizzas}, each with an address.', tone: 'good' },
    'no address': { text: '{lost|pizza|pizzas} had no address, and nobody saw an error.', tone: 'bad' },
  },
  summarize({ view }) {
    const ledger = getLedger(view);
    const missingAddressCount = ledger.filter(({ to }) => to === null).length;
    const dualReadSeconds = getRunParams<OrdersParams>(view).dualReadUs / 1_000_000;
    const values = { pizzas: ledger.length, lost: missingAddressCount, dualReadSeconds };
    if (ledger.length === 0) return { outcome: 'nothing ordered', values };
    return { outcome: missingAddressCount > 0 ? 'no address' : 'all with an address', values };
  },
};

/** Reports what the attacker gained: extra pizzas or a card number. The learner plays the attacker. */
export const attackSummarizer: Summarizer = {
  outcomes: {
    'nothing ordered': { text: 'Nora hasn’t ordered yet.', tone: 'plain' },
    'on its way': { text: 'Nora’s order goes through your router.', tone: 'waiting' },
    'as ordered': { text: 'Sam baked what Nora ordered. You got nothing.', tone: 'good' },
    'card read': { text: 'Nora gets her pizza. You have her card number.', tone: 'bad' },
    changed: { text: 'Nora ordered {ordered|pizza|pizzas}. Sam baked {pizzas}.', tone: 'bad' },
    'changed, card read': {
      text: 'Sam baked {pizzas} pizzas, not {ordered}. You have Nora’s card.',
      tone: 'bad',
    },
    stopped: { text: 'You got nothing. Nora waits for {missing|pizza|pizzas}.', tone: 'plain' },
  },
  summarize({ view }) {
    const { isInProgress, ...totals } = getTotals(view);
    const hasCard = getRoleStates<RouterState>(view, 'router').some(({ knowsCard }) => knowsCard);
    const values = {
      ...totals,
      missing: totals.ordered - totals.pizzas + totals.extra,
      cards: hasCard ? 1 : 0,
      protections: ['encrypts', 'seals', 'checksCertificate'].filter((name) => view.params[name]).length,
    };
    if (totals.extra > 0) return { outcome: hasCard ? 'changed, card read' : 'changed', values };
    if (totals.orders === 0) return { outcome: 'nothing ordered', values };
    if (isInProgress) return { outcome: 'on its way', values };
    if (hasCard) return { outcome: 'card read', values };
    return { outcome: values.missing > 0 ? 'stopped' : 'as ordered', values };
  },
};
