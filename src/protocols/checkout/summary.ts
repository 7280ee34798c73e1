/** Result sentences for the checkout scenarios. */

import type { Summarizer } from '../summarizer';
import {
  createShopReport,
  getTotals,
  hasSurvived,
  isAvailable,
  isCallCountAcceptable,
  isCheckoutAvailable,
} from './properties';
import type { Safeguard } from './safeguards';

/** All safeguards except metrics. */
const COUNTED_SAFEGUARDS: readonly Safeguard[] = ['timeouts', 'recognises', 'breaker', 'outbox', 'review'];

/** Reports the busy shop's worst failure from the customers' point of view. */
export const incidentSummarizer: Summarizer = {
  outcomes: {
    'nothing bought': { text: 'Nobody has bought anything yet.', tone: 'plain' },
    stopped: { text: 'The shop stopped. {unanswered} customers got no answer.', tone: 'bad' },
    'paid twice': { text: '{twice|customer|customers} paid twice.', tone: 'bad' },
    'paid too much': { text: '{wrong|customer|customers} paid a wrong amount.', tone: 'bad' },
    'no parcel': { text: '{missing|customer|customers} paid, and got no parcel.', tone: 'bad' },
    'two parcels': { text: '{double|customer|customers} got two parcels.', tone: 'bad' },
    closed: { text: 'For {down} s, most customers couldn’t buy.', tone: 'bad' },
    slow: { text: 'Only {pages} % of pages opened within 1 s.', tone: 'bad' },
    billed: { text: 'Payments bills {calls} calls for {customers} purchases.', tone: 'bad' },
    well: { text: '{paid} customers paid once, and got one parcel each.', tone: 'good' },
  },
  summarize({ view }) {
    const report = createShopReport(view);
    const numbers = {
      ...report,
      survived: hasSurvived(report) ? 1 : 0,
      habits: COUNTED_SAFEGUARDS.filter((safeguard) => view.params[safeguard] === true).length,
    };
    const { customers, twice, wrong, missing, double } = report;
    const toSummary = (outcome: string) => ({ outcome, numbers });
    if (customers === 0) return toSummary('nothing bought');
    if (10 * report.unanswered > customers) return toSummary('stopped');
    if (twice > 0) return toSummary('paid twice');
    if (wrong > 0) return toSummary('paid too much');
    if (double > 0) return toSummary('two parcels');
    if (missing > 0) return toSummary('no parcel');
    if (!isAvailable(report)) return toSummary(isCheckoutAvailable(report) ? 'slow' : 'closed');
    return toSummary(isCallCountAcceptable(report) ? 'well' : 'billed');
  },
};

/** Reports payments and missing parcels, for contrast with the dashboard's checks. */
export const dashboardSummarizer: Summarizer = {
  outcomes: {
    'nothing bought': { text: 'Nobody has bought yet.', tone: 'plain' },
    well: { text: '{paid} paid, and no parcel is missing.', tone: 'good' },
    missing: { text: '{paid} paid, {missing|parcel is|parcels are} missing.', tone: 'bad' },
    'too much': { text: '{paid} paid. {extra} of them paid or got too much.', tone: 'bad' },
  },
  summarize({ view }) {
    const report = createShopReport(view);
    const { customers, missing, twice, wrong, double } = report;
    const numbers = { ...report, extra: twice + wrong + double, survived: hasSurvived(report) ? 1 : 0 };
    if (customers === 0) return { outcome: 'nothing bought', numbers };
    if (missing > 0) return { outcome: 'missing', numbers };
    return { outcome: numbers.extra > 0 ? 'too much' : 'well', numbers };
  },
};

const TOTALS_TEXT = '{paid|order|orders} saved, {parcels|parcel|parcels} sent';

/** Compares the small shop's saved orders with the parcels shipped. */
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
    const numbers = { ...getTotals(view) };
    const { paid, parcels: sent, missing, extra } = numbers;
    if (paid === 0 && sent === 0) return { outcome: 'nothing ordered', numbers };
    if (extra > 0) return { outcome: missing > 0 ? 'missing and too many' : 'too many', numbers };
    if (missing === 0) return { outcome: 'one each', numbers };
    const isInFlight = view.messages.some(({ kind }) => kind === 'ship');
    return { outcome: isInFlight ? 'under way' : 'missing', numbers };
  },
};
