/**
 * The `clock-store` protocol: a last-writer-wins store with wall-clock, hybrid or oracle timestamps
 * (`stamps`). Replicas can synchronize with a time server.
 */

import type { Json } from '#/sim';
import { defineProtocol } from '#/sim';
import type { LaneLabels, ProtocolModule } from '../module';
import { asMessage } from '../selectors';
import { client } from './client';
import {
  errorIsHalfAsymmetry,
  errorWithinBound,
  formatClockErrors,
  noNegativeDuration,
  noNegativeMonotonic,
} from './clock-properties';
import { disciplineChoices, disciplineParams } from './discipline';
import { replica } from './replica';
import {
  formatKeyCount,
  formatValues,
  noEntryOverwritten,
  noWriteLost,
  ownWritesInOrder,
  replicasAgree,
} from './store-properties';
import { latestWriteSummary } from './summary';
import { timeServer } from './time-server';
import { formatClock, formatValue } from './timestamp';
import type { Cell, Cells, StoreParams, TimeDisk, TimeMessages } from './types';

const formatCell = ({ value, stamp }: Cell): string => `${formatValue(value)}, ${formatClock(stamp)}`;

/** Returns the value or timestamp that a message carries, or null. */
function formatMessage(message: { readonly kind: string; readonly body: Json }): string | null {
  const { kind, body } = asMessage<TimeMessages>(message);
  // A reply about a write carries its timestamp.
  if (kind === 'time') return typeof body.nth === 'string' ? formatClock({ l: body.t1, c: 0 }) : null;
  if (kind === 'write' || kind === 'value') return formatValue(body.value ?? null);
  if (kind !== 'news') return null;
  const [first, ...others] = Object.values(body.cells);
  return first && others.length === 0 ? formatValue(first.value) : null;
}

const laneLabels: LaneLabels = {
  call({ f, value }, result) {
    if (f === 'read') return result?.as === 'value' ? `reads ${formatValue(result.value ?? null)}` : 'reads';
    if (f !== 'write' || value === null || typeof value === 'object') return null;
    return result?.as === 'value' ? `${formatValue(value)}: done` : formatValue(value);
  },
  change({ key, value }, before) {
    if (key !== 'store') return null;
    const [newCells, oldCells] = [value as Cells, (before ?? {}) as Cells];
    const changed = Object.keys(newCells).filter((name) => newCells[name]?.call !== oldCells[name]?.call);
    return changed.map((name) => formatCell(newCells[name] as Cell)).join('; ') || null;
  },
};

export const clockStore: ProtocolModule = {
  protocol: defineProtocol<TimeMessages, StoreParams, TimeDisk>({
    name: 'clock-store',
    roles: { client, replica, time: timeServer },
    // No crashes: a client's latest timestamp is only in memory. Only hybrid timestamps tolerate clock
    // faults.
    assumes: [
      'drop',
      'hold',
      'release',
      'delay',
      'duplicate',
      'cut',
      'mend',
      'rule',
      'pause',
      'resume',
      'slow',
    ],
    params: {
      ...disciplineParams,
      stamps: 'wall clock',
      waitUs: 0,
      roam: false,
      discipline: 'off',
      gossipUs: 1_000_000,
      timeoutUs: 2_000_000,
      keyUs: 1_000,
      initial: 0,
    },
  }),
  observers: { values: formatValues, keys: formatKeyCount, errors: formatClockErrors },
  summarizers: { latestWrite: latestWriteSummary },
  formatMessage,
  laneLabels,
  properties: {
    'no acknowledged write is lost': noWriteLost,
    'own writes in order': ownWritesInOrder,
    'replicas agree': replicasAgree,
    'no entry is overwritten': noEntryOverwritten,
    'certain to within half the round trip': errorWithinBound,
    'off by half the asymmetry': errorIsHalfAsymmetry,
    'no negative duration': noNegativeDuration,
    'no negative monotonic duration': noNegativeMonotonic,
  },
  limitations: [
    'Nothing is ever deleted, and the replicas are always the same ones.',
    'Nodes do not crash: a client keeps its latest timestamp only in memory.',
    'There is at most one time server, and no clock learns its own drift.',
  ],
  choices: { ...disciplineChoices, stamps: ['wall clock', 'hybrid', 'asked'] },
  minimums: { gossipUs: 10_000 },
  history: { object: 'register', initial: 0 },
};
