import { definePlayground } from '#/course/author';
import { trips } from '#/protocols/sagas/running/trips';

export default definePlayground({
  system: trips,
  rows: [
    {
      id: 'no-undo',
      label: 'No undo',
      rule: 'After a timeout, the site only says “failed”.',
      params: { compensates: false, remembersCompensations: false, keepsLog: false },
    },
    {
      id: 'undo',
      label: 'Undo only',
      rule: 'It compensates, with no log or tombstones.',
      params: { remembersCompensations: false, keepsLog: false },
    },
    { id: 'saga', label: 'Saga', rule: 'It compensates, with a log and tombstones.', params: {} },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'stranded', label: 'left booked' },
    { type: 'gauge', gauge: 'held', label: 'being undone' },
  ],
  goals: [
    {
      id: 'undo-a-good-trip',
      text: 'Make “Saga” cancel a trip that both companies have booked. Don’t crash the site.',
      hint: 'Raise the delay until the hotel’s “booked” comes after the site’s timeout.',
      conclusion: 'The site can’t tell a missing answer from a failure, so it undoes good trips too.',
      needs: [{ row: 'saga', tag: 'needless' }],
      solution: [{ type: 'set', slider: 'delay', value: 600 }],
    },
    {
      id: 'faster-is-worse',
      text: 'Make “Undo only” leave a room booked, just by changing the delay at the right moment.',
      hint: 'Set the longest delay, and wait for a “book” to the hotel. Then make the link fast again, in one quick move.',
      conclusion: 'The link got faster, so “cancel” overtook “book”. Even a repair can cause the race.',
      needs: [{ row: 'undo', tag: 'overtaken' }],
      solution: [
        { type: 'set', slider: 'delay', value: 1600 },
        2,
        { type: 'set', slider: 'delay', value: 200 },
      ],
    },
    {
      id: 'interrupt-the-cleanup',
      text: 'Interrupt a cleanup, so that “Undo only” never frees a seat, but “Saga” does.',
      hint: 'Crash the hotel, and wait until some seats are being undone. Then crash the site, and restart both.',
      conclusion: 'With its log, the saga finished the cleanup. The price: the seat was held until then.',
      needs: [
        { row: 'saga', tag: 'resumed' },
        { row: 'undo', tag: 'forgotten', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'hotel' }, 3, { type: 'crash', node: 'site' }, 1, { type: 'repair' }],
    },
  ],
});
