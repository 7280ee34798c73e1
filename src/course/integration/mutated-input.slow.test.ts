import { it } from 'vitest';
import { fuzzHistoryFiles, fuzzLinks } from './mutated-input.fixture';

it('opens or rejects mutated links with bounded work', () => fuzzLinks(250));
it('opens or rejects mutated history files', () => fuzzHistoryFiles(1_000));
