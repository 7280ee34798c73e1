import { openText, type Wishes } from '#/scenarios';

/** Parses a history file or log. Needs a timeout: a log may supply a regular expression that never finishes. */
export const parseHistory = ({ text, options }: { text: string; options: Wishes }) => openText(text, options);
