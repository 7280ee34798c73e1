import { exercises } from './exercises.fixture';
import { describeSolutions } from './solution-tests.fixture';

describeSolutions(exercises.slice(0, 6));
