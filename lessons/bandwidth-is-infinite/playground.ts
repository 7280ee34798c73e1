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
      hint: 'Send pictures of 300 kB, until 5 are in the buffer. Then make them small.',
      conclusion: 'Even a small picture waits for all the data ahead of it.',
      needs: [{ row: 'long', tag: 'small' }],
      solution: [{ type: 'set', slider: 'size', value: 300 }, 8, { type: 'set', slider: 'size', value: 50 }],
    },
    {
      id: 'slow-to-send',
      text: 'Make even “Newest only” fall 10 s behind, on a link that loses nothing.',
      hint: 'Make each picture take 6 s to send: for example, 150 kB at 25 kB/s.',
      conclusion: 'Even the newest picture gets old if it takes long to send.',
      needs: [{ row: 'newest', tag: 'slow-to-send' }],
      solution: [
        { type: 'set', slider: 'size', value: 150 },
        { type: 'set', slider: 'bandwidth', value: 25 },
      ],
    },
    {
      id: 'short-is-not-enough',
      text: 'Make “Short buffer” fall 10 s behind, but not “Newest only”.',
      hint: 'Make each picture take 4 s to send: for example, 100 kB at 25 kB/s.',
      conclusion: 'Both lose pictures, but it is better to lose the older ones.',
      needs: [
        { row: 'newest', tag: 'skipped' },
        { row: 'short', tag: 'queued', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'bandwidth', value: 25 }],
    },
  ],
});
