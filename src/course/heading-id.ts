/** Returns the HTML id of a heading in a lesson: "What B knows" has the id "what-b-knows". */
export function getHeadingId(text: string): string {
  return text
    .toLowerCase()
    .normalize('NFKD')
    .replace(/[^\p{Letter}\p{Number}\s-]/gu, '')
    .trim()
    .replace(/[\s-]+/g, '-');
}

/** Stands for the title that the set-up of a lesson's first puzzle doesn't have. */
export const OPENING_SECTION = 'The first puzzle';

/** Returns the HTML id of a puzzle in its lesson's article. */
export const getPuzzleAnchor = (id: string): string => `puzzle-${id}`;

/** Returns the HTML id of a puzzle's explanation. */
export const getExplanationAnchor = (id: string): string => `explanation-${id}`;

/** The HTML id of a lesson's quiz. */
export const QUIZ_ANCHOR = 'the-quiz';

/** The HTML id of a lesson's main statement. */
export const STATEMENT_ANCHOR = 'the-statement';

/** Returns the HTML id of a statement. On the theory page, every statement is an extra one. */
export const getStatementAnchor = (name: string, isExtra = false): string =>
  isExtra ? `the-${getHeadingId(name)}` : STATEMENT_ANCHOR;

/** The headings of a lesson's recap: first its code, and then its takeaways. */
export const BUG_AND_FIX_HEADING = 'The bug and its fix';
export const TAKEAWAYS_HEADING = 'What to remember';

/** Names a playground in its lesson's address. Released links have this value. */
export const PLAYGROUND_ANCHOR = 'sandbox';
