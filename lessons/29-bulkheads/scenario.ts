import { sharedWorkers } from '#/catalogue/service/systems/shared-workers';
import { adapt, type World } from '#/course/author';

export default adapt(sharedWorkers, {
  name: 'bulkheads',
  title: 'One slow service, and a shop that needs it',
  summary:
    'Customers send 30 orders per second to a pizza shop. Visitors ask it for reviews, 30 times per second, and for each of them the shop asks a review service. After 3 s, that service is 40 times slower. The shop has 6 workers.',
  // The opening run takes 10 s to watch.
  pace: 1_200_000,
  front: ['slower', 'workers', 'for-reviews', 'pools'],
  teller: 'ordered',
  charts: ['callers'],
});

// Reviews get 40 times slower at 3 s, unless a world says otherwise.
export const shared: World = {};
export const separate: World = { knobs: { pools: 'split' } };
export const slower = (times: number): World => ({ knobs: { slower: times } });
export const withWorkers = (workers: number): World => ({ knobs: { workers } });

/** So many workers, of which so many are for reviews. */
export const split = (workers: number, forReviews: number): World => ({
  knobs: { pools: 'split', workers, 'for-reviews': forReviews },
});

/** Nobody waits longer than 0.3 s for an answer. */
const hasty = { timeoutUs: 300_000 };
export const impatient: World = { params: hasty };
export const impatientSeparate: World = { ...separate, params: hasty };

/** Nothing gets slow. */
const calm = { slower: 1 };
export const calmSplit = (workers: number, forReviews: number): World => ({
  knobs: { ...split(workers, forReviews).knobs, ...calm },
});
