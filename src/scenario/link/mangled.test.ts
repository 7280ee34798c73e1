/** A few hundred of what `mangled.long.test.ts` does. */

import { it } from 'vitest';
import { everyFileAnswers, everyLinkAnswers } from './mangled.fixture';

it('links with hostile values in them end in a sentence or a run', () => everyLinkAnswers(250));
it('files with hostile values in them end in a sentence or a history', () => everyFileAnswers(1_000));
