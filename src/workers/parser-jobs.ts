import { openText } from '#/history/open';
import type { Wishes } from '#/history/wishes';

/** Parses a history file or log. Needs a timeout: a log may supply a regular expression that never finishes. */
export const parseHistory = ({ text, options }: { text: string; options: Wishes }) => openText(text, options);
