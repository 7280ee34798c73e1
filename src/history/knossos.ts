/**
 * Histories of Jepsen and Knossos in EDN: maps `{:process 1, :type :invoke, :f :read, :value nil}`, a line each or in
 * one vector. Their order is the time. Here `:fail` means that the operation did not happen, and a completed read of
 * nil that nobody knows what was read.
 */

import { readForms } from './edn';
import { eventsOfMaps } from './event-maps';
import { historyOfEvents } from './events';
import type { Dialect } from './pairing';
import { linesAt } from './place';
import type { ReadHistory } from './sense';
import type { Wishes } from './wishes';

const dialect: Dialect = { nilIsUnknown: true, failedCasAnswers: false };

/** Throws a Stop. */
export function readKnossos(text: string, name: string, wishes: Wishes): readonly ReadHistory[] {
  const forms = readForms(text, 0, true);
  const lines = linesAt(
    text,
    forms.map(({ at }) => at),
  );
  const maps = forms.map(({ at, value }, i) => ({ map: value, at, line: lines[i] ?? 1 }));
  const { events, remarks } = eventsOfMaps(maps);
  return [historyOfEvents(events, name, wishes, dialect, remarks)];
}
