/** In characters. With these, a question fits a phone of 390 × 664 px together with its stage. */
export const MAX_LENGTH = { question: 200, option: 40, item: 80, difference: 80, feedback: 150 };

export const validateLength = (label: string, { length }: string, max: number): string[] =>
  length > max ? [`Shorten ${label} from ${length} to ${max} characters.`] : [];
