/** Adds a full stop, unless the text already ends a sentence. */
export const toSentence = (text: string): string => (/[.?!]”?$/.test(text) ? text : `${text}.`);
