import { it } from 'vitest';
import { checkCorruptedDrafts } from './corrupted-drafts.fixture';

it('handles 10,000 corrupted drafts', () => checkCorruptedDrafts(10_000), 600_000);
