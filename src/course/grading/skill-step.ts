/** The contract of the skills: tasks that are worked through on a picture, one step at a time. */

import type { Choice } from './choices';

/** What the picture points out. The numbers are indices of a case's events or operations. */
export interface Evidence {
  readonly blamed?: readonly number[];
  readonly order?: readonly number[];
}

/** A graded response. Its id is the response, which is saved in progress and hand-ins. */
export interface SkillAnswer extends Choice, Evidence {
  /** Names the misconception that gives exactly this response, if there is one. */
  readonly mistake?: string | undefined;
}

export interface SkillStep {
  readonly text: string;
  /** At least one is correct. Where the learner builds the response, the others are the typical mistakes. */
  readonly options: readonly SkillAnswer[];
  /** Grades a response that the learner has built, and that isn't an option. Returns null if it is malformed. */
  readonly gradeOther?: (response: string) => SkillAnswer | null;
}

/** One part of the reason for a solution. */
export interface Proof extends Evidence {
  /** Tells it from the solution's other proofs. */
  readonly label?: string;
  readonly text: string;
}

export interface Solution {
  readonly headline: string;
  readonly proofs: readonly Proof[];
  /** The answer in words that need no picture, for print. */
  readonly key: readonly string[];
}

export interface Skill<Case> {
  /** Returns the step that follows the accepted responses, or null after the last. */
  getStep(skillCase: Case, accepted: readonly string[]): SkillStep | null;
  getSolution(skillCase: Case): Solution;
}
