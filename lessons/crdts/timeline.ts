import { defineTimeline, ms, run } from '#/course/author';
import { isBack, isLost, kimDeletes, kimGetsHam, samAdds, samSaves } from './conditions';

const CHEESE = 'cheese 0';
/** The tag alone would match its tombstone too, so these are whole lists: Sam's, and what a union makes of a deletion. */
const RETURNING_LISTS = [
  [CHEESE, 'ham sam1'],
  { tags: [CHEESE], removed: [CHEESE], maxSequenceNumber: 0, last: { at: 500 * ms, replica: 'kim' } },
];
const FULL_LISTS = ['tea kim1', 'tea kim2'].map((tea) => [CHEESE, 'ham sam1', tea]);

const stores = { type: 'persisted' } as const;
const storesCheese = [...RETURNING_LISTS, ...FULL_LISTS, 'cheese sam1'].map((contains) => ({
  ...stores,
  contains,
}));
const list = { type: 'sent', kind: 'list' } as const;

/** Shows whether Kim's deletion reaches Sam before he sends a list that still has the cheese. */
export default defineTimeline({
  lanes: { kim: 'Kim', sam: 'Sam' },
  untilUs: 4500 * ms,
  arrows: [
    { on: { ...list, message: 1 }, isDeciding: true },
    { on: list, label: '' },
    { on: { type: 'sent', kind: 'merged' }, label: '' },
  ],
  bars: [
    ...[{ type: 'started' } as const, ...storesCheese].map(
      (from) => ({ from, until: [], label: 'cheese', tone: 'stored' }) as const,
    ),
    { from: stores, until: [], label: 'no cheese', tone: 'plain' },
  ],
  marks: [
    { on: kimDeletes, label: 'deletes it' },
    { on: { type: 'invoked' }, label: 'adds {item}' },
    ...RETURNING_LISTS.map(
      (contains) =>
        ({
          on: { ...stores, node: 'kim', contains, nth: 1 },
          label: 'it’s back',
          tone: 'harm',
          when: [isBack],
        }) as const,
    ),
    {
      on: { ...stores, node: 'sam', contains: ['tea kim1'], nth: 1 },
      label: 'ham lost',
      tone: 'harm',
      when: [isLost('ham'), run.inOrder(kimDeletes, samAdds)],
    },
    {
      on: { ...samSaves, nth: 2 },
      label: 'ham lost',
      tone: 'harm',
      when: [isLost('ham'), run.inOrder(samAdds, kimDeletes)],
    },
    { on: { ...kimGetsHam, nth: 1 }, label: 'tea lost', tone: 'harm', when: [isLost('tea')] },
  ],
});
