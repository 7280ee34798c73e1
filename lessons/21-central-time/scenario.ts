import { cancelledOrder } from '#/catalogue/time/systems/cancelled-order';
import { adapt, cut, ms, type World } from '#/course/author';

export default adapt(cancelledOrder, {
  name: 'central-time',
  title: 'Ordered, then cancelled',
  summary:
    'A pizza shop keeps its orders on two servers, A and B. The shop saves “ordered” at A. When that is done, it asks the bank for the money. The bank refuses, and tells the shop’s billing service, which saves “cancelled” at B. A’s clock is 7 ms fast, B’s is 7 ms slow. They can also ask a timestamp server, T, which is 20 ms away.',
  fold: false,
  front: ['error', 'wait', 'stamps'],
  opening: { atUs: 23 * ms },
  until: { type: 'delivered', kind: 'news', nth: 2 },
});

/** Each server uses its own clock, and answers at once. */
export const byClock: World = {};
export const hybrid: World = { knobs: { stamps: 'hybrid' } };
/** As long as the two clocks are apart. */
export const waits: World = { knobs: { wait: 14 } };
export const asks: World = { knobs: { stamps: 'asked' } };

export const withError = (error: number, { knobs }: World = byClock): World => ({
  knobs: { ...knobs, error },
});

/** B hears of the order before the bank answers. */
export const heardInTime: World = { knobs: { stamps: 'hybrid', news: 1 } };

export const cutOff: World = {
  ...asks,
  script: [
    {
      at: 10 * ms,
      command: cut([
        { from: 'A', to: 'time' },
        { from: 'B', to: 'time' },
      ]),
    },
  ],
};

export const badClocksWait: World = withError(20, waits);
