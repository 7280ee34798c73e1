/** Ten thousand links with hostile values in them, and as many files: each ends in a sentence or a run, after bounded work. */

import { it } from 'vitest';
import { everyFileAnswers, everyLinkAnswers } from './mangled.fixture';

it('links', () => everyLinkAnswers(10_000), 1_800_000);
it('files', () => everyFileAnswers(10_000), 1_800_000);
