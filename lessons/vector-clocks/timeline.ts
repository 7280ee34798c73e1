import { defineTimeline, ms, run } from '#/course/author';
import { isPizzaLost, toVersion } from './conditions';

const update = { type: 'sent', kind: 'replicate' } as const;
const stores = { type: 'persisted' } as const;

/** Shows whether pizza has reached Bob when he chooses, and which version his sushi gets as a result. */
export default defineTimeline({
  lanes: { A: 'Ann', B: 'Bob', C: 'Cem' },
  untilUs: 240 * ms,
  arrows: [
    { on: { ...update, from: 'A', to: 'B' }, isDeciding: true },
    { on: { ...update, from: 'B', to: 'A' }, isDeciding: true },
    { on: update },
  ],
  bars: [1, 2, 3].map((number) => ({
    from: { ...stores, contains: toVersion('pizza', 'A', number) },
    until: [stores],
    label: 'has pizza',
    tone: 'ok',
  })),
  marks: [
    { on: { type: 'delivered', kind: 'choose' }, label: 'picks {value}' },
    {
      on: { ...stores, node: 'A', nth: 2 },
      label: 'pizza lost',
      tone: 'harm',
      when: [isPizzaLost, run.has({ ...stores, node: 'A' }, 2)],
    },
    {
      on: { ...stores, node: 'A', contains: [toVersion('pizza', 'A'), toVersion('sushi', 'B')] },
      label: 'keeps both',
      tone: 'ok',
    },
  ],
});
