/**
 * What may be said of a file that does not say it itself: which object it is about, what that holds at first, and what
 * its values mean. Where a reader takes something for granted it says so, with the wish that would have it otherwise.
 */

import type { ObjectName } from '#/checkers';
import type { Json } from '#/sim';

export const keyWishes = ['pairs', 'none'] as const;
export const nilWishes = ['empty', 'unknown'] as const;
export const casWishes = ['answered', 'nothing'] as const;

export interface Wishes {
  /** Of which object the operations are; absent: what the file says, or what they look like. */
  readonly object?: ObjectName;
  /** What the object holds at first, whatever the file says. */
  readonly initial?: Json;
  /** Whether each value is a pair [key, value], or only a value; absent: what it looks like. */
  readonly keys?: (typeof keyWishes)[number];
  /** What a read that came back with nil has seen; absent: what the form of the file has it mean. */
  readonly nil?: (typeof nilWishes)[number];
  /**
   * What a compare-and-set says that failed without a reason: that it found another value, or nothing; absent: what the
   * form of the file has it mean.
   */
  readonly cas?: (typeof casWishes)[number];
}

/** Another way to read the same text. */
export interface Choice {
  /** As a button says it. */
  readonly label: string;
  readonly wishes: Wishes;
}

/** Something that a reader took for granted, or passed over. */
export interface Remark {
  readonly text: string;
  readonly choice?: Choice;
}
