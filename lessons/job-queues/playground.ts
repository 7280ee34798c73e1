import { definePlayground } from '#/course/author';
import { books } from '#/protocols/job-queue/running/books';

export default definePlayground({
  system: books,
  rows: [
    {
      id: 'timeout',
      label: 'Timeout',
      rule: 'The queue hides a delivered job (dashed) until its delete or the timeout.',
      params: {},
    },
    {
      id: 'heartbeats',
      label: 'Heartbeats',
      rule: 'Each heartbeat that arrives in time starts the timeout again.',
      params: { hasHeartbeats: true },
    },
    {
      id: 'key',
      label: '+ Key',
      rule: 'Workers send heartbeats, and the printer ignores a key that it knows.',
      params: { hasHeartbeats: true, isIdempotent: true },
    },
  ],
  sliders: ['work', 'timeout'],
  meters: [
    { type: 'gauge', gauge: 'extra', label: 'extra books' },
    { type: 'gauge', gauge: 'wait', label: 'longest wait' },
  ],
  steps: [
    {
      id: 'held-by-heartbeats',
      text: 'Make heartbeats keep a job with a worker that can’t finish it.',
      hint: 'Cut the link between worker A and the printer.',
      conclusion: 'A heartbeat shows that a worker is alive, not that it makes progress.',
      needs: [{ row: 'heartbeats', tag: 'held' }],
      solution: [{ type: 'cut', link: 'A-printer' }],
    },
    {
      id: 'behind-a-rerun',
      text: 'In “Timeout”, make an order wait while a job that hasn’t failed runs again.',
      hint: 'Set “Work takes” to 2.5 s, which is longer than the timeout. Then wait for a few orders.',
      conclusion: 'A timeout that is too short also wastes workers, so other orders wait.',
      needs: [{ row: 'timeout', tag: 'crowded-out' }],
      solution: [{ type: 'set', slider: 'work', value: 2500 }],
    },
    {
      id: 'only-with-key',
      text: 'Make two shops print an order twice, while “+ Key” prints it once.',
      hint: 'Set “Visibility timeout” to 1 s and “Messages lost” to 30 %. Then wait for a few orders.',
      conclusion: 'The key stopped the second book, but the job still ran twice.',
      needs: [
        { row: 'key', tag: 'ignored' },
        { row: 'heartbeats', tag: 'wrong', isSameRequest: true },
        { row: 'timeout', tag: 'wrong', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'timeout', value: 1000 },
        { type: 'set', slider: 'loss', value: 30 },
      ],
    },
  ],
});
