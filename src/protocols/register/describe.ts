/** Display of registers: cells and replica details. */

import type { Description, Json } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { type Cell, createCell, getLatestVersion } from './cell';
import { getRecord } from './disk';
import { unionItems } from './edits';
import type { RegisterDisk, RegisterSpec, ReplicaState } from './types';

export const formatCell = ({ versions }: Cell): string =>
  versions.map(({ value }) => formatValue(value)).join(' or ');

/** Formats the result of a read, which is a list if there are siblings. */
export const formatResult = (value: Json): string => [value].flat().map(formatValue).join(' or ');

/** Returns the parts of a cell's stamp: each counter of its vector, or else its version number, which has no writer. */
export function listStampParts(cell: Cell): { readonly text: string; readonly writer?: string }[] {
  const { vector = {} } = cell;
  const counters = Object.keys(vector)
    .sort()
    .map((writer) => ({ text: `${writer}${vector[writer]}`, writer }));
  return counters.length > 0 ? counters : [{ text: `v${getLatestVersion(cell).versionNumber}` }];
}

/** Formats a cell's version vector, such as "A1 B1", or else its version number, such as "v2". */
export const formatStamp = (cell: Cell): string =>
  listStampParts(cell)
    .map(({ text }) => text)
    .join(' ');

/** Formats a cell with its version, such as "sushi (A1 B1)". A cell with siblings shows only its values. */
const formatVersionedCell = (cell: Cell): string =>
  getLatestVersion(cell).versionNumber === 0 || cell.versions.length > 1
    ? formatCell(cell)
    : `${formatCell(cell)} (${formatStamp(cell)})`;

/** Formats sibling lists as their union. */
export const formatListCell = ({ versions }: Cell): string =>
  unionItems(versions.map(({ value }) => value)).join(', ');

function getCellFormatter({ edit, showsVersion }: RegisterSpec): (cell: Cell) => string {
  if (showsVersion) return formatVersionedCell;
  if (edit === 'add') return formatListCell;
  return formatCell;
}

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
