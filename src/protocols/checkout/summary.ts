/** Result sentences for the checkout scenarios. */

import type { Summarizer } from '../summarizer';
import {
  createShopReport,
  getOrderTotals,
  hasSurvived,
  isAvailable,
  isCallCountAcceptable,
  isDowntimeAcceptable,
} from './properties';
import type { Safeguard } from './safeguards';

/** The safeguards that count toward the summary's `safeguards` value: all except `metrics`. */
const COUNTED_SAFEGUARDS: readonly Safeguard[] = ['timeouts', 'deduplicates', 'breaker', 'outbox', 'review'];

/** Reports the `store` role's worst failure from the customers' point of view. */
export const incidentSummarizer: Summarizer = {
  outcomes: {
    'nothing bought': { text: 'Nobody has bought anything yet.', tone: 'plain' },
    stopped: { text: 'The shop stopped. {unanswered} customers got no answer.', tone: 'bad' },
    'paid twice': { text: '{chargedTwice|customer|customers} paid twice.', tone: 'bad' },
    'paid too much': { text: '{wrongAmount|customer|customers} paid a wrong amount.', tone: 'bad' },
    'no parcel': { text: '{missing|customer|customers} paid, and got no parcel.', tone: 'bad' },
    'two parcels': { text: '{doubleParcels|customer|customers} got two parcels.', tone: 'bad' },
    closed: { text: 'For {outageSeconds} s, most customers couldn’t buy.', tone: 'bad' },
    slow: { text: 'Only {fastPagePercent} % of pages opened within 1 s.', tone: 'bad' },
    billed: { text: 'Payments bills {calls} calls for {customers} purchases.', tone: 'bad' },
    healthy: { text: '{paid} customers paid once, and got one parcel each.', tone: 'good' },
  },
  summarize({ view }) {
    const report = createShopReport(view);
    const values = {
      ...report,
      survived: hasSurvived(report) ? 1 : 0,
      safeguards: COUNTED_SAFEGUARDS.filter((safeguard) => view.params[safeguard] === true).length,
    };
    const { customers, chargedTwice, wrongAmount, missing, doubleParcels } = report;
    const toSummary = (outcome: string) => ({ outcome, values });
    if (customers === 0) return toSummary('nothing bought');
    if (10 * report.unanswered > customers) return toSummary('stopped');
    if (chargedTwice > 0) return toSummary('paid twice');
    if (wrongAmount > 0) return toSummary('paid too much');
    if (doubleParcels > 0) return toSummary('two parcels');
    if (missing > 0) return toSummary('no parcel');
    if (!isAvailable(report)) return toSummary(isDowntimeAcceptable(report) ? 'slow' : 'closed');
    return toSummary(isCallCountAcceptable(report) ? 'healthy' : 'billed');
  },
};

/** Reports payments and missing parcels, which the shop's dashboard (errors and latency only) does not show. */
export const dashboardSummarizer: Summarizer = {
  outcomes: {
    'nothing bought': { text: 'Nobody has bought yet.', tone: 'plain' },
    healthy: { text: '{paid} paid, and no parcel is missing.', tone: 'good' },
    missing: { text: '{paid} paid, {missing|parcel is|parcels are} missing.', tone: 'bad' },
    'too much': { text: '{paid} paid. {extra} of them paid or got too much.', tone: 'bad' },
  },
  summarize({ view }) {
    const report = createShopReport(view);
    const { customers, missing, chargedTwice, wrongAmount, doubleParcels } = report;
    const values = {
      ...report,
      extra: chargedTwice + wrongAmount + doubleParcels,
      survived: hasSurvived(report) ? 1 : 0,
    };
    if (customers === 0) return { outcome: 'nothing bought', values };
    if (missing > 0) return { outcome: 'missing', values };
    return { outcome: values.extra > 0 ? 'too much' : 'healthy', values };
  },
};

const TOTALS_TEXT = '{paid|order|orders} saved, {parcels|parcel|parcels} sent';

/** Compares the `shop` role's saved orders with the parcels shipped. */
export const parcelsSummarizer: Summarizer = {
  outcomes: {
    'nothing ordered': { text: 'Nobody has ordered yet.', tone: 'plain' },
    'under way': { text: `${TOTALS_TEXT} so far.`, tone: 'waiting' },
    'one each': { text: `${TOTALS_TEXT}.`, tone: 'good' },
    missing: { text: `${TOTALS_TEXT}.`, tone: 'bad' },
    'too many': { text: `${TOTALS_TEXT}.`, tone: 'bad' },
    'missing and too many': { text: `${TOTALS_TEXT}, {extra} of them too many.`, tone: 'bad' },
  },
  summarize({ view }) {
    const values = { ...getOrderTotals(view) };
    const { paid, parcels: parcelCount, missing, extra } = values;
    if (paid === 0 && parcelCount === 0) return { outcome: 'nothing ordered', values };
    if (extra > 0) return { outcome: missing > 0 ? 'missing and too many' : 'too many', values };
    if (missing === 0) return { outcome: 'one each', values };
    const isInFlight = view.messages.some(({ kind }) => kind === 'ship');
    return { outcome: isInFlight ? 'under way' : 'missing', values };
  },
};
