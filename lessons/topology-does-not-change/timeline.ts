import { defineTimeline, second } from '#/course/author';

const lacksAddress = [
  { type: 'started', node: 'nora' },
  { type: 'restarted', node: 'nora' },
  { type: 'timer fired', name: 'address expiry' },
] as const;
const crashes = [{ type: 'crashed' }] as const;
const elmStreet = { label: 'Elm St', tone: 'stored' } as const;
const oakStreet = { label: 'Oak St', tone: 'ok' } as const;
const hairdresser = { until: [], label: 'hairdresser', tone: 'plain' } as const;

/** Shows whether Nora's copy of “Elm St” lasts longer than the kitchen there. */
export default defineTimeline({
  lanes: { book: 'Book', nora: 'Nora', old: 'Elm St', new: 'Oak St' },
  untilUs: 15 * second,
  arrows: [
    { on: { type: 'sent', kind: 'lookup' }, label: '' },
    { on: { type: 'sent', kind: 'address', contains: 'old' }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'address' }, label: '' },
    { on: { type: 'sent', kind: 'order', to: 'old' }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'order' }, label: '' },
  ],
  bars: [
    { from: { type: 'started', node: 'old' }, until: [], label: 'kitchen', tone: 'stored' },
    { from: { type: 'started', node: 'book' }, until: [], ...elmStreet },
    { from: { type: 'persisted', node: 'book' }, until: [], ...oakStreet },
    { from: { type: 'delivered', kind: 'address', contains: 'old' }, until: crashes, ...elmStreet },
    { from: { type: 'delivered', kind: 'address', contains: 'new' }, until: crashes, ...oakStreet },
    ...lacksAddress.map((from) => ({ from, until: crashes, label: 'asks first', tone: 'plain' }) as const),
    { from: { type: 'persisted', key: 'moved at' }, ...hairdresser },
    {
      from: { type: 'timer set', name: 'close' },
      until: [{ type: 'crashed' }],
      label: 'still open',
      tone: 'stored',
    },
    { from: { type: 'timer fired', name: 'close' }, ...hairdresser },
  ],
  marks: [
    { on: { type: 'delivered', kind: 'lookup' }, label: 'lookup' },
    { on: { type: 'sent', kind: 'wrong address' }, label: '“not here”', tone: 'failed' },
    { on: { type: 'persisted', key: 'ledger' }, label: 'pizza', tone: 'ok' },
  ],
});
