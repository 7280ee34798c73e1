import { defineTimeline, ms } from '#/course/author';

/** Shows who leads which term, and whether a candidate's vote request gets an answer. */
export default defineTimeline({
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
