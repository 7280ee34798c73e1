import { defineTimeline, ms, run } from '#/course/author';

const tells = (contains: string) => ({ type: 'completed', contains }) as const;
const isUntrue = run.violates('the customer is told the truth');

/** Shows that a booking lasts until a "cancel" arrives after it, whatever the site tells Nora. */
export default defineTimeline({
  lanes: { flight: 'Airline', site: 'Site', hotel: 'Hotel' },
  untilUs: 1500 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'transaction' }, isDeciding: true },
    { on: { type: 'sent', kind: 'compensation' }, isDeciding: true },
    { on: { type: 'sent', kind: 'rejected' } },
    { on: { type: 'sent' }, label: '' },
  ],
  bars: [
    {
      from: { type: 'persisted', contains: 'done' },
      until: [{ type: 'persisted' }],
      label: 'booked',
      tone: 'stored',
    },
    ...['flight', 'hotel'].map(
      (node) =>
        ({
          from: { type: 'persisted', node, contains: 'compensated' },
          until: [],
          label: 'cancelled',
          tone: 'plain',
        }) as const,
    ),
  ],
  marks: [
    { on: tells('booked'), label: 'says “booked”', tone: 'ok' },
    ...['failed', 'cancelled'].flatMap(
      (answer) =>
        [
          { on: tells(answer), label: `says “${answer}”`, tone: 'harm', when: [isUntrue] },
          { on: tells(answer), label: `says “${answer}”` },
        ] as const,
    ),
  ],
});
