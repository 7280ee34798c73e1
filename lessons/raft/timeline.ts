import { anyOf, defineTimeline, ms, run } from '#/course/author';

const asks = (to: string) => ({ on: { type: 'sent', kind: 'RequestVote', to }, isDeciding: true }) as const;
const canS1Vote = anyOf(
  run.has({ type: 'crashed', node: 'S1' }, 0),
  run.has({ type: 'delivered', kind: 'RequestVote', to: 'S1' }),
);

/** Shows who leads which term, and whether a candidate's vote request gets an answer. */
const timeline = defineTimeline({
  lanes: { S1: 'S1', S2: 'S2', S3: 'S3' },
  untilUs: 5700 * ms,
  arrows: [
    { ...asks('S1'), when: [canS1Vote] },
    asks('S2'),
    asks('S3'),
    { on: { type: 'sent', kind: 'Vote', contains: true }, isDeciding: true },
    { on: { type: 'sent', kind: 'Vote' } },
    { on: { type: 'sent', kind: 'Appended' }, label: 'term {term}!' },
    // Heartbeats would bury the votes.
    { on: { type: 'sent', kind: 'AppendEntries' }, when: [run.counts('highest term', 1)] },
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'leaderships' },
      until: [{ type: 'persisted', key: 'term and vote' }, { type: 'crashed' }],
      label: 'leads term {term}',
      tone: 'stored',
      endLabel: 'steps down',
    },
  ],
  marks: [{ on: { type: 'timer fired', name: 'election' }, label: 'times out', tone: 'waiting' }],
});

export default timeline;

/** Shows each follower's last heartbeat, from which its timeout counts, and the votes between the followers. */
export const tieTimeline = defineTimeline({
  ...timeline,
  untilUs: 6300 * ms,
  arrows: [
    asks('S2'),
    asks('S3'),
    { on: { type: 'sent', kind: 'Vote' }, isDeciding: true },
    { on: { type: 'sent', kind: 'AppendEntries', from: 'S1' }, label: '' },
  ],
  marks: [
    ...timeline.marks,
    { on: { type: 'delivered', kind: 'AppendEntries', from: 'S1' }, label: '♥', tone: 'stored' },
  ],
});
