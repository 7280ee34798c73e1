/** Display of registers: cells and replica details. */

import type { Description } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { type Cell, createCell, getLatestVersion } from './cell';
import { getRecord } from './disk';
import { unionItems } from './edits';
import type { RegisterDisk, RegisterSpec, ReplicaState } from './types';

export const formatCell = ({ versions }: Cell): string =>
  versions.map(({ value }) => formatValue(value)).join(' or ');

/**
 * Formats a cell with its version number or vector, such as "sushi (A1 B1)". A cell with siblings shows only
 * its values.
 */
function formatVersionedCell(cell: Cell): string {
  const { versionNumber } = getLatestVersion(cell);
  if (versionNumber === 0 || cell.versions.length > 1) return formatCell(cell);
  const vector = Object.entries(cell.vector ?? {}).map(([writer, count]) => `${writer}${count}`);
  return `${formatCell(cell)} (${vector.sort().join(' ') || versionNumber})`;
}

/** Formats sibling lists as their union. */
const formatListCell = ({ versions }: Cell): string =>
  unionItems(versions.map(({ value }) => value)).join(', ');

export const getCellFormatter = ({ edit, showsVersion }: RegisterSpec): ((cell: Cell) => string) =>
  showsVersion ? formatVersionedCell : edit === 'add' ? formatListCell : formatCell;

function formatVersion(cell: Cell): string {
  if (cell.versions.length > 1) return `${cell.versions.length} siblings`;
  const { versionNumber, writer } = getLatestVersion(cell);
  return versionNumber === 0 ? 'initial value' : `version ${versionNumber} by ${writer}`;
}

export function describe(
  spec: RegisterSpec,
  state: ReplicaState,
  durable: Partial<RegisterDisk>,
): Description {
  const { cells } = getRecord(durable);
  const keys = Object.keys(cells).sort();
  const getKeyPrefix = (key: string) => (key === '' ? '' : `${key} `);
  const format = getCellFormatter(spec);
  const contents = keys.map((key) => `${getKeyPrefix(key)}${format(cells[key] as Cell)}`);
  const value = contents.join(', ') || formatCell(createCell(spec.initial));
  const label = spec.valueLabel ? `${spec.valueLabel} ${value}` : value;
  const rounds = Object.values(state.rounds).map(({ request, phase, responders }) => {
    return `${request.call}: ${phase}, ${responders.length} so far`;
  });
  const laggingPeers = Object.keys(state.unacked).filter(
    (peer) => Object.keys(state.unacked[peer] ?? {}).length > 0,
  );
  return {
    label: state.isLeader ? `leads, ${label}` : label,
    facts: [
      ...keys.map((key) => {
        const cell = cells[key] as Cell;
        return { name: key || 'value', value: `${formatCell(cell)}, ${formatVersion(cell)}` };
      }),
      { name: 'quorum rounds', value: rounds.join('; ') || 'no' },
      { name: 'waits for the leader', value: Object.keys(state.forwarded).join(', ') || 'no' },
      { name: 'not yet acknowledged by', value: laggingPeers.join(', ') || 'nobody' },
    ],
  };
}
