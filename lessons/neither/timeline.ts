import { defineTimeline, ms } from '#/course/author';
import { charge, givingUp, paysTwice, retry } from './conditions';

/** Shows that the browser's lane looks the same, whether or not the service has charged the card. */
export default defineTimeline({
  lanes: { browser: 'Browser', payment: 'Service' },
  untilUs: 250 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'charge' }, label: 'request', isDeciding: true },
    { on: { type: 'sent', kind: 'receipt' }, label: 'receipt', isDeciding: true },
  ],
  bars: [
    { from: { type: 'invoked' }, until: [{ type: 'completed' }], label: 'waits', tone: 'waiting' },
    { from: { type: 'started', node: 'payment' }, until: [], label: 'not paid', tone: 'plain' },
    { from: charge, until: [], label: 'paid', tone: 'stored' },
  ],
  marks: [
    { on: { ...charge, nth: 2 }, label: 'charges $10 again', tone: 'harm', when: [paysTwice] },
    { on: charge, label: 'charges $10', tone: 'stored' },
    { on: retry, label: 'asks again' },
    { on: givingUp, label: 'gives up', tone: 'failed' },
    { on: { type: 'completed', observation: 'value' }, label: 'gets the receipt', tone: 'ok' },
    { on: { type: 'late' }, label: 'ignores it' },
  ],
});
