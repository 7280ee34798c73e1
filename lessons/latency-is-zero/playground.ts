import { definePlayground } from '#/course/author';
import { HEDGE_US, menuVisits } from '#/protocols/round-trips/running/menu-visits';

export default definePlayground({
  system: menuVisits,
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
      rule: 'The phone sends one request per dish, all at once.',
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
    { type: 'gauge', gauge: 'wait', label: 'wait' },
    { type: 'gauge', gauge: 'late', label: 'too slow' },
    { type: 'gauge', gauge: 'requests', label: 'sent' },
  ],
  steps: [
    {
      id: 'slow-without-moving',
      text: 'Make “Sequential” take more than 1 s, without moving Nora away.',
      hint: 'Set “Dishes” to 30, and leave the distance as it is.',
      conclusion: 'No message is slower, but each dish adds a round trip.',
      needs: [{ row: 'sequential', tag: 'long-chain' }],
      solution: [{ type: 'set', slider: 'dishes', value: 30 }],
    },
    {
      id: 'needless-hedge',
      text: 'Make “Hedged” ask twice, although its first request gets the answer.',
      hint: 'Set “Distance” to 17,000 km. A normal answer then takes more than 200 ms.',
      conclusion: 'If the timer is too short, healthy requests go out twice.',
      needs: [{ row: 'hedged', tag: 'needless-hedge' }],
      solution: [{ type: 'set', slider: 'distance', value: 17_000 }],
    },
    {
      id: 'only-hedged',
      text: 'Make “Hedged” the only phone that gets a whole menu.',
      hint: 'Set “Messages lost” to 30 %, and wait for a few menus.',
      conclusion: 'One repeat saved the batch, for an extra request and 200 ms.',
      needs: [
        { row: 'hedged', tag: 'rescued' },
        { row: 'sequential', tag: 'error', isSameRequest: true },
        { row: 'parallel', tag: 'error', isSameRequest: true },
        { row: 'batched', tag: 'error', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 30 }],
    },
  ],
});
