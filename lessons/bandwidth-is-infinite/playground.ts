import { definePlayground } from '#/course/author';
import { ovenFeed } from '#/protocols/live-updates/running/oven/oven-feed';
import curves from './curves.json' with { type: 'json' };

const age = { type: 'gauge', gauge: 'age', label: 'age of Sam’s picture' } as const;
const tooOld = {
  type: 'count',
  status: 'wrong',
  clients: 'Tablet',
  label: 'seconds with too old a picture',
  singular: 'second with too old a picture',
} as const;
const dropped = {
  type: 'count',
  status: 'error',
  clients: 'Buffer',
  label: 'pictures dropped',
  singular: 'picture dropped',
} as const;

export default definePlayground({
  system: ovenFeed,
  intro:
    'A camera sends one picture of the oven per second, through a buffer and a narrow link, to Sam’s tablet.',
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
  meters: [tooOld, age, dropped],
  curves,
  steps: [
    {
      id: 'no-capacity-to-spare',
      guess: {
        facts:
          'The link carries 125 kB per second. Big pictures overload it for a while. Then the camera goes down to 125 kB per second, which just fits.',
        question: 'When does “Long buffer” catch up again?',
        options: ['At once', 'Within a minute', 'Never'],
        answer: 2,
      },
      rows: ['long', 'short'],
      meters: [age],
      controls: [{ type: 'slider', slider: 'size' }],
      text: 'First overload the link with pictures of 250 kB, until Sam’s picture is 10 s old.',
      hint: 'Set “Picture size” to 250 kB, and watch the buffers fill. A smaller overload takes longer.',
      range: { slider: 'size', min: 150 },
      needs: [{ row: 'long', tag: 'wrong' }],
      solution: [{ type: 'set', slider: 'size', value: 250 }, 6],
      followUp: {
        text: 'Now go down to exactly 125 kB, and wait until the big pictures have left the buffer.',
        hint: 'Set “Picture size” to 125 kB, and stay there until such a picture reaches Sam.',
        range: { slider: 'size', min: 125, max: 125 },
        needs: [{ row: 'long', tag: 'standing' }],
        misses: [
          {
            row: 'long',
            tag: 'fitting',
            text: 'Pictures below 125 kB have let the buffer shrink. Overload the link again, and then go to exactly 125 kB.',
          },
        ],
        solution: [{ type: 'set', slider: 'size', value: 125 }, 12],
      },
      conclusion:
        'The overload is over, but a long delay stays: a buffer empties only while the link has capacity to spare. “Short buffer” dropped pictures instead, so its picture is recent.',
    },
    {
      id: 'short-is-not-enough',
      guess: {
        facts:
          'A third camera drops the older picture instead of the new one. Suppose that the bandwidth falls to 25 kB/s, so each picture takes 4 s to send.',
        question: 'How many pictures does “Newest only” drop, compared with “Short buffer”?',
        options: ['Fewer', 'Just as many', 'More'],
        answer: 1,
      },
      rows: ['short', 'newest'],
      meters: [tooOld, dropped],
      controls: [{ type: 'slider', slider: 'bandwidth' }],
      curve: { slider: 'bandwidth', unit: 'per 100 seconds, in the long run' },
      text: 'Lower the bandwidth to 25 kB/s, and compare what Sam sees.',
      hint: 'Drag “Bandwidth” all the way down, and wait until a picture is 10 s old.',
      range: { slider: 'bandwidth', max: 25 },
      needs: [
        { row: 'short', tag: 'queued' },
        { row: 'newest', tag: 'skipped', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'bandwidth', value: 25 }],
      conclusion:
        'Both drop 75 of 100 pictures, because the link can’t carry more. A buffer only chooses which. On this slow link, even two waiting pictures get too old, while “Newest only” stays recent.',
    },
    {
      id: 'slow-to-send',
      rows: ['long', 'newest'],
      meters: [age],
      controls: [
        { type: 'slider', slider: 'size' },
        { type: 'slider', slider: 'bandwidth' },
      ],
      text: 'In “Newest only”, no picture waits for more than a second. Make Sam’s picture 10 s old there anyway, again and again.',
      hint: 'Set “Bandwidth” to 25 kB/s and “Picture size” to 150 kB. Each picture then takes 6 s to send.',
      needs: [
        { row: 'newest', tag: 'slow-to-send' },
        { row: 'long', tag: 'queued', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'size', value: 150 },
        { type: 'set', slider: 'bandwidth', value: 25 },
        6,
      ],
      conclusion:
        'Even the newest picture gets old if it takes long to send. Then you need smaller pictures or more bandwidth. “Newest only” still spares Sam the queueing delay, which “Long buffer” adds on top.',
    },
  ],
});
