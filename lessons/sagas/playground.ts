import { definePlayground } from '#/course/author';
import { trips } from '#/protocols/sagas/running/trips';
import curves from './curves.json' with { type: 'json' };

const stranded = {
  type: 'gauge',
  gauge: 'stranded',
  label: 'failed trips left booked',
  singular: 'failed trip left booked',
} as const;
const held = {
  type: 'gauge',
  gauge: 'held',
  label: 'seats being cancelled',
  singular: 'seat being cancelled',
} as const;
const crash = [{ type: 'crash', node: 'hotel' }] as const;

export default definePlayground({
  system: trips,
  intro: 'For each of Nora’s trips, a travel site books a seat on a flight, and then a room in a hotel.',
  rows: [
    {
      id: 'no-undo',
      label: 'No compensation',
      rule: 'After a timeout, the site only says “failed”.',
      params: { compensates: false, remembersCompensations: false, keepsLog: false },
    },
    {
      id: 'undo',
      label: 'Compensation only',
      rule: 'The site cancels a failed trip, and repeats each “cancel”. No log, no tombstones.',
      params: { remembersCompensations: false, keepsLog: false },
    },
    {
      id: 'saga',
      label: 'Saga',
      rule: 'The site cancels a failed trip, and repeats each “cancel”. With a log and tombstones.',
      params: {},
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [stranded, held],
  curves,
  steps: [
    {
      id: 'count-the-leftovers',
      guess: {
        facts:
          'A trip needs four messages in a row: “book” and its answer, first for the seat, and then for the room. Suppose that 20 % of these messages get lost.',
        question: 'Of 100 trips, how many fail and leave a booking in “No compensation”?',
        options: ['About 5', 'About 20', 'About 40', 'About 80'],
        answer: 2,
      },
      rows: ['no-undo', 'saga'],
      meters: [stranded],
      controls: [{ type: 'slider', slider: 'loss' }],
      curve: {
        slider: 'loss',
        unit: 'per 100 trips. At a high loss, most trips fail before anything is booked',
      },
      text: 'Lose 20 % of the messages, and watch the failed trips.',
      hint: 'Set the loss to 20 % or a little more, and wait until “Saga” has undone a trip.',
      range: { slider: 'loss', min: 20, max: 40 },
      needs: [
        { row: 'no-undo', tag: 'wrong' },
        { row: 'saga', tag: 'freed', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 20 }],
      conclusion:
        'At 20 % loss, about 40 trips in 100 leave a booking: any loss after the first message is enough. Trips fail in “Saga” too, but nothing stays booked for good, because it cancels them.',
    },
    {
      id: 'hold-the-seats',
      guess: {
        facts:
          'Only the hotel crashes. “Saga” undoes every step that may have run, in reverse order, one at a time. Our site keeps at most 6 trips unfinished.',
        question: 'When does “Saga” free the seat of a failed trip?',
        options: ['After the timeout', 'When the hotel is back', 'Never'],
        answer: 1,
      },
      rows: ['no-undo', 'saga'],
      controls: [
        { type: 'fault', label: 'Crash the hotel', repairLabel: 'Restart the hotel', changes: crash },
      ],
      text: 'Crash the hotel, and watch the seats.',
      hint: 'Leave the hotel down, until three trips have failed.',
      needs: [{ row: 'saga', tag: 'unsynced' }],
      count: 3,
      solution: crash,
      followUp: {
        text: 'The seats are still booked. Now restart the hotel.',
        hint: 'Restart the hotel. If it was down for very long, crash it once more, and restart it after a few trips.',
        needs: [{ row: 'saga', tag: 'freed' }],
        count: 3,
        solution: [{ type: 'restart', node: 'hotel' }],
      },
      conclusion:
        'The seats stayed booked during the outage, because this saga cancels a seat only after the hotel has confirmed the room’s “cancel”. Then it frees them all. “No compensation” never does.',
    },
    {
      id: 'faster-is-worse',
      rows: ['undo', 'saga'],
      meters: [stranded],
      controls: [{ type: 'slider', slider: 'delay' }],
      text: 'Nothing crashes or gets lost. Make “Compensation only” leave a room booked, just by changing the delay.',
      hint: 'Set “Delay to hotel” to 1.6 s. When a “book” has just left for the hotel, drag quickly to 200 ms.',
      needs: [{ row: 'undo', tag: 'overtaken' }],
      misses: [
        {
          row: 'undo',
          tag: 'freed',
          text: 'Trips fail now, but each “cancel” arrives after its “book”. How could it get there first?',
        },
      ],
      solution: [
        { type: 'set', slider: 'delay', value: 1600 },
        2,
        { type: 'set', slider: 'delay', value: 200 },
      ],
      conclusion:
        'The link got faster, so a “cancel” overtook its “book”: this race needs no crash. “Saga” leaves no room booked, because the hotel’s tombstone stops the late “book”.',
    },
  ],
});
