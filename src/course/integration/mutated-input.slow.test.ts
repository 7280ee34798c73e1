import { it } from 'vitest';
import { fuzzLinks } from './mutated-input.fixture';

it('opens or rejects mutated links with bounded work', () => fuzzLinks(250));
