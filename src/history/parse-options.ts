/**
 * Options that override how a history file is interpreted. When a parser makes an assumption, it reports a
 * remark with the options that would change it.
 */

import type { ObjectName } from '#/checkers';
import type { Json } from '#/sim';

export const keyModes = ['pairs', 'none'] as const;
export const nilModes = ['empty', 'unknown'] as const;
export const casModes = ['answered', 'nothing'] as const;

export interface ParseOptions {
  /** The object type. Defaults to the one declared in the file, or is inferred from the operations. */
  readonly object?: ObjectName;
  /** Overrides the initial value. */
  readonly initial?: Json;
  /** Whether values are [key, value] pairs. Inferred by default. */
  readonly keys?: (typeof keyModes)[number];
  /** Whether a read of nil means an empty object or an unknown result. The default depends on the format. */
  readonly nil?: (typeof nilModes)[number];
  /**
   * Whether a compare-and-set that failed without an error found another value (`answered`) or had no effect
   * (`nothing`). The default depends on the format.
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
}
