import { defineTimeline, not, now, run, second } from '#/course/author';

const list = { type: 'sent', kind: 'replicate' } as const;
const kimAdds = { type: 'delivered', kind: 'add', to: 'K' } as const;
const samAdds = { type: 'delivered', kind: 'add', to: 'S' } as const;
const ONLY_CHEESE = 'flour, cheese';
const ONLY_HAM = 'flour, ham';
/** A combined list is stored as its two parts, so its version vector identifies it. */
const COMBINED = { K: 1, S: 1 };
const COMPLETE_LISTS = [COMBINED, 'flour, cheese, ham', 'flour, ham, cheese'];

const kimStoresOnlyHam = { type: 'persisted', node: 'K', contains: ONLY_HAM } as const;
const samStoresOnlyCheese = { type: 'persisted', node: 'S', contains: ONLY_CHEESE } as const;
const storesAll = COMPLETE_LISTS.map((contains) => ({ type: 'persisted', contains }) as const);
const noCheese = { until: [], label: 'no cheese', tone: 'plain' } as const;
const losesCheese = [run.has(kimAdds), run.hasFacts({ items: ['flour', 'ham'] })];
const hasLeader = now.params({ policy: 'leader' });
/** With a leader, missing ham was never saved, so no list has replaced it. */
const losesHam = [not(hasLeader), run.has(samAdds), run.hasFacts({ items: ['cheese', 'flour'] })];

/** Shows whether the cheese reaches Sam's phone before he adds the ham, and what becomes of it if not. */
export default defineTimeline({
  lanes: { K: 'Kim', S: 'Sam' },
  untilUs: 7 * second,
  arrows: [
    ...COMPLETE_LISTS.map((contains) => ({ on: { ...list, contains }, label: 'cheese, ham' })),
    { on: { ...list, contains: ONLY_CHEESE }, label: 'cheese', isDeciding: true },
    { on: { ...list, contains: ONLY_HAM }, label: 'ham', isDeciding: true },
    { on: { type: 'sent', kind: 'forward' }, isDeciding: true },
  ],
  bars: [
    ...[kimAdds, samStoresOnlyCheese, ...storesAll].map(
      (from) => ({ from, until: [], label: 'has cheese', tone: 'stored' }) as const,
    ),
    { from: { type: 'started' }, ...noCheese },
    { from: kimStoresOnlyHam, ...noCheese },
  ],
  marks: [
    { on: kimAdds, label: 'adds cheese' },
    { on: samAdds, label: 'wants ham', when: [hasLeader] },
    { on: samAdds, label: 'adds ham' },
    { on: { type: 'delivered', kind: 'forward' }, label: 'adds ham' },
    { on: { type: 'sent', kind: 'rejection' }, label: 'error', tone: 'failed' },
    { on: kimStoresOnlyHam, label: 'cheese lost', tone: 'harm', when: losesCheese },
    { on: samStoresOnlyCheese, label: 'ham lost', tone: 'harm', when: losesHam },
    {
      on: { type: 'delivered', kind: 'replicate', to: 'S', contains: ONLY_CHEESE, nth: 1 },
      label: 'too late',
      when: losesCheese,
    },
    { on: { type: 'persisted', contains: COMBINED }, label: 'combines', tone: 'ok' },
  ],
});
