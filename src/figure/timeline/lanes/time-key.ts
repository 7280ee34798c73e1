/** What the keys of a range do to time: arrows go event by event, Page ten at a time, Home and End to the ends. */

import type { KeyboardEvent } from 'react';
import type { Run } from '../../run';

export function timeKey(event: KeyboardEvent, run: Run): void {
  const go: Record<string, () => void> = {
    ArrowRight: () => run.step(),
    ArrowUp: () => run.step(),
    ArrowLeft: () => run.back(),
    ArrowDown: () => run.back(),
    // As on the rest of the figure: a clicker sends Page Down for "next".
    PageDown: () => run.step(10),
    PageUp: () => run.back(10),
    Home: () => run.start(),
    End: () => run.seek(run.film().end),
  };
  const act = event.altKey || event.ctrlKey || event.metaKey ? undefined : go[event.key];
  if (!act) return;
  event.preventDefault();
  event.stopPropagation();
  act();
}
