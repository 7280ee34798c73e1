import { it } from 'vitest';
import { checkCorruptedDrafts } from './corrupted-drafts.fixture';

it('loads or quarantines a corrupted draft', () => checkCorruptedDrafts(500));
