import { it } from 'vitest';
import { everyDrawingAnswers } from './mangled.fixture';

it('a drawing with hostile values in it is kept as it was, or can be told and judged', () =>
  everyDrawingAnswers(500));
