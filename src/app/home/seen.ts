/** What A sees of a run, and all that it can know: when it asked, and what it heard until it stopped waiting. */
import type { Entry, Micros } from '#/sim';

export interface Seen {
  /** When it heard the answer, or stopped waiting. */
  readonly untilUs: Micros;
  readonly heard: boolean;
}

/** Null where it neither heard anything nor stopped waiting: the run is not over. */
export function seenBy(asker: string, trace: readonly Entry[]): Seen | null {
  for (const entry of trace) {
    if (entry.node !== asker) continue;
    if (entry.type === 'delivered') return { untilUs: entry.at, heard: true };
    if (entry.type === 'timer fired' && entry.name !== 'ask') return { untilUs: entry.at, heard: false };
  }
  return null;
}
