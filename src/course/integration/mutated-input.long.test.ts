import { it } from 'vitest';
import { fuzzLinks } from './mutated-input.fixture';

it('opens or rejects 10,000 mutated links with bounded work', () => fuzzLinks(10_000), 1_800_000);
