import { defineTimeline, ms, now, run } from '#/course/author';

const decision = { type: 'persisted', key: 'pays' } as const;
const falseOrder = { type: 'sent', kind: 'order', to: 'C', contains: false } as const;

/** Names the decision too, because a bar that begins at the last deadline has no room for its label. */
const markDeadline = (node: string) =>
  [true, false].map((pays) => ({
    on: { type: 'timer fired', name: 'wait for reports', node } as const,
    label: pays ? 'deadline: pays' : 'deadline: refuses',
    when: [run.has({ ...decision, node, contains: pays })],
  }));

/** Shows which versions of A's order reach each server before it decides, and where a false one starts. */
const timeline = defineTimeline({
  lanes: { A: 'A', B: 'B', C: 'C' },
  untilUs: 40 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'order' }, isDeciding: true },
    { on: { type: 'sent', kind: 'report' } },
  ],
  bars: [
    { from: { ...decision, contains: true }, until: [], label: 'pays', tone: 'stored' },
    { from: decision, until: [], label: 'doesn’t pay', tone: 'plain' },
  ],
  marks: [
    { on: falseOrder, label: 'lies to C', tone: 'fault', when: [now.params({ commanderLies: 'C' })] },
    { on: { type: 'sent', kind: 'order', to: 'C' }, label: 'orders' },
    {
      on: { type: 'sent', from: 'C', to: 'B' },
      label: 'lies to B',
      tone: 'fault',
      when: [now.params({ lieutenantLies: 'C to B' })],
    },
    { on: { type: 'timer fired', name: 'wait for order' }, label: 'no order', tone: 'failed' },
    ...['B', 'C'].flatMap(markDeadline),
  ],
});

export default timeline;

/** Shows that the lie, in bold, is only one of the three versions that reach a server. */
export const timelineWithD = defineTimeline({
  ...timeline,
  lanes: { ...timeline.lanes, D: 'D' },
  marks: [...timeline.marks, ...markDeadline('D')],
  arrows: [
    { on: { type: 'sent', contains: false }, isDeciding: true },
    { on: { type: 'sent', kind: 'order' } },
    { on: { type: 'sent', kind: 'report' }, label: '' },
  ],
});
