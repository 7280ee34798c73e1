import { definePlayground } from '#/course/author';
import { trips } from '#/protocols/two-phase-commit/running/trips';

const link = 'site-airline';
const cutAndHeal = [{ type: 'cut', link }, 6, { type: 'heal', link }, 5] as const;

export default definePlayground({
  system: trips,
  rows: [
    {
      id: 'give-up',
      label: 'Give up',
      rule: 'After voting yes, a company asks the site, but aborts after 2 s.',
      params: { givesUp: true },
    },
    {
      id: 'wait',
      label: 'Wait',
      rule: 'After voting yes, a company keeps its lock, and asks the site.',
      params: {},
    },
    {
      id: 'peers',
      label: 'Ask both',
      rule: 'Like “Wait”, but a company also asks the other company.',
      params: { asksPeer: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'broken', label: 'broken' },
    { type: 'gauge', gauge: 'blocked', label: 'blocked' },
  ],
  steps: [
    {
      id: 'too-far-apart',
      text: 'Make a company vote no, with no crash and no lost message.',
      hint: 'Set “Delay” to 420 ms. A lock then lasts until the next trip begins.',
      conclusion: 'A lock lasts a round trip or more, so distance limits how often trips can take it.',
      needs: [{ row: 'wait', tag: 'contended' }],
      solution: [{ type: 'set', slider: 'delay', value: 420 }],
    },
    {
      id: 'hotel-blocks-ben',
      text: 'Make a crash of the hotel stop Ben from buying a seat at the airline.',
      hint: 'Crash the hotel. Each trip that locks the airline then waits for a vote that never comes.',
      conclusion: 'While one vote is missing, the other voter keeps its lock. Ben never used the hotel.',
      needs: [{ row: 'wait', tag: 'hotel down' }],
      solution: [{ type: 'crash', node: 'hotel' }],
    },
    {
      id: 'whole-but-late',
      text: 'Make “Give up” break a trip that “Wait” still books in full.',
      hint: 'Cut the link site–airline while “commit” is on it (pausing helps). Heal it once a trip is broken.',
      conclusion: 'Waiting kept the trip whole. The price: its lock kept Ben from buying a seat.',
      needs: [
        { row: 'wait', tag: 'late seat' },
        { row: 'give-up', tag: 'wrong', isSameRequest: true },
      ],
      // The second cut comes half a trip later.
      solution: [...cutAndHeal, ...cutAndHeal],
    },
  ],
});
