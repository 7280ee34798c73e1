import { defineTimeline, ms } from '#/course/author';
import { baking, hasExtraPizza, ORDER_NUMBERS, sendsOnce, timeout } from './conditions';

/** Shows that a lost order and a lost “OK” look the same on the app's lane, and differ only on Sam's. */
export default defineTimeline({
  lanes: { app: 'App', kitchen: 'Sam' },
  untilUs: 1000 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'order' }, label: '#{orderNumber}' },
    { on: { type: 'sent', kind: 'confirmation' }, label: '' },
  ],
  bars: [],
  marks: ORDER_NUMBERS.flatMap((number) => [
    { on: { ...baking(number), nth: 1 }, label: 'bakes', tone: 'stored' },
    { on: baking(number), label: 'again', tone: 'harm', when: [hasExtraPizza] },
    { on: timeout(number), label: 'gives up', tone: 'failed', when: [sendsOnce] },
    { on: { ...timeout(number), nth: 1 }, label: 'repeats', tone: 'waiting' },
  ]),
});
