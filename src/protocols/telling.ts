/**
 * What a run has come to at any moment, so that one sentence under the picture can say it. A teller looks at the run and
 * names one of its outcomes, with the numbers that the sentence needs. The words are data: a scenario may say them its own way.
 */

import type { Micros, NodeId, OperationRecord, View } from '#/sim';

/**
 * What the sign beside the sentence shows: `waiting`, something is still under way; `good`, all is as it should be;
 * `apart`, what one side knows is no longer what is; `bad`, something has gone wrong; `plain`, none of these.
 */
export const tones = ['waiting', 'good', 'apart', 'bad', 'plain'] as const;
export type Tone = (typeof tones)[number];

export interface Outcome {
  /**
   * At most 60 characters once its numbers are in. `{name}` stands for a number or a word that the teller gives;
   * `{name|charge|charges}` for a number with its noun: "1 charge", "2 charges".
   */
  readonly says: string;
  readonly tone: Tone;
}

/** The load of a run up to this moment, where its nodes have workers; see `measures` in `scenarios/metrics` for the names. */
export interface LoadSoFar {
  /** A measure over a stretch of time that is over, of the users or of one node; null where there was nothing to measure. */
  readonly of: (measure: string, from: Micros, to: Micros, node?: NodeId) => number | null;
  /** The end of the last stretch that is over. */
  readonly until: Micros;
}

/** The run at a moment: never what is still to come. */
export interface Moment {
  readonly view: View;
  readonly operations: readonly OperationRecord[];
  readonly load: LoadSoFar | null;
}

export interface Reading {
  /** One of the teller's outcomes. */
  readonly outcome: string;
  readonly numbers?: Readonly<Record<string, number | string>>;
}

export interface Teller {
  readonly outcomes: Readonly<Record<string, Outcome>>;
  readonly read: (moment: Moment) => Reading;
}
