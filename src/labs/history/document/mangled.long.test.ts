import { it } from 'vitest';
import { everyDrawingAnswers } from './mangled.fixture';

it('ten thousand of them', () => everyDrawingAnswers(10_000), 600_000);
