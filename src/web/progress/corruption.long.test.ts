import { it } from 'vitest';
import { checkCorruptionRecovery } from './corruption.fixture';

it('preserves all data in 12,000 cases of corrupted progress', () => checkCorruptionRecovery(12_000));
