import { rush } from '#/catalogue/service/systems/rush';
import { adapt, type World } from '#/course/author';

export default adapt(rush, {
  name: 'retries',
  title: 'A hundred phones reconnect at once',
  summary:
    'A hundred phones lose their connection to a service at the same moment, and reconnect at once. The service needs 10 ms for each phone, and 10 can wait. It rejects the others, and they try again later.',
  // The opening run takes 10 s to watch.
  pace: 1_200_000,
  front: ['wait', 'first-wait', 'phones', 'down'],
  teller: 'allBack',
  charts: ['arrivals', 'saturation'],
});

// A hundred phones, and a first wait of 200 ms, unless a world says otherwise.
/** Each phone doubles its wait. */
export const doubling: World = {};
export const fixed: World = { knobs: { wait: 'fixed' } };
export const random: World = { knobs: { wait: 'full jitter' } };

const down = { down: 3 };
export const downFixed: World = { knobs: { wait: 'fixed', ...down } };
export const downRandom: World = { knobs: { wait: 'full jitter', ...down } };

export const morePhones: World = { knobs: { phones: 120 } };
