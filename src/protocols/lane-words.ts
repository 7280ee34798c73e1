/** What the lane of a node says over time besides its messages, in a few words each. Absent or null: nothing. */

import type { Json, Seen } from '#/sim';

interface Call {
  readonly f: string;
  readonly value: Json;
}

/** Something that a node put on its disk. */
export interface Written {
  readonly key: string;
  readonly value: Json;
}

export interface LaneWords {
  /** A call, and what came of it once that is known: "gets 60". */
  readonly call?: (call: Call, seen: Seen | null) => string | null;
  /** What changed for those who ask the node: "100 → 40". `before` is what stood under the same key. */
  readonly change?: (written: Written, before: Json | undefined) => string | null;
  /** That it leads from now on: "leads term 1". Null: it no longer does; undefined: that is as it was. */
  readonly leads?: (written: Written) => string | null | undefined;
}
