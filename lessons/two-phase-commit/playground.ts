import { definePlayground } from '#/course/author';
import { trips } from '#/protocols/two-phase-commit/running/trips';
import curves from './curves.json' with { type: 'json' };

const broken = { type: 'gauge', gauge: 'broken', label: 'trips broken', singular: 'trip broken' } as const;
const blocked = {
  type: 'gauge',
  gauge: 'blocked',
  label: 'sales to Ben blocked',
  singular: 'sale to Ben blocked',
} as const;
const crash = { type: 'crash', node: 'site' } as const;
const cut = { type: 'cut', link: 'site-airline' } as const;
const repair = { type: 'repair' } as const;

export default definePlayground({
  system: trips,
  intro:
    'A travel site coordinates Nora’s trips, each with a room and a seat, while Ben buys seats straight from the airline.',
  rows: [
    {
      id: 'give-up',
      label: 'Give up',
      rule: 'A participant in doubt asks the site, but aborts and unlocks after 2 s.',
      params: { givesUp: true },
    },
    {
      id: 'wait',
      label: 'Wait',
      rule: 'A participant in doubt keeps its lock, and asks the site again and again.',
      params: {},
    },
    {
      id: 'peers',
      label: 'Cooperative termination',
      rule: 'Like “Wait”, but a participant in doubt also asks the other participant.',
      params: { asksPeer: true },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [broken, blocked],
  curves,
  steps: [
    {
      id: 'who-pays-for-a-crash',
      guess: {
        facts:
          'Nora asks the site for a trip every second, and one trip at a time holds the locks. The site crashes, and stays down for a minute.',
        question: 'How many trips can “Give up” break in that minute?',
        options: ['At most one', 'About 30', 'About 60'],
        answer: 0,
      },
      rows: ['give-up', 'wait'],
      controls: [
        { type: 'fault', label: 'Crash the site', repairLabel: 'Restart the site', changes: [crash] },
      ],
      text: 'Crash the site during a trip, and watch the airline’s lock.',
      hint: 'Crash the site while “prepare” or “yes” is under way, and leave it down.',
      needs: [
        { row: 'wait', tag: 'blocked' },
        { row: 'give-up', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      misses: [
        {
          row: 'wait',
          tag: 'unlocked',
          text: 'No participant was left in doubt. Restart the site, and crash it while “prepare” or “yes” is under way.',
        },
      ],
      // The second crash comes half a trip later.
      solution: [crash, 8, repair, 7, crash],
      conclusion:
        'A crash can break only trips in doubt: here at most one, in a busy system many. “Wait” breaks none. Its price grows with the outage: Ben is blocked until the site is back.',
    },
    {
      id: 'too-far-apart',
      guess: {
        facts:
          'Nothing fails, and trips begin 1 s apart. Our airline holds its lock for a round trip plus 200 ms, and meanwhile votes no to other trips.',
        question: 'If a message takes 420 ms, how many trips abort?',
        options: ['None', 'About 4 %', 'About half', 'All'],
        answer: 2,
      },
      rows: ['give-up', 'wait'],
      meters: [
        { type: 'count', status: 'error', clients: 'Nora', label: 'trips aborted', singular: 'trip aborted' },
      ],
      controls: [{ type: 'slider', slider: 'delay' }],
      curve: { slider: 'delay', unit: 'per 100 trips. From 520 ms, the votes miss the site’s 1 s timeout' },
      text: 'Raise the delay to 420 ms, and watch the airline’s votes.',
      hint: 'Set “Link delay” to 420 ms. Above that, trips abort for another reason: the site’s timeout.',
      range: { slider: 'delay', min: 420, max: 420 },
      needs: [{ row: 'wait', tag: 'contended' }],
      solution: [{ type: 'set', slider: 'delay', value: 420 }],
      conclusion:
        'In both designs, half the trips abort, because the previous trip still holds the lock. Real databases usually wait instead. Either way, a lock lasts at least a round trip, which limits that row’s write rate.',
    },
    {
      id: 'whole-but-late',
      rows: ['give-up', 'wait'],
      controls: [{ type: 'links' }],
      text: 'Make “Give up” break a trip, without any crash. Then get “Wait” booking trips again.',
      hint: 'Cut the link between the site and the airline while “commit” is on it. Pausing helps.',
      needs: [{ row: 'give-up', tag: 'wrong' }],
      misses: [
        {
          row: 'give-up',
          // A later trip aborts before the participant in doubt gives up, so an abort shows no wrong turn.
          node: 'ben',
          tag: 'right',
          text: 'No trip is broken yet. With all links working, cut the airline off just after the site has logged a commit.',
        },
      ],
      // The second cut comes half a trip later.
      solution: [cut, 7, repair, 6, cut],
      followUp: {
        text: '“Give up” has broken a trip. Now repair the network, and see what “Wait” does.',
        hint: 'Heal the site’s links. A participant in doubt asks the site once per second.',
        needs: [{ row: 'wait', node: 'nora', tag: 'right' }],
        solution: [repair],
      },
      conclusion:
        '“Give up” left Nora with half a trip, and the repair didn’t change that. “Wait” broke no trip, because a participant in doubt kept its lock until it learned the decision.',
    },
  ],
});
