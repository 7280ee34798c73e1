import { definePlayground } from '#/course/author';
import { HEDGE_US, menuVisits } from '#/protocols/round-trips/running/menu-visits';
import curves from './curves.json' with { type: 'json' };

const incomplete = {
  type: 'count',
  status: 'error',
  label: 'incomplete menus',
  singular: 'incomplete menu',
} as const;
const wait = { type: 'wait', label: 'for a whole menu' } as const;

export default definePlayground({
  system: menuVisits,
  intro: 'Nora’s phone keeps loading a menu of dishes from a server in London.',
  rows: [
    {
      id: 'sequential',
      label: 'Sequential',
      rule: 'The phone asks for a dish only when it has the one before.',
      params: { strategy: 'sequential' },
    },
    {
      id: 'parallel',
      label: 'Parallel',
      rule: 'The phone sends one request per dish, all at once, and never repeats one.',
      params: { strategy: 'parallel' },
    },
    {
      id: 'batched',
      label: 'Batched',
      rule: 'The phone asks for all dishes in one request.',
      params: { strategy: 'batched' },
    },
    {
      id: 'hedged',
      label: 'Hedged',
      rule: 'The phone sends one batch, and repeats it once after 200 ms of silence.',
      params: { strategy: 'batched', hedgeUs: HEDGE_US },
    },
  ],
  sliders: ['distance', 'dishes'],
  meters: [
    incomplete,
    wait,
    {
      type: 'gauge',
      gauge: 'requests',
      label: 'requests for the last menu',
      singular: 'request for the last menu',
    },
  ],
  curves,
  steps: [
    {
      id: 'how-far-is-too-far',
      guess: {
        facts:
          'The menu has 12 dishes, and the server needs 5 ms for each. A message travels 1,000 km in 5 ms.',
        question: 'From what distance on does “Sequential” need more than 1 s?',
        options: ['About 8,000 km', 'About 12,000 km', 'About 16,000 km'],
        answer: 0,
      },
      rows: ['sequential', 'batched'],
      meters: [wait],
      controls: [{ type: 'slider', slider: 'distance' }],
      curve: { slider: 'distance', unit: 'average waits' },
      text: 'Move Nora away, until “Sequential” needs more than 1 s.',
      hint: 'Drag “Distance” to 8,500 km or more, and let a menu load.',
      range: { slider: 'distance', min: 8500 },
      needs: [{ row: 'sequential', tag: 'unsynced' }],
      solution: [{ type: 'set', slider: 'distance', value: 8500 }],
      conclusion:
        '“Sequential” passes 1 s near 8,000 km, because it pays for a whole round trip per dish. “Batched” pays for only one, and stays under 250 ms even in Sydney.',
    },
    {
      id: 'every-message-is-a-risk',
      guess: {
        facts:
          '“Parallel” also waits for only one round trip, with 12 requests. Suppose that 5 % of all requests and answers get lost. Our phones don’t resend them.',
        question: 'How many of 100 “Parallel” menus stay incomplete?',
        options: ['About 5', 'About 45', 'About 70', 'All 100'],
        answer: 2,
      },
      rows: ['parallel', 'batched'],
      meters: [incomplete],
      controls: [{ type: 'slider', slider: 'loss' }],
      curve: { slider: 'loss', unit: 'per 100 menus' },
      text: 'Lose 5 % of the messages, and count the incomplete menus.',
      hint: 'Set “Messages lost” to 5 %, its first stop, and let a few menus load.',
      range: { slider: 'loss', min: 5, max: 5 },
      needs: [
        { row: 'parallel', tag: 'error' },
        { row: 'batched', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 5 }],
      conclusion:
        'About 70 “Parallel” menus stay incomplete, because all 24 messages must arrive. “Batched” needs only two messages, and about 10 of its menus fail. A real phone would resend, and show those menus late.',
    },
    {
      id: 'needless-hedge',
      rows: ['batched', 'hedged'],
      meters: [
        incomplete,
        { type: 'gauge', gauge: 'repeats', label: 'repeats sent', singular: 'repeat sent' },
      ],
      controls: [
        { type: 'slider', slider: 'distance' },
        { type: 'slider', slider: 'dishes' },
        { type: 'slider', slider: 'loss' },
      ],
      text: 'A hedge should be rare. Make “Hedged” ask twice, although its first request gets the answer.',
      hint: 'A normal answer must take more than 200 ms. Set “Distance” to 17,000 km, for example.',
      needs: [{ row: 'hedged', tag: 'needless-hedge' }],
      misses: [
        {
          row: 'hedged',
          tag: 'rescued',
          text: 'That repeat was needed, because a message got lost. What else makes the phone wait for 200 ms?',
        },
      ],
      solution: [{ type: 'set', slider: 'distance', value: 17_000 }],
      followUp: {
        text: 'That repeat was wasted. Now let a repeat save a menu that “Batched” doesn’t get.',
        hint: 'Set “Messages lost” to about 30 %, and let a few menus load. Far above that, most repeats fail too.',
        needs: [
          { row: 'hedged', tag: 'rescued' },
          { row: 'batched', tag: 'error', isSameRequest: true },
        ],
        solution: [{ type: 'set', slider: 'loss', value: 30 }],
      },
      conclusion:
        'A hedge gives a menu a second chance. But if a normal answer takes longer than the timer, every request goes out twice. Set the timer above the usual wait, and only unlucky requests repeat.',
    },
  ],
});
