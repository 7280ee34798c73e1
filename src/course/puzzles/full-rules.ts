import type { Puzzle } from '../schema/puzzle';

/** Returns the rules for a reader without the article: the situation, then the goal. A brief's `rules` have both. */
export const getFullRules = ({ kind, situation, rules }: Puzzle): string =>
  situation && kind !== 'brief' ? `${situation} ${rules}` : rules;
