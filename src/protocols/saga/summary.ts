/** The result sentence for the latest saga: what is booked, and what the customer was told. */

import { getRoleNodes } from '../selectors';
import type { Summarizer } from '../summarizer';
import { getSagaSnapshots } from './properties';

export const tripSummarizer: Summarizer = {
  outcomes: {
    'nothing asked': { text: 'Nobody has booked a trip yet.', tone: 'plain' },
    'under way': { text: 'The trip is being booked.', tone: 'waiting' },
    booked: { text: 'The customer has a {has}.', tone: 'good' },
    cancelled: { text: 'The customer was told “cancelled”. Nothing is booked.', tone: 'good' },
    'left over': { text: 'The customer was told “cancelled”, but has a {has}.', tone: 'bad' },
    halfway: { text: 'The customer has a {has}, but no {lacks}.', tone: 'bad' },
    failed: { text: 'The trip failed. Nothing is booked.', tone: 'plain' },
    forgotten: { text: 'The site forgot the trip. The customer has a {has}.', tone: 'bad' },
    'forgotten, nothing booked': { text: 'The site forgot the trip. Nothing is booked.', tone: 'apart' },
  },
  summarize({ view }) {
    const latestSaga = getSagaSnapshots(view).at(-1);
    if (latestSaga === undefined) return { outcome: 'nothing asked' };
    const { bookedServices, isInProgress, isAtomic, reportedResult } = latestSaga;
    const unbookedServices = getRoleNodes(view, 'service').flatMap(({ id }) =>
      bookedServices.includes(id) ? [] : [id],
    );
    const values = {
      booked: bookedServices.length,
      has: bookedServices.join(' and a '),
      lacks: unbookedServices.join(' or '),
    };
    const classify = (): string => {
      if (isInProgress) return 'under way';
      const isFullyBooked = isAtomic && bookedServices.length > 0;
      if (reportedResult === 'completed') return 'booked';
      if (reportedResult === 'compensated') return bookedServices.length > 0 ? 'left over' : 'cancelled';
      if (reportedResult === 'left halfway')
        return bookedServices.length > 0 && !isFullyBooked ? 'halfway' : 'failed';
      return bookedServices.length > 0 ? 'forgotten' : 'forgotten, nothing booked';
    };
    return { outcome: classify(), values };
  },
};
