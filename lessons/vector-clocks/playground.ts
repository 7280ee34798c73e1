import { definePlayground } from '#/course/author';
import { dinner } from '#/protocols/register/running/dinner';
import curves from './curves.json' with { type: 'json' };

const erased = { type: 'count', status: 'wrong', label: 'plans erased', singular: 'plan erased' } as const;
const conflicts = {
  type: 'gauge',
  gauge: 'siblings',
  label: 'plans kept as siblings',
  singular: 'plan kept as a sibling',
} as const;
const delay = [{ type: 'slider', slider: 'delay' }] as const;
const slowLinks = [{ type: 'set', slider: 'delay', value: 220 }] as const;
const curve = { slider: 'delay', unit: 'per 100 plans, in the long run' };

export default definePlayground({
  system: dinner,
  intro: 'Cem, Bob and Ann take turns choosing the dinner, and their phones send each other every choice.',
  rows: [
    {
      id: 'number',
      label: 'One number',
      rule: 'The highest version number wins. In a tie, Cem beats Bob, who beats Ann.',
      params: { merge: 'last writer wins' },
    },
    {
      id: 'ties',
      label: 'Keep both on a tie',
      rule: 'The highest version number wins. Plans with equal numbers stay as siblings.',
      params: { merge: 'keep ties' },
    },
    {
      id: 'vectors',
      label: 'Version vectors',
      rule: 'A phone drops a plan only for a version that dominates it.',
      params: { merge: 'siblings' },
    },
  ],
  sliders: ['delay', 'loss'],
  meters: [erased, conflicts],
  curves,
  steps: [
    {
      id: 'older-plan-wins',
      guess: {
        facts:
          'Turns are 200 ms apart. If an update takes 220 ms, each person chooses before seeing the previous choice, and pairs of plans get the same number.',
        question: 'Whose plans does “One number” erase?',
        options: ['Only Ann’s', 'Ann’s and Bob’s', 'Everybody’s'],
        answer: 1,
      },
      rows: ['number', 'vectors'],
      meters: [erased],
      controls: delay,
      curve,
      text: 'Raise the delay to 220 ms, and see whose plans vanish.',
      hint: 'Each update still arrives before the next turn. Raise the delay to more than 200 ms.',
      range: { slider: 'delay', min: 220 },
      // A narrow panel shows the stage of the first need, which should have the vectors.
      needs: [
        { row: 'vectors', tag: 'sibling' },
        { row: 'number', tag: 'older-wins', isSameRequest: true },
      ],
      solution: slowLinks,
      conclusion:
        'In “One number”, the tie-breaker decides who loses: Cem wins every tie, even with an older plan. “Version vectors” erases none, because it keeps concurrent plans as siblings.',
    },
    {
      id: 'conflict-after-conflict',
      guess: {
        facts:
          'Updates take 220 ms again, and turns are 200 ms apart. Each choice replaces all the siblings on the chooser’s phone.',
        question: 'With “Version vectors”, how many plans become siblings?',
        options: ['Only the first few', '1 in 3', 'Every plan'],
        answer: 2,
      },
      rows: ['ties', 'vectors'],
      controls: delay,
      curve,
      text: 'Raise the delay to 220 ms, and see whether the conflicts end.',
      hint: 'Each update still arrives before the next turn. Raise the delay to more than 200 ms.',
      range: { slider: 'delay', min: 220 },
      needs: [{ row: 'vectors', tag: 'new-conflict' }],
      solution: slowLinks,
      conclusion:
        'Each choice ends one conflict and starts the next, because the next person chooses before it arrives. Vectors detect conflicts, and can’t prevent them. At this delay, keeping both on a tie erases no plan.',
    },
    {
      id: 'out-of-step',
      rows: ['ties', 'vectors'],
      controls: [{ type: 'links' }],
      text: 'Is one number enough after all? Make “Keep both on a tie” erase a plan.',
      hint: 'Cut both of Ann’s links, so that her number falls behind. Heal them after she has chosen twice.',
      needs: [{ row: 'ties', tag: 'wrong' }],
      misses: [
        {
          row: 'ties',
          tag: 'unsynced',
          text: 'No plan is gone yet. Two concurrent plans must get different numbers, and then meet.',
        },
      ],
      solution: [{ type: 'cut', link: 'A-B' }, { type: 'cut', link: 'A-C' }, 6, { type: 'repair' }],
      conclusion:
        'The higher number won, although its author had never seen the other plan. “Version vectors” erased none, because a counter per writer shows which changes an author had seen.',
    },
  ],
});
