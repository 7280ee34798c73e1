/** What "run until" may stop at. */

import type { Recording } from '#/sim';

type Kind = 'delivery' | 'time-out' | 'state change';
export type StopAt = Kind | 'end';

const STOPS: Readonly<Record<Kind, readonly string[]>> = {
  delivery: ['delivered'],
  'time-out': ['timer fired'],
  'state change': ['delivered', 'timer fired', 'crashed', 'restarted', 'persisted', 'completed', 'invoked'],
};

/** Whether the event at a position is one to stop at. */
export const stopsAt = (recording: Recording, branch: number, index: number, stop: Kind): boolean =>
  recording.entriesOf(branch, index).some((e) => STOPS[stop].includes(e.type));
