const SPACE_BEFORE_UNIT =
  /(?<=\d) (?=%|(?:[nµm]?s|min|h|k?m|[kMGT]?(?:B|bit)|(?:millisecond|second|minute|hour|day|byte|bit)s?)\b)/g;

/** Puts a no-break space between each number and its unit, so that a line never ends between them. */
export const attachUnits = (text: string): string => text.replace(SPACE_BEFORE_UNIT, '\u00a0');
