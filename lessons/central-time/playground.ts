import { definePlayground } from '#/course/author';
import { cancellations } from '#/protocols/time/running/cancellations';
import curves from './curves.json' with { type: 'json' };

const lost = {
  type: 'count',
  status: 'wrong',
  label: 'cancellations silently lost',
  singular: 'cancellation silently lost',
} as const;
const unanswered = {
  type: 'count',
  status: 'unknown',
  label: 'writes without an answer',
  singular: 'write without an answer',
} as const;
const save = { type: 'gauge', gauge: 'save', label: 'to save a write' } as const;
const cut = [{ type: 'cut', link: 'B-time' }] as const;

export default definePlayground({
  system: cancellations,
  intro:
    'Shop saves each order at server A, the bank rejects the card, and Billing cancels the order at server B.',
  rows: [
    {
      id: 'hybrid',
      label: 'Hybrid clock',
      rule: 'A server stamps a write with its hybrid clock, and says “done” at once.',
      params: { timestamps: 'hybrid' },
    },
    {
      id: 'wait',
      label: 'Commit wait',
      rule: 'A server stamps a write with its hybrid clock, and waits before it says “done”.',
      params: { timestamps: 'hybrid' },
      ownSliders: ['wait'],
    },
    {
      id: 'server',
      label: 'Timestamp oracle',
      rule: 'A server gets a timestamp from server T before it saves a write.',
      params: { timestamps: 'oracle' },
    },
  ],
  sliders: ['error', 'wait'],
  meters: [lost, unanswered, save],
  curves,
  steps: [
    {
      id: 'faster-than-the-skew',
      guess: {
        facts:
          'The cancellation reaches B 15 ms after A’s “done”, before A’s update. The clock error makes A’s clock fast and B’s slow, each by that amount.',
        question: 'From which clock error does “Hybrid clock” lose cancellations?',
        options: ['About ±8 ms', 'About ±15 ms', 'About ±30 ms'],
        answer: 0,
      },
      rows: ['hybrid', 'wait'],
      meters: [lost],
      controls: [{ type: 'slider', slider: 'error' }],
      curve: { slider: 'error', unit: 'per 100 orders, in the long run' },
      text: 'Raise the clock error slowly, until only “Hybrid clock” loses cancellations.',
      hint: 'Try a clock error between ±10 and ±20 ms.',
      range: { slider: 'error', min: 10, max: 25 },
      needs: [
        { row: 'hybrid', tag: 'wrong' },
        { row: 'wait', tag: 'cancelled', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'error', value: 10 }],
      conclusion:
        '“Hybrid clock” loses every cancellation once the two errors add up to over 15 ms. “Commit wait” loses none here, because B’s clock gets 40 ms more. That is guaranteed up to ±20 ms.',
    },
    {
      id: 'order-without-cancellation',
      guess: {
        facts:
          'All clocks are right. Orders go to A, and cancellations to B. Suppose that only the link between B and T is cut.',
        question: 'What becomes of an order with “Timestamp oracle”?',
        options: ['Never saved', 'Saved, not cancelled', 'Saved and cancelled'],
        answer: 1,
      },
      rows: ['wait', 'server'],
      meters: [unanswered, save],
      controls: [{ type: 'fault', label: 'Cut B–T', repairLabel: 'Heal B–T', changes: cut }],
      text: 'Cut B off from T, and watch both shops.',
      hint: 'Cut the link, and leave it cut for two orders.',
      count: 2,
      needs: [
        { row: 'server', tag: 'only-ordered' },
        { row: 'wait', tag: 'cancelled', isSameRequest: true },
      ],
      solution: cut,
      conclusion:
        'The order stands, because B gets no timestamp for the cancellation. Billing gets no “done”, and could retry. “Commit wait” asks no other server. Its price is the wait, even when the clocks are right.',
    },
    {
      id: 'cover-bad-clocks',
      rows: ['hybrid', 'wait'],
      meters: [lost, save],
      controls: [
        { type: 'slider', slider: 'error' },
        { type: 'slider', slider: 'wait' },
      ],
      text: 'Break “Commit wait”, and then repair it. First make it lose a cancellation.',
      hint: 'The clocks must be much further apart than the wait. Set “Clock error” to ±40 ms, and “Commit wait” to 40 ms.',
      needs: [{ row: 'wait', tag: 'wrong' }],
      misses: [
        {
          row: 'wait',
          tag: 'lucky',
          text: 'The wait is already too short, but the 15 ms through the bank hide that. Go further.',
        },
      ],
      solution: [{ type: 'set', slider: 'error', value: 40 }],
      followUp: {
        text: 'Now find the shortest wait that is safe for a clock error of ±40 ms, however fast the bank is.',
        hint: 'The wait must cover both clocks’ errors. Set “Clock error” to ±40 ms, and “Commit wait” to 80 ms.',
        range: { slider: 'wait', max: 80 },
        needs: [{ row: 'wait', tag: 'covered' }],
        misses: [
          { row: 'wait', tag: 'covered', text: 'That is safe, but ±40 ms needs less waiting.' },
          {
            row: 'wait',
            tag: 'lucky',
            text: 'That works only thanks to the 15 ms through the bank. A faster bank would break it.',
          },
          { row: 'wait', tag: 'wrong', text: 'The clocks are still further apart than the wait.' },
          {
            row: 'wait',
            tag: 'right',
            text: 'That is safe for this clock error. Now set the error to ±40 ms.',
          },
        ],
        solution: [{ type: 'set', slider: 'wait', value: 80 }],
      },
      conclusion:
        'Each write now waits 80 ms, because one clock can be 40 ms fast and the other 40 ms slow. In return, every new cancellation wins. “Hybrid clock” answers at once, and loses them all.',
    },
  ],
});
