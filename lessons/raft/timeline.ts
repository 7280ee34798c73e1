import { defineTimeline, ms } from '#/course/author';

/** Shows who leads which term, and whether a candidate's vote request gets an answer. */
const timeline = defineTimeline({
  lanes: { S1: 'S1', S2: 'S2', S3: 'S3' },
  untilUs: 5700 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'RequestVote' }, isDeciding: true },
    { on: { type: 'sent', kind: 'Vote', contains: true }, isDeciding: true },
    { on: { type: 'sent', kind: 'Vote' } },
    { on: { type: 'sent', kind: 'Appended' }, isDeciding: true },
    { on: { type: 'sent', kind: 'AppendEntries' } },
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
    ...['S2', 'S3'].map(
      (to) => ({ on: { type: 'sent', kind: 'RequestVote', to }, isDeciding: true }) as const,
    ),
    { on: { type: 'sent', kind: 'Vote' }, isDeciding: true },
    { on: { type: 'sent', kind: 'AppendEntries', from: 'S1' }, label: '' },
  ],
  marks: [
    ...timeline.marks,
    { on: { type: 'delivered', kind: 'AppendEntries', from: 'S1' }, label: '♥', tone: 'stored' },
  ],
});
