import { expect, it } from 'vitest';
import { readAttempt, readExample, testDesign } from './design.fixture';

it.each([
  ['two-phase-commit', 'The banks agree'],
  ['counter', 'Linearizable'],
  ['unique-ids', 'Ids are unique'],
])('finds the flaw of %s', async (name, property) => {
  const result = await testDesign(readAttempt(`wrong-${name}`));
  expect(result).toMatchObject({ verdict: 'failed', property });
  expect(result).not.toHaveProperty('run.steps', []);
});

it.each(['lease-lock', 'primary-backup', 'delivery', 'two-phase-commit', 'counter', 'unique-ids'])(
  'passes the fixed %s',
  async (name) => {
    expect(await testDesign(readAttempt(`right-${name}`))).toMatchObject({ verdict: 'passed' });
  },
);

it('passes the blank design, and says that it has no faults', async () => {
  expect(await testDesign(readExample('blank'))).toMatchObject({
    verdict: 'passed',
    note: expect.stringContaining('declares no faults'),
  });
});
