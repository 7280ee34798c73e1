import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

const TRIP = 'the trip';
const book = { write: TRIP, value: 'booked' };
const cancel = { write: TRIP, value: 'cancelled' };
const refuse = { reply: 'refused', stop: true } as const;
const bookWords = { action: 'book Nora’s trip' };
const readWords = { action: 'look up Nora’s trip', otherwise: 'there is none', found: 'it is {value}' };
const confirmWords = { action: 'confirm Nora’s booking' };
const refuseWords = { action: 'refuse Nora’s booking' };
const deleteWords = { action: 'delete Nora’s trip', otherwise: 'there is no such trip' };

export default defineBrief({
  id: 'undo-half-a-trip',
  title: 'Undo half a trip',
  situation:
    'You are the airline. The travel site cancels Nora’s trip, and retries until you confirm. Her booking may arrive late, or never.',
  rules: 'Booking must work, but a cancelled trip must not stay booked.',
  concept: 'Compensation with a tombstone',
  hints: [
    'The cancellation can arrive first, and find nothing to undo. What could it leave for the booking to find?',
    'Always save “cancelled”, and keep it. Let the booking check for it in the same step as its write.',
  ],
  system: {
    parts: { Airline: 'service', Database: 'database' },
    items: { [TRIP]: { in: 'Database' } },
    users: [
      { name: 'Nora', asks: 'book', retries: 'same key' },
      { name: 'Site', asks: 'cancel', retries: 'same key', insists: true },
    ],
  },
  looks: {
    [TRIP]: { glyph: 'plane', values: { booked: 'booked', cancelled: 'cancelled' } },
    Site: { glyph: 'browser' },
  },
  flows: [
    {
      name: 'book',
      service: 'Airline',
      on: 'request',
      trigger: 'When a booking arrives',
      words: { actor: 'the airline', start: 'ask to book her trip', retry: 'send her booking again' },
      slots: 1,
      start: ['book'],
      cards: [
        {
          id: 'book',
          text: 'Save the trip as booked, and reply',
          code: "INSERT INTO trips VALUES (:id, 'booked')\nON CONFLICT (id)\nDO UPDATE SET state = 'booked';",
          steps: [book, { reply: 'ok' }],
          words: [bookWords, confirmWords],
        },
        {
          id: 'check',
          text: 'Read the trip. If it isn’t cancelled, save it as booked. Then reply',
          code: "SELECT state FROM trips WHERE id = :id;\n-- If 'cancelled': refuse, and stop.\nINSERT INTO trips VALUES (:id, 'booked')\nON CONFLICT (id)\nDO UPDATE SET state = 'booked';",
          steps: [{ read: TRIP }, when(TRIP, 'cancelled', refuse), book, { reply: 'ok' }],
          words: [readWords, refuseWords, bookWords, confirmWords],
        },
        {
          id: 'insert',
          text: 'Save the trip as booked only if it is new, and reply',
          code: "INSERT INTO trips VALUES (:id, 'booked')\nON CONFLICT (id) DO NOTHING;\n-- Reply with the trip's state.",
          steps: [
            { ...book, only: 'absent' },
            when(
              'last',
              'refused',
              { read: TRIP },
              when(TRIP, 'booked', { reply: 'ok', stop: true }),
              refuse,
            ),
            { reply: 'ok' },
          ],
          words: [
            { action: 'book Nora’s trip', otherwise: 'the trip is already {value}' },
            readWords,
            confirmWords,
            refuseWords,
            confirmWords,
          ],
        },
      ],
    },
    {
      name: 'cancel',
      service: 'Airline',
      on: 'request',
      trigger: 'When a cancellation arrives',
      words: {
        actor: 'the airline',
        start: 'ask to cancel Nora’s trip',
        retry: 'send the cancellation again',
      },
      slots: 2,
      start: ['delete', 'confirm'],
      cards: [
        {
          id: 'delete',
          text: 'Delete the trip',
          code: 'DELETE FROM trips WHERE id = :id;',
          steps: [{ delete: TRIP }],
          words: [deleteWords],
        },
        {
          id: 'confirm',
          isRequired: true,
          text: 'Confirm to the site',
          code: '-- Reply "ok".',
          steps: [{ reply: 'ok' }],
          words: [{ action: 'confirm the cancellation' }],
        },
        {
          id: 'update',
          text: 'If the trip exists, mark it as cancelled',
          code: "UPDATE trips SET state = 'cancelled'\nWHERE id = :id;",
          steps: [{ ...cancel, only: 'present' }],
          words: [{ action: 'mark Nora’s trip as cancelled', otherwise: 'there is no such trip' }],
        },
        {
          id: 'mark',
          text: 'Save the trip as cancelled',
          code: "INSERT INTO trips VALUES (:id, 'cancelled')\nON CONFLICT (id)\nDO UPDATE SET state = 'cancelled';",
          steps: [cancel],
          words: [{ action: 'save Nora’s trip as cancelled' }],
        },
        {
          id: 'insist',
          text: 'Delete the trip. If there is none, make the site retry',
          code: 'DELETE FROM trips WHERE id = :id;\n-- If no row changed: reply with an error.',
          steps: [{ delete: TRIP }, when('last', 'refused', { reply: 'error', stop: true })],
          words: [deleteWords, { action: 'tell the site to try again' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: inTheEnd([], { item: TRIP, isNot: 'booked' }),
      harm: 'Cancelled, but still booked',
      reaction: { says: 'Why am I still booked?' },
      reason: 'The cancellation left nothing that could stop a booking.',
      cases: [
        {
          cards: ['insert', 'confirm', 'mark'],
          reason: 'You confirmed before “cancelled” was saved, so the site didn’t retry.',
        },
        { cards: ['book', 'mark'], reason: 'The late booking overwrote “cancelled”.' },
        {
          cards: ['check', 'mark'],
          reason: 'Reading and booking are two steps, and the cancellation came between them.',
        },
      ],
    },
    {
      promise: { possible: [{ told: 'ok', user: 'Nora' }] },
      harm: 'No flight can be booked',
      reaction: { says: 'Why can’t I book?', about: TRIP },
      reason: 'Nora’s request needs a card that books the trip.',
    },
  ],
  rematch: {
    attack: { kind: 'race', user: 'Nora', before: ['insert', 'book'] },
    safeguards: ['insert'],
    caption: 'The cancellation is saved, so the trip isn’t new. The late booking changes nothing.',
    ending: [{ item: TRIP, is: 'cancelled' }],
    headline: 'The booking is late, and the trip stays cancelled',
  },
  reasons: [
    {
      text: 'The cancellation waits until the booking has arrived',
      rebuttal: 'It doesn’t wait, because the booking may never arrive.',
    },
    { text: 'A late booking finds a record that it can’t overwrite' },
    {
      text: 'The site cancels again if a booking arrives late',
      rebuttal: 'Once you confirm, the site never asks again.',
    },
    {
      text: 'The request that arrives last decides the result',
      rebuttal: 'Then a late booking would win, and the trip would stay booked.',
    },
  ],
  explanation:
    'A compensation undoes a step that may have run. This one always leaves a record, called a tombstone, and a booking never overwrites a record. So both orders of arrival end as “cancelled”, and repeats change nothing.',
  production:
    'Keep the “cancelled” record for longer than any booking can be delayed or retried. The site needs a durable log, so that it still cancels after its own crash.',
});
