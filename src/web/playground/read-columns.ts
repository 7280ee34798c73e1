/** Reads a playground's meters in all rows, and decides which of them have something to tell. */

import type { Meter, Playground } from '#/course/playground/playground';
import { readMeter } from '#/course/playground/read-meter';
import type { Reading } from '#/engine/running/running-system';
import type { Session } from '#/engine/running/session';

export interface Column {
  readonly meter: Meter;
  /** One for each row. */
  readonly readings: readonly Reading[];
  /** The harmless text that all rows have had since the start. Null once any row has differed, and then for good. */
  readonly unchangedText: string | null;
}

/** @param previous The columns last read from this session, if any. */
export function readColumns(
  { meters }: Playground,
  session: Session,
  previous?: readonly Column[],
): Column[] {
  return meters.map((meter, index) => {
    const readings = readMeter(meter, session);
    const expected = previous ? previous[index]?.unchangedText : readings[0]?.text;
    // After a change, all rows are blank until they have ended the same request.
    const isBlank = readings.every(({ value, tone }) => value === null && tone === 'plain');
    const isUnchanged = isBlank || readings.every(({ text, tone }) => tone === 'plain' && text === expected);
    return { meter, readings, unchangedText: isUnchanged ? (expected ?? null) : null };
  });
}
