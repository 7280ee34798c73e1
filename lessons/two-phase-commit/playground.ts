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
      rule: 'A yes voter asks the site, but aborts after 2 s.',
      params: { givesUp: true },
    },
    { id: 'wait', label: 'Wait', rule: 'A yes voter keeps its lock, and asks the site.', params: {} },
    {
      id: 'peers',
      label: 'Ask both',
      rule: 'Like “Wait”, but it also asks the other voter.',
      params: { asksPeer: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'broken', label: 'broken' },
    { type: 'gauge', gauge: 'blocked', label: 'blocked' },
  ],
  goals: [
    {
      id: 'too-far-apart',
      text: 'Make a company vote no, with no crash and no lost message.',
      hint: 'Raise the delay by one step, so that a lock lasts until the next trip begins.',
      conclusion: 'A lock lasts a round trip or more, so distance limits how often trips can take it.',
      needs: [{ row: 'wait', tag: 'contended' }],
      solution: [{ type: 'set', slider: 'delay', value: 420 }],
    },
    {
      id: 'hotel-blocks-ben',
      text: 'Stop Ben from buying a seat, with one crash. Keep the site and the airline running.',
      hint: 'Crash the hotel. Each trip that locks the airline now waits for a vote that never comes.',
      conclusion: 'While one vote is missing, the other voter keeps its lock. Ben never used the hotel.',
      needs: [{ row: 'wait', tag: 'hotel down' }],
      solution: [{ type: 'crash', node: 'hotel' }],
    },
    {
      id: 'whole-but-late',
      text: 'Make “Give up” break a trip that “Wait” still books in full.',
      hint: 'Pause while “commit” travels to the airline, and cut that link. Resume, and heal the link when “Give up” has broken the trip.',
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
