/** What a figure knows of the stamps of its run. The player satisfies it; so can a fixture. */

import { createContext, useContext } from 'react';
import type { Entry, Timestamp, TimestampKind } from '#/sim';
import type { StampLayer } from './overlay';

export type Stamp = Timestamp<TimestampKind>;

/** The stamps a figure shows, for every view in it. */
export interface VisibleTimestamps extends StampLayer {
  readonly kind: TimestampKind;
  /** The clock that gives them, as a column is called: "Lamport clock". */
  readonly name: string;
  /** The whole stamp in words; null where there is none. */
  readonly format: (entry: Entry, trace: readonly Entry[]) => string | null;
}

const Shown = createContext<VisibleTimestamps | null>(null);
export const TimestampsProvider = Shown.Provider;

/** Null where no clock is shown. */
export const useTimestamps = (): VisibleTimestamps | null => useContext(Shown);
