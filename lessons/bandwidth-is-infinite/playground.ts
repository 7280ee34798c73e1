import { definePlayground } from '#/course/author';
import { ovenFeed } from '#/protocols/live-updates/running/oven/oven-feed';

export default definePlayground({
  system: ovenFeed,
  rows: [
    {
      id: 'long',
      label: 'Long buffer',
      rule: 'Up to 20 pictures can wait. A full buffer drops the new picture.',
      params: { bufferSize: 20 },
    },
    {
      id: 'short',
      label: 'Short buffer',
      rule: 'Up to 2 pictures can wait. A full buffer drops the new picture.',
      params: { bufferSize: 2 },
    },
    {
      id: 'newest',
      label: 'Newest only',
      rule: 'Only 1 picture can wait, and a new picture takes its place.',
      params: { bufferSize: 1, dropsOldest: true },
    },
  ],
  sliders: ['size', 'bandwidth'],
  meters: [
    { type: 'gauge', gauge: 'age', label: 'behind' },
    { type: 'gauge', gauge: 'dropped', label: 'dropped' },
  ],
  goals: [
    {
      id: 'small-and-late',
      text: 'Make a picture of 75 kB or less wait so long that it is too old for Sam.',
      hint: 'Send pictures of 300 kB, until about 8 are in the buffer. Then make them small.',
      conclusion: 'Even a small picture waits for all the data ahead of it.',
      needs: [{ row: 'long', tag: 'small' }],
      solution: [{ type: 'set', slider: 'size', value: 300 }, 11, { type: 'set', slider: 'size', value: 50 }],
    },
    {
      id: 'never-catches-up',
      text: 'End an overload in such a way that Sam stays at least 10 s behind.',
      hint: 'Lower the bandwidth, until 12 pictures wait. Then let the link carry exactly what the camera sends.',
      conclusion: 'A link with nothing to spare never catches up.',
      needs: [{ row: 'long', tag: 'steady' }],
      solution: [
        { type: 'set', slider: 'bandwidth', value: 25 },
        16,
        { type: 'set', slider: 'bandwidth', value: 100 },
      ],
    },
    {
      id: 'short-is-not-enough',
      text: 'Make even “Short buffer” fall 10 s behind, but not “Newest only”.',
      hint: 'Make each picture take 4 s to send: for example, 100 kB at 25 kB/s.',
      conclusion: 'Sam’s view is more recent. The price: he skips pictures.',
      needs: [
        { row: 'newest', tag: 'skipped' },
        { row: 'short', tag: 'queued', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'bandwidth', value: 25 }],
    },
  ],
});
