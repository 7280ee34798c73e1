import { parseInput } from '../../model/parse-input';
import type { ParseOptions } from '../../model/parse-options';

/** Parses a history file or log. Needs a timeout: a log may supply a regular expression that never finishes. */
export const parseHistory = ({ text, options }: { text: string; options: ParseOptions }) =>
  parseInput(text, options);
