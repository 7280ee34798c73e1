import { defineTimeline, ms, run } from '#/course/author';
import { isPizzaLost, toVersion } from './conditions';

const PLANS = [
  { value: 'pizza', writer: 'A', tone: 'stored' },
  { value: 'soup', writer: 'B', tone: 'plain' },
  { value: 'sushi', writer: 'B', tone: 'plain' },
] as const;

const pizza = toVersion('pizza', 'A');
const soup = toVersion('soup', 'B');
const sushi = toVersion('sushi', 'B');
const secondSushi = toVersion('sushi', 'B', 2);
const CONFLICTS = [
  [pizza, soup],
  [pizza, sushi],
  [pizza, secondSushi],
  [soup, secondSushi],
  [pizza, soup, secondSushi],
];

const update = { type: 'sent', kind: 'replicate' } as const;
/** Matches a phone's whole list, so that no bar names only one of several plans. */
const stores = (...versions: ReturnType<typeof toVersion>[]) =>
  ({ type: 'persisted', contains: versions }) as const;
const until = [{ type: 'persisted' }] as const;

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
    ...CONFLICTS.map((versions) => ({
      from: stores(...versions),
      until,
      label: `has ${versions.map(({ value }) => value).join(', ')}`,
      tone: 'plain' as const,
    })),
    ...PLANS.flatMap(({ value, writer, tone }) =>
      [1, 2, 3].map((number) => ({
        from: stores(toVersion(value, writer, number)),
        until,
        label: `has ${value}`,
        tone,
      })),
    ),
  ],
  marks: [
    { on: { type: 'delivered', kind: 'choose' }, label: 'picks {value}' },
    {
      on: { type: 'persisted', node: 'A', nth: 2 },
      label: 'pizza lost',
      tone: 'harm',
      when: [isPizzaLost, run.has({ type: 'persisted', node: 'A' }, 2)],
    },
    { on: { ...stores(pizza, sushi), node: 'A' }, label: 'keeps both', tone: 'ok' },
  ],
});
