import { expect, it } from 'vitest';
import { createDesign } from '#/engine/designs/designs.fixture';
import { encodeDesign } from './design-link.fixture';
import { formatSavedDesigns } from './format-saved-designs';

const design = createDesign(
  [
    { transaction: [{ read: 'seat', lock: true }], in: 'db' },
    {
      if: 'seat',
      is: 'missing',
      then: [{ call: 'charge', at: 'bank', stop: true }],
      else: [{ publish: 'jobs' }],
    },
  ],
  {
    items: { y: { in: 'db', per: 'user', start: 0 } },
    users: [{ name: 'Ann', asks: 'main', value: 7, retries: 'new key' }],
    promises: [{ effect: 'charge', atMost: 1 }],
    reliable: ['bank'],
    without: ['late'],
  },
);
const source = encodeDesign({ name: 'Checkout', design });

it('writes a design in words and as JSON, although it reads an item that it lacks', () => {
  const [words, json = ''] = formatSavedDesigns([source]).split('\n\nAs JSON: ');
  expect(words?.split('\n')).toEqual([
    '# Checkout',
    '',
    '- app, on the request “main”',
    '  - Transaction (in db)',
    '    - Read and lock seat',
    '  - If seat is missing',
    '    - Call “charge” without a key, and stop (at bank)',
    '  - Else',
    '    - Publish a message (to jobs)',
    '- Users',
    '  - Ann sends “main” with the value 7, and may retry, with a new key.',
    '- Items',
    '  - y is in db, one per user. At first, it is 0.',
    '- Promises',
    '  - “charge” happens at most once.',
    '- Assumptions',
    '  - bank never fails.',
    '  - These failures are left out: late.',
  ]);
  expect(JSON.parse(json)).toEqual(design);
});

it('keeps a damaged design, and the designs after it', () => {
  const damaged = source.slice(0, -9);
  const text = formatSavedDesigns([damaged, source]);
  expect(text).toContain(damaged);
  expect(text).toContain('# Checkout');
});
