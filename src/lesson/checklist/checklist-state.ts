/** The checklist that a learner fills in for their own system, as data. It is part of their progress. */

export const answers = ['yes', 'no', 'doesn’t apply'] as const;
export type Answer = (typeof answers)[number];

export interface Call {
  readonly name: string;
  /** By the id of an item. Items that are gone keep theirs. */
  readonly answers: Readonly<Record<string, Answer>>;
}

export interface Checklist {
  /** Calls that their system makes, such as to payments. */
  readonly calls: readonly Call[];
  /** A line that the list doesn’t have. */
  readonly own: string;
  /** When it was last changed, in milliseconds since 1970; 0 where it never was. */
  readonly at: number;
}

export const MOST_CALLS = 5;
export const LONGEST_NAME = 60;
export const LONGEST_LINE = 200;

export const emptyCall: Call = { name: '', answers: {} };
export const emptyChecklist: Checklist = { calls: [emptyCall], own: '', at: 0 };

const isFilled = ({ name, answers }: Call): boolean => name !== '' || Object.keys(answers).length > 0;

/** Two lists as one, as far as there is room. Of two calls with the same name, the one of the later list stays. */
export function joined(one: Checklist, other: Checklist): Checklist {
  if (other.at === 0) return one;
  const [later, earlier] = other.at > one.at ? [other, one] : [one, other];
  const more = earlier.calls.filter(
    (call) => isFilled(call) && !later.calls.some(({ name }) => name === call.name),
  );
  return {
    calls: [...later.calls, ...more].slice(0, MOST_CALLS),
    own: later.own || earlier.own,
    at: later.at + 1,
  };
}
