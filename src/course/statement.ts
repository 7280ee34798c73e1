/** The boxed statement of a lesson: what a student would copy into their notes. */

export const STATEMENT_KINDS = ['Definition', 'Theorem', 'Algorithm', 'Rule'] as const;

export interface StatementTitle {
  readonly kind: (typeof STATEMENT_KINDS)[number];
  /** As in a textbook. It is also one of the lesson's glossary terms, apart from its case. */
  readonly name: string;
}
