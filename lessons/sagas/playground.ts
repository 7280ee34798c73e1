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
      rule: 'The site undoes a failed trip, but has no log and no tombstones.',
      params: { remembersCompensations: false, keepsLog: false },
    },
    {
      id: 'saga',
      label: 'Saga',
      rule: 'The site undoes a failed trip, with a log and tombstones.',
      params: {},
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'stranded', label: 'left booked' },
    { type: 'gauge', gauge: 'held', label: 'being undone' },
  ],
  steps: [
    {
      id: 'undo-a-good-trip',
      text: 'Make “Saga” cancel a fully booked trip, without crashing the site.',
      hint: 'Set “Delay to hotel” to 600 ms. The hotel’s answer then comes after the site’s timeout.',
      conclusion: 'The site can’t tell a missing answer from a failure, so it undoes good trips too.',
      needs: [{ row: 'saga', tag: 'needless' }],
      solution: [{ type: 'set', slider: 'delay', value: 600 }],
    },
    {
      id: 'faster-is-worse',
      text: 'Make “Undo only” leave a room booked, just by changing the delay.',
      hint: 'Set “Delay to hotel” to 1.6 s. When a “book” has just left for the hotel, drag quickly to 200 ms.',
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
      text: 'Interrupt the cleanup of a failed trip, so that only “Saga” frees its seat.',
      hint: 'Crash the hotel. When some seats are being undone, crash the site. Then press “Repair all”.',
      conclusion: 'With its log, the saga finished the cleanup. The price: the seat was held until then.',
      needs: [
        { row: 'saga', tag: 'resumed' },
        { row: 'undo', tag: 'forgotten', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'hotel' }, 3, { type: 'crash', node: 'site' }, 1, { type: 'repair' }],
    },
  ],
});
