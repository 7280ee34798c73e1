/** Formats logical timestamps: briefly for the timeline, and in full for the log. Loaded lazily. */

import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry, Micros, Timestamp, TimestampKind } from '#/engine/sim';
import type { RunTimestamps } from '#/web/player';
import { formatNode } from '../format/names';
import { formatTime } from '../format/time';
import { TIMESTAMP_NAMES, type Timestamps } from './timestamp-kinds';

interface Format<Kind extends TimestampKind> {
  readonly description: string;
  /** @param at The true time of the event. */
  short(timestamp: Timestamp<Kind>, at: Micros): string;
  full(timestamp: Timestamp<Kind>, at: Micros): string;
}

function getFormats(
  scenario: Scenario,
  { boundUs, driftPpm }: RunTimestamps['uncertainty'],
): { readonly [Kind in TimestampKind]: Format<Kind> } {
  const ids = scenario.nodes.map(({ id }) => id);
  const getName = (id: string) => formatNode(scenario, id);
  return {
    lamport: {
      description: 'Each event has a larger number than every event that led to it.',
      short: String,
      full: String,
    },
    oracle: { description: 'Each event’s position in one global order.', short: String, full: String },
    vector: {
      description: `The number of events known from each node, in this order: ${ids.map(getName).join(', ')}.`,
      short: (counts) => ids.map((id) => counts[id] ?? 0).join(' '),
      full: (counts) => ids.flatMap((id) => (counts[id] ? [`${getName(id)} ${counts[id]}`] : [])).join(', '),
    },
    hlc: {
      description: 'The latest wall clock time that the node has seen, in ms, plus a counter.',
      short: ({ l, c }) => `${l / 1000}${c === 0 ? '' : `+${c}`}`,
      full: ({ l, c }) => `${formatTime(l)}${c === 0 ? '' : ` + ${c}`}`,
    },
    interval: {
      description: `How far the node’s clock may be from the true time. Each clock is assumed to start at most ${formatTime(boundUs)} off, and to drift by at most ${driftPpm} ppm.`,
      short: ({ earliest, latest }, at) =>
        at < earliest || at > latest
          ? `wrong by ${formatTime(Math.max(earliest - at, at - latest))}`
          : `± ${formatTime((latest - earliest) / 2)}`,
      full: ({ earliest, latest }, at) =>
        `${formatTime(earliest)} to ${formatTime(latest)}${at < earliest || at > latest ? ', which misses the true time' : ''}`,
    },
  };
}

export function createTimestamps(kind: TimestampKind, source: RunTimestamps, scenario: Scenario): Timestamps {
  const formats = getFormats(scenario, source.uncertainty)[kind] as Format<TimestampKind>;
  const createFormatter = (length: 'short' | 'full') => (entry: Entry, trace: readonly Entry[]) => {
    const timestamp = source.compute(kind, trace)?.[entry.id] ?? null;
    return timestamp === null || entry.node === null ? null : formats[length](timestamp, entry.at);
  };
  return {
    name: TIMESTAMP_NAMES[kind],
    description: formats.description,
    format: createFormatter('full'),
    formatShort: createFormatter('short'),
  };
}
