/** The lines of several logs in one list, as it is drawn: sorted by one of the stamps that each line has. */

import type { NodeId } from '#/sim';

export interface MergedLog {
  /** What the stamps are called, in a word each. */
  readonly columns: readonly string[];
  /** Which of them the list is sorted by. */
  readonly sorted: number;
  readonly lines: readonly {
    readonly node: NodeId;
    readonly stamps: readonly string[];
    readonly words: string;
    /** It stands above the line that led to it. */
    readonly early: boolean;
  }[];
  /** A line drawn across the list: what stands above it belongs to what `words` name. */
  readonly cut?: { readonly after: number; readonly words: string };
}
