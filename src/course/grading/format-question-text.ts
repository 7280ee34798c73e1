/** Returns a question or a twin as one paragraph: its situation, and then what it asks. */
export const formatQuestionText = (asked: { situation?: string | undefined; question: string }): string =>
  asked.situation ? `${asked.situation} ${asked.question}` : asked.question;
