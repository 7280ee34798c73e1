import { definePlayground } from '#/course/author';
import { backups, MAX_OFFSET_US } from '#/protocols/logical-clocks/running/backups';

const broken = {
  type: 'count',
  status: 'wrong',
  label: 'orders broken in a backup',
  singular: 'order broken in a backup',
} as const;
const neverPaid = {
  type: 'count',
  status: 'error',
  label: 'orders never paid',
  singular: 'order never paid',
} as const;
const neverBaked = {
  type: 'count',
  status: 'unknown',
  label: 'orders paid, not baked',
  singular: 'order paid, not baked',
} as const;

export default definePlayground({
  system: backups,
  intro: 'Three servers stamp an order’s steps, and a backup has all steps up to some timestamp.',
  rows: [
    {
      id: 'wall',
      label: 'Wall clock',
      rule: 'Each server stamps a step with the time on its own clock.',
      params: { timestamps: 'clock' },
    },
    {
      id: 'hybrid',
      label: 'Hybrid clock',
      rule: 'Each server uses the latest time that it knows, and a counter.',
      params: { timestamps: 'hybrid' },
    },
    {
      id: 'limit',
      label: 'Hybrid with a limit',
      rule: 'A server also rejects any timestamp that is over 200 ms ahead of its clock.',
      params: { timestamps: 'hybrid', maxOffsetUs: MAX_OFFSET_US },
    },
  ],
  sliders: ['skew', 'delay'],
  meters: [broken, { type: 'gauge', gauge: 'error', label: 'timestamp error' }, neverBaked],
  steps: [
    {
      id: 'fast-clock-free-pizza',
      guess: {
        facts:
          'Shop stamps “ordered”, Payment “paid”, and Kitchen “baked”. Every message takes 40 ms. Suppose that Payment’s clock is 100 ms fast.',
        question: 'What can go wrong in a backup with “Wall clock”?',
        options: ['Paid, not ordered', 'Baked, not paid', 'Nothing'],
        answer: 1,
      },
      rows: ['wall', 'hybrid'],
      meters: [broken],
      controls: [{ type: 'slider', slider: 'skew' }],
      text: 'Make Payment’s clock a little fast, and watch the backups.',
      hint: 'Drag “Payment’s clock” to the right, to 100 ms fast.',
      range: { slider: 'skew', min: 50 },
      count: 2,
      needs: [{ row: 'wall', tag: 'wrong' }],
      solution: [{ type: 'set', slider: 'skew', value: 100 }],
      conclusion:
        'Every pizza is unpaid in some backup, because the clock’s error exceeds the message’s delay. “Hybrid clock” breaks none, because Kitchen takes over Payment’s time: a backup that lacks “paid” also lacks “baked”.',
    },
    {
      id: 'order-from-the-future',
      guess: {
        facts:
          'Suppose that Payment’s clock is 400 ms fast. Payment sends only to Kitchen, and Kitchen tells Shop “ready”. An order starts every 200 ms.',
        question: 'With “Hybrid clock”, which servers give timestamps from the future?',
        options: ['Only Payment', 'Payment and Kitchen', 'All three'],
        answer: 2,
      },
      rows: ['wall', 'hybrid'],
      meters: [
        broken,
        {
          type: 'gauge',
          gauge: 'future',
          label: 'future timestamps at Shop',
          singular: 'future timestamp at Shop',
        },
      ],
      controls: [{ type: 'slider', slider: 'skew' }],
      text: 'Make Payment’s clock 400 ms fast, and watch “ordered”.',
      hint: 'Drag “Payment’s clock” all the way to the right.',
      range: { slider: 'skew', min: 300 },
      count: 2,
      needs: [{ row: 'hybrid', tag: 'future-order' }],
      solution: [{ type: 'set', slider: 'skew', value: 400 }],
      conclusion:
        'With “Hybrid clock”, even Shop stamps in the future, because Kitchen’s “ready” passes Payment’s time on. A backup stays consistent, but lacks the latest orders.',
    },
    {
      id: 'reject-the-true-time',
      rows: ['hybrid', 'limit'],
      meters: [neverPaid, neverBaked],
      controls: [
        { type: 'slider', slider: 'skew' },
        { type: 'slider', slider: 'delay' },
      ],
      text: 'A limit keeps a very fast clock’s time from spreading. Make “Hybrid with a limit” reject a timestamp that is exactly right.',
      hint: 'A server can compare a timestamp only with its own clock. Make Payment’s clock 400 ms slow.',
      count: 2,
      needs: [{ row: 'limit', tag: 'true-time-rejected' }],
      misses: [
        {
          row: 'limit',
          tag: 'unknown',
          text: 'Kitchen rejected a timestamp that really was too far ahead. When would a right timestamp look like that?',
        },
      ],
      solution: [{ type: 'set', slider: 'skew', value: -400 }],
      conclusion:
        'Payment rejects the true time, because its own clock is slow. The limit stops orders until you repair that clock. In return, no clock can pull the others far ahead. Both designs keep every backup consistent.',
    },
  ],
});
