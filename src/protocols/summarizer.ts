/**
 * Types for the result sentence under a figure. A summarizer inspects a run at one point in time and picks
 * one of its outcomes, with the values for that outcome's template. A scenario may override the templates.
 */

import type { Micros, NodeId, OperationRecord, View } from '#/sim';

/**
 * Selects the icon beside the sentence.
 * `waiting`: still in progress.
 * `good`: as intended.
 * `apart`: a node's knowledge has diverged from the true state.
 * `bad`: something went wrong.
 * `plain`: none of these.
 */
const TONES = ['waiting', 'good', 'apart', 'bad', 'plain'] as const;
export type Tone = (typeof TONES)[number];

export interface Outcome {
  /**
   * A template, at most 60 characters when filled in. `{name}` inserts a value from the summary;
   * `{name|charge|charges}` inserts a number and its noun: "1 charge", "2 charges".
   */
  readonly text: string;
  readonly tone: Tone;
}

/**
 * Load metrics up to the current time, for protocols with workers. The measures are defined in
 * `scenario/metrics`.
 */
export interface LoadMetrics {
  /** Returns a measure over a completed interval, for all users or for one node, or null if there is no data. */
  readonly measure: (measure: string, from: Micros, to: Micros, node?: NodeId) => number | null;
  /** The end of the last completed measurement interval. */
  readonly untilUs: Micros;
}

/** A run at one point in time. Contains nothing about later events. */
export interface RunSnapshot {
  readonly view: View;
  readonly operations: readonly OperationRecord[];
  readonly load: LoadMetrics | null;
}

export interface Summary {
  /** A key of the summarizer's `outcomes`. */
  readonly outcome: string;
  /** The values for the placeholders in the outcome's template. Lesson claims can check the numeric ones. */
  readonly values?: Readonly<Record<string, number | string>>;
}

export interface Summarizer {
  readonly outcomes: Readonly<Record<string, Outcome>>;
  readonly summarize: (snapshot: RunSnapshot) => Summary;
}
