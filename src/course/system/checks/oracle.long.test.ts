import { expect, it } from 'vitest';
import { checkRandomSystem } from './oracle.fixture';
import { listSeeds } from './random-system.fixture';

it.each(listSeeds(400, 40))('says only what the trace shows about random system %i', (seed) => {
  expect(checkRandomSystem(seed)).toEqual([]);
});
