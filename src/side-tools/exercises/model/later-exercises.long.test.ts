/** The second half of the exercises. A file of its own lets it run in parallel with the first. */

import { exercises } from './exercises.fixture';
import { describeSolutions } from './solution-tests.fixture';

describeSolutions(exercises.slice(6));
