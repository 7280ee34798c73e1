/**
 * Options that override how a history file is interpreted. When a parser makes an assumption, it reports a
 * remark with the options that would change it.
 */

import type { ObjectName } from '#/engine/checkers';
import type { Json } from '#/engine/sim';

export const keyModes = ['pairs', 'none'] as const;
export const nilModes = ['empty', 'unknown'] as const;
export const casModes = ['answered', 'nothing'] as const;
export const failureModes = ['empty', 'nothing'] as const;
export const orderModes = ['index', 'time'] as const;
export const overlapModes = ['none', 'any'] as const;
export const lockModes = ['strict', 'loose'] as const;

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
  /** Whether a read of nil found nothing, which is the default, or has an unknown result, as in Knossos. */
  readonly nil?: (typeof nilModes)[number];
  /**
   * Whether a compare-and-set that failed found another value (`answered`) or had no effect (`nothing`).
   * The default depends on its error and on the format. Errors such as timeouts always mean no effect.
   */
  readonly cas?: (typeof casModes)[number];
  /** Whether a read or a removal that failed for an unclear reason found nothing (`empty`), or never ran. */
  readonly failures?: (typeof failureModes)[number];
  /** What orders the events if their indices, or a log's lines, disagree with their times. */
  readonly order?: (typeof orderModes)[number];
  /** Whether operations that were recorded without a start may overlap those of other processes. */
  readonly overlap?: (typeof overlapModes)[number];
  /** If `strict`, only a lock's holder may release it, and a free lock may not be refused. */
  readonly lock?: (typeof lockModes)[number];
  /** The names of fields that don't matter. */
  readonly ignore?: readonly string[];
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
