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
    { type: 'gauge', gauge: 'age', label: 'picture age' },
    { type: 'gauge', gauge: 'dropped', label: 'dropped' },
  ],
  steps: [
    {
      id: 'slow-to-send',
      text: 'Make Sam’s picture 10 s old in “Newest only”, on a link that loses nothing.',
      hint: 'Set “Bandwidth” to 25 kB/s and “Picture size” to 150 kB. Each picture then takes 6 s to send.',
      conclusion: 'Even the newest picture gets old if it takes long to send.',
      needs: [{ row: 'newest', tag: 'slow-to-send' }],
      solution: [
        { type: 'set', slider: 'size', value: 150 },
        { type: 'set', slider: 'bandwidth', value: 25 },
      ],
    },
    {
      id: 'small-and-late',
      text: 'In “Long buffer”, make a picture of 75 kB or less wait until it is 10 s old.',
      hint: 'Set “Picture size” to 300 kB. When 5 pictures are in the buffer, set it to 50 kB.',
      conclusion: 'Even a small picture waits for all the data ahead of it.',
      needs: [{ row: 'long', tag: 'small' }],
      solution: [{ type: 'set', slider: 'size', value: 300 }, 8, { type: 'set', slider: 'size', value: 50 }],
    },
    {
      id: 'short-is-not-enough',
      text: 'Make Sam’s picture 10 s old in “Short buffer”, but not in “Newest only”.',
      hint: 'Set “Bandwidth” to 25 kB/s, with pictures of 100 kB. Each picture then takes 4 s to send.',
      conclusion: 'Both lose pictures, but it is better to lose the older ones.',
      needs: [
        { row: 'newest', tag: 'skipped' },
        { row: 'short', tag: 'queued', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'bandwidth', value: 25 }],
    },
  ],
});
