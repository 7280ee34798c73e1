import { defineTimeline, ms } from '#/course/author';
import { charge, chargeOf, paysTooMuch } from './conditions';

/** Shows which key each try carries, and whether Payments has saved that key when the try arrives. */
const timeline = defineTimeline({
  lanes: { phone: 'Nora', till: 'Payments' },
  untilUs: 680 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'order' }, label: 'key {orderNumber}' },
    { on: { type: 'sent', kind: 'confirmation' }, isDeciding: true },
  ],
  bars: [
    {
      from: { type: 'persisted', node: 'till' },
      until: [],
      label: 'saved key {orderNumber}',
      tone: 'stored',
    },
  ],
  marks: [
    { on: { type: 'invoked', nth: 1 }, label: 'pays' },
    { on: { type: 'invoked' }, label: '2nd press', tone: 'waiting' },
    { on: { type: 'sent', kind: 'order', contains: 1, message: 2 }, label: 'retry' },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up', tone: 'failed' },
    { on: { type: 'completed', outcome: 'ok' }, label: 'has a receipt', tone: 'ok' },
    { on: { ...charge, nth: 1 }, label: 'charges $10', tone: 'stored' },
    { on: charge, label: 'charges again', tone: 'harm', when: [paysTooMuch] },
  ],
});

export default timeline;

/** Shows which try overtakes which. */
export const overtaking = defineTimeline({
  ...timeline,
  untilUs: 1000 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'order' }, label: 'key {orderNumber}', isDeciding: true },
    { on: { type: 'sent', kind: 'confirmation' }, label: '' },
  ],
  bars: [],
  marks: [
    { on: { type: 'invoked', nth: 1 }, label: 'pays' },
    { on: { type: 'invoked' }, label: '2nd press', tone: 'waiting' },
    { on: { type: 'sent', kind: 'order', message: 2 }, label: 'retry' },
    { on: chargeOf(1), label: '$10, key 1', tone: 'stored' },
    { on: chargeOf(2), label: '$10, key 2', tone: 'waiting' },
  ],
});
