import { defineTimeline, ms } from '#/course/author';
import { baking, getOrder, hasExtraPizza, ORDER_NUMBERS, sendsOnce, skipsRepeats } from './conditions';

/** Shows that a lost order and a lost “OK” look the same on the app's lane, and differ only on Sam's. */
export default defineTimeline({
  lanes: { app: 'App', kitchen: 'Sam' },
  untilUs: 500 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'order' }, label: '#{orderNumber}' },
    { on: { type: 'sent', kind: 'confirmation' }, label: 'OK' },
  ],
  bars: [],
  marks: ORDER_NUMBERS.flatMap((number) => {
    const timeout = { type: 'timer fired', name: `wait for order ${number}`, nth: 1 } as const;
    return [
      { on: { ...baking(number), nth: 1 }, label: 'bakes', tone: 'stored' },
      { on: baking(number), label: `#${number} again`, tone: 'harm', when: [hasExtraPizza] },
      {
        on: { type: 'delivered', contains: getOrder(number), nth: 2 },
        label: `skips #${number}`,
        tone: 'ok',
        when: [skipsRepeats],
      },
      { on: timeout, label: `gives up #${number}`, tone: 'waiting', when: [sendsOnce] },
      { on: timeout, label: `repeats #${number}`, tone: 'waiting' },
    ];
  }),
});
