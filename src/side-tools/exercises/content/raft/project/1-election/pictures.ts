import { bothWays, constantLatency, cut, ms, run } from '#/course/author';
import { control, picture } from '#/course/author/pictures';
import type { EntryOf } from '#/engine/sim';
import { elected } from '../picture-parts';

export { votes } from '../../../../../../../lessons/raft/pictures';

const DELAY_MS = 30;
const RARE_PERCENT = 20;

export const ties = picture.curve({
  x: { label: 'Random part of the timeout (ms)', values: [0, 50, 100, 150, 200, 250, 300], start: 300 },
  // Two timeouts, uniform over a range of x, end less than one message delay apart.
  formula({ x }) {
    const percent = x <= DELAY_MS ? 100 : Math.round(100 * (1 - (1 - DELAY_MS / x) ** 2));
    return { status: percent > RARE_PERCENT ? ('degraded' as const) : ('ok' as const), percent };
  },
  plots: [{ title: 'Chance of a split vote', unit: '%', value: ({ percent }) => percent }],
  verdict: ({ percent }) =>
    percent === 100
      ? ['Every vote is split.', 'Both timeouts end before a request can arrive.']
      : [
          `${percent} % of these elections are split.`,
          'After a split, both servers pick new timeouts and try again.',
        ],
  caption: `From a formula: two servers restart their timers together, and a message takes ${DELAY_MS} ms. The vote is split if their timeouts end closer together than that.`,
  checks: [
    { at: { x: 0 }, expect: [run.counts('percent', 100)] },
    { at: { x: 300 }, expect: [run.counts('percent', 19)] },
  ],
});

const getTerm = ({ body }: EntryOf<'sent'>) => (body as { term: number }).term;
const oldVote = { type: 'delivered', from: 'S2', to: 'S1', kind: 'Vote' } as const;

export const lateVote = picture.timeline({
  controls: { checksTerm: control.toggle('S1 checks the vote’s term', false) },
  // S1 is cut off but for one request, and the vote that answers it is slow.
  variant: ({ checksTerm }) => ({
    seed: 48,
    knobs: { down: 0 },
    params: { mutant: checksTerm ? 'none' : 'counts-late-votes' },
    rules: [{ from: 'S2', to: 'S1', rules: constantLatency(1600 * ms) }],
    script: [
      { at: 0, command: cut(bothWays('S1', 'S3')) },
      { when: { type: 'sent', from: 'S2', kind: 'Vote' }, command: cut([{ from: 'S1', to: 'S2' }]) },
    ],
  }),
  properties: ['election safety'],
  lanes: ['S1', 'S2', 'S3'],
  from: 1000 * ms,
  until: 2900 * ms,
  messages: {
    Vote: (sent) =>
      (sent.body as { voteGranted: boolean }).voteGranted ? `yes, term ${getTerm(sent)}` : null,
  },
  marks: [
    { icon: 'leader', at: elected('S2') },
    { icon: 'leader', at: elected('S1'), tone: 'harm' },
  ],
  notes: [
    {
      at: { type: 'sent', from: 'S1', kind: 'RequestVote', message: 2 },
      row: 'S1',
      title: 'S1 times out.',
      text: 'It starts term 2.',
    },
  ],
  verdict: (facts) =>
    facts.find(elected('S1'))
      ? ['Term 2 has two leaders.', 'S1 counted a vote from term 1, while S2 won term 2 with S3’s vote.']
      : ['Only S2 leads term 2.', 'S1 ignores the vote, because it was given in term 1.'],
  caption: 'Only the votes are drawn, and a crown marks a win. S2’s vote in term 1 arrives during term 2.',
  checks: [
    {
      at: { checksTerm: false },
      expect: [run.violates('election safety'), run.inOrder(elected('S2'), oldVote)],
    },
    { at: { checksTerm: true }, expect: [run.hasFacts({ 'winner of term 2': 'S2' }), run.hasStatus('ok')] },
  ],
});
