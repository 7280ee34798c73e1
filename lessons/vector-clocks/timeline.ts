import { defineTimeline, ms, run } from '#/course/author';
import { isPizzaLost, toVersion } from './conditions';

const PLANS = [
  { value: 'pizza', writer: 'A', tone: 'ok' },
  { value: 'sushi', writer: 'B', tone: 'waiting' },
  { value: 'tacos', writer: 'C', tone: 'stored' },
] as const;

const update = { type: 'sent', kind: 'replicate' } as const;
const stores = { type: 'persisted' } as const;
const storesBoth = (sushiNumber: number) => ({
  ...stores,
  contains: [toVersion('pizza', 'A'), toVersion('sushi', 'B', sushiNumber)],
});

/** Shows whether pizza has reached Bob when he chooses, and which version his sushi gets as a result. */
export default defineTimeline({
  lanes: { A: 'Ann', B: 'Bob', C: 'Cem' },
  untilUs: 240 * ms,
  arrows: [
    { on: { ...update, from: 'A', to: 'B' }, isDeciding: true },
    { on: { ...update, from: 'B', to: 'A' }, isDeciding: true },
    { on: update },
  ],
  bars: [
    ...[1, 2].map((number) => ({
      from: storesBoth(number),
      until: [stores],
      label: 'has both',
      tone: 'plain' as const,
    })),
    ...PLANS.flatMap(({ value, writer, tone }) =>
      [1, 2, 3].map((number) => ({
        from: { ...stores, contains: toVersion(value, writer, number) },
        until: [stores],
        label: `has ${value}`,
        tone,
      })),
    ),
  ],
  marks: [
    { on: { type: 'delivered', kind: 'choose' }, label: 'picks {value}' },
    {
      on: { ...stores, node: 'A', nth: 2 },
      label: 'pizza lost',
      tone: 'harm',
      when: [isPizzaLost, run.has({ ...stores, node: 'A' }, 2)],
    },
    { on: { ...storesBoth(1), node: 'A' }, label: 'keeps both', tone: 'ok' },
  ],
});
