/** Designs for tests and benchmarks: the recorded cases, small ones to fill in, and random ones. */

import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { parseDesign } from './cases/parse-design.fixture';
import { formatStep } from './format-design';
import type { Card, Design, DesignPromise } from './schema';
import type { FailureSite } from './search/state-space';

const CASES = new URL('./cases/', import.meta.url);

/** The cases that record their `expected` verdict. Those in `reported/` don't. */
export const CASE_NAMES = readdirSync(CASES)
  .filter((file) => file.endsWith('.json'))
  .map((file) => file.slice(0, -'.json'.length))
  .sort();

export const readCase = (name: string): Design =>
  parseDesign(readFileSync(new URL(`${name}.json`, CASES), 'utf8'));

/** Returns a design in which Ann's request runs these cards. */
export const createDesign = (steps: readonly Card[], changes: Partial<Design> = {}): Design => ({
  parts: {
    app: 'service',
    db: 'database',
    cache: 'cache',
    jobs: 'queue',
    bank: 'outside',
    backup: 'outside',
  },
  items: { x: { in: 'db' }, y: { in: 'db', start: 0 }, copy: { in: 'cache' } },
  users: [{ name: 'Ann', asks: 'main' }],
  flows: [{ name: 'main', service: 'app', on: 'request', steps }],
  promises: [],
  ...changes,
});

export function formatPlace(place: FailureSite['place']): string {
  if (typeof place === 'string') return `all flows of ${place}`;
  if ('store' in place) return `${place.name} in ${place.store}`;
  return `“${place.flow}”, card ${place.cardNumber} (${formatStep(place)})`;
}

const fragment = fc.constantFrom<readonly Card[]>(
  [{ write: 'x', value: { request: true } }],
  [{ write: 'x', value: { request: true }, only: 'higher' }],
  [
    { write: 'x', only: 'absent', expires: true },
    { if: 'last', is: 'refused', then: [{ stop: true }] },
  ],
  [
    { write: 'x', only: 'absent' },
    { if: 'last', is: 'ok', then: [{ change: 'y', by: 1 }] },
  ],
  [{ read: 'y' }, { if: 'y', isBelow: { request: true }, then: [{ change: 'y', by: { request: true } }] }],
  [
    { read: 'x' },
    { read: 'y' },
    { if: 'y', isAbove: 0, then: [{ change: 'y', by: { read: 'x' }, subtracts: true }] },
  ],
  [
    { call: 'charge', at: 'bank', key: 'run' },
    { if: 'last', is: 'unknown', then: [{ call: 'charge', at: 'bank', key: 'run' }] },
  ],
  [
    { delete: 'x' },
    { if: 'last', is: 'ok', then: [{ delete: 'copy' }] },
    { if: 'last', is: 'unknown', then: [{ write: 'x' }] },
  ],
  [{ delete: 'x' }],
  [{ delete: 'copy' }],
  [{ read: 'x' }, { write: 'copy', value: { read: 'x' }, expires: true }],
  [{ read: 'x' }, { write: 'x', value: 2, only: 'unchanged' }],
  [{ read: 'y' }, { if: 'y', is: 0, then: [{ change: 'y', by: 1 }], else: [{ delete: 'copy' }] }],
  [
    { call: 'charge', at: 'bank', key: 'request' },
    { if: 'last', is: 'unknown', then: [{ delete: 'x' }] },
  ],
  [{ call: 'refund', at: 'bank', undoes: 'charge' }],
);
const cards = fc.array(fragment, { minLength: 1, maxLength: 2 }).map((fragments) => fragments.flat());
const body = fc.oneof(
  cards,
  cards.map((transaction): Card[] => [{ transaction }]),
  cards.map((rest): Card[] => [{ transaction: [{ read: 'y', lock: true }, ...rest] }]),
);

/** Valid designs, with one or two users and perhaps a consumer or a timer. */
export const randomDesign: fc.Arbitrary<Design> = fc
  .record({
    main: body,
    other: body,
    on: fc.constantFrom('request', 'timer', 'jobs'),
    retries: fc.constantFrom(undefined, 'same key', 'new key'),
    reliable: fc.constantFrom<Design['reliable']>(undefined, undefined, ['db'], ['cache', 'bank'], ['app']),
    promise: fc.constantFrom<DesignPromise>(
      { effect: 'charge', atMost: 1, each: true },
      { never: [{ item: 'y', isAbove: 1 }] },
      { never: [{ item: 'y', is: 2 }] },
      { if: [{ told: 'ok' }], then: [{ item: 'x', is: 'present' }] },
      { if: [{ item: 'x', is: 'present' }], then: [{ effect: 'charge' }] },
      {
        then: [
          { item: 'copy', is: 'missing' },
          { item: 'copy', is: { item: 'x' } },
        ],
        promptly: true,
      },
    ),
  })
  .map(({ main, other, on, retries, reliable, promise }) => {
    const publish: Card[] = on === 'jobs' ? [{ publish: 'jobs' }] : [];
    const endings: Record<typeof on, Card> = {
      request: { reply: 'ok' },
      jobs: { ack: true },
      timer: { stop: true },
    };
    const steps: Card[] = [
      ...main,
      { call: 'charge', at: 'bank', key: 'request' },
      ...publish,
      { reply: 'ok' },
    ];
    return createDesign([], {
      users: [
        { name: 'Ann', asks: 'main', retries },
        ...(on === 'request' ? [{ name: 'Bob', asks: 'other', value: 2 }] : []),
      ],
      flows: [
        { name: 'main', service: 'app', on: 'request', steps },
        { name: 'other', service: 'app', on, steps: [...other, endings[on]] },
      ],
      promises: [promise],
      reliable,
    });
  });
