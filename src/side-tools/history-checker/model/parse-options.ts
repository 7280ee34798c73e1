/**
 * Options that override how a history file is interpreted. When a parser makes an assumption, it reports a
 * remark with the options that would change it.
 */

import type { ObjectName } from '#/engine/checkers';
import type { Json } from '#/engine/sim';

export const keyModes = ['pairs', 'none'] as const;
export const nilModes = ['empty', 'unknown'] as const;
export const casModes = ['answered', 'nothing'] as const;

export interface ParseOptions {
  /**
   * The data type, such as register or queue. Defaults to the one declared in the file, or is inferred from
   * the operations.
   */
  readonly object?: ObjectName;
  /**
   * Overrides the initial value. In a history with keys, a JSON object such as `{"x": 9}` gives each key its
   * own value.
   */
  readonly initial?: Json;
  /** Whether values are [key, value] pairs. Inferred by default. */
  readonly keys?: (typeof keyModes)[number];
  /**
   * Whether a read of nil means that no value was stored, or that the result is unknown. The default depends
   * on the format.
   */
  readonly nil?: (typeof nilModes)[number];
  /**
   * Whether a compare-and-set that failed found another value (`answered`) or had no effect (`nothing`).
   * The default depends on its error and on the format. Errors such as timeouts always mean no effect.
   */
  readonly cas?: (typeof casModes)[number];
}

/** An alternative interpretation of the same text. */
export interface ParseChoice {
  /** The button label. */
  readonly label: string;
  readonly options: ParseOptions;
}

/** A note about an assumption that the parser made. */
export interface ParseRemark {
  readonly text: string;
  readonly choice?: ParseChoice;
  /** Set if operations were ignored or the verdict may depend on the assumption. Shown beside the verdict. */
  readonly isWarning?: true;
}

export const getWarnings = (remarks: readonly ParseRemark[]): readonly string[] =>
  remarks.flatMap(({ text, isWarning }) => (isWarning ? text : []));
