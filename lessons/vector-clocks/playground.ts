import { definePlayground } from '#/course/author';
import { dinner } from '#/protocols/register/running/dinner';

export default definePlayground({
  system: dinner,
  rows: [
    {
      id: 'number',
      label: 'One number',
      rule: 'The highest number wins. In a tie, Cem beats Bob, who beats Ann.',
      params: { merge: 'last writer wins' },
    },
    {
      id: 'ties',
      label: 'Keep ties',
      rule: 'The highest number wins. Plans with equal numbers stay as siblings.',
      params: { merge: 'keep ties' },
    },
    {
      id: 'vectors',
      label: 'Vectors',
      rule: 'A phone drops a plan only for a version that dominates it.',
      params: { merge: 'siblings' },
    },
  ],
  sliders: ['delay', 'loss'],
  meters: [
    { type: 'count', status: 'wrong', label: 'erased' },
    { type: 'gauge', gauge: 'siblings', label: 'in conflict' },
  ],
  steps: [
    {
      id: 'older-plan-wins',
      text: 'Make “One number” erase a plan, and keep an older one.',
      hint: 'Set “Delay” to 220 ms. Bob then chooses before he sees Cem’s plan, and Cem wins a tie.',
      conclusion: 'One number can’t even promise that the latest choice wins.',
      needs: [{ row: 'number', tag: 'older-wins' }],
      solution: [{ type: 'set', slider: 'delay', value: 220 }],
    },
    {
      id: 'three-siblings',
      text: 'In “Vectors”, make one phone keep three plans at once.',
      hint: 'Cut all three links until everybody has chosen. Then press “Repair all”.',
      conclusion: 'Three is the most: at most one plan per writer survives.',
      needs: [{ row: 'vectors', tag: 'three-plans' }],
      solution: [
        { type: 'cut', link: 'A-B' },
        { type: 'cut', link: 'B-C' },
        { type: 'cut', link: 'A-C' },
        4,
        { type: 'repair' },
      ],
    },
    {
      id: 'conflict-after-conflict',
      text: 'In “Vectors”, make a choice end one conflict, and start the next.',
      hint: 'Set “Delay” to 220 ms, and wait. The choice that ends a conflict is an update too.',
      conclusion: 'No plan is erased unseen, but conflicts can keep coming back.',
      needs: [{ row: 'vectors', tag: 'new-conflict' }],
      solution: [{ type: 'set', slider: 'delay', value: 220 }],
    },
  ],
});
