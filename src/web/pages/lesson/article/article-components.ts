import { Explanation, Still } from './Explanation';
import { Opening, Puzzle } from './Puzzle';

/** The MDX components that place puzzles in an article. */
export const articleComponents = { Opening, Puzzle, Explanation, Still };
