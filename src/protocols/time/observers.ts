/** Observers: short descriptions of the state of a run, which tests and lesson checks compare. */

import type { View } from '#/sim';
import { getNodeDisk, getNodeState, getRoleNodes } from '../selectors';
import { getDiscipline } from './clock-properties';
import { formatOffset } from './discipline';
import { getCells, getEntries, type ReplicaState } from './replica';
import { formatValue } from './timestamp';

/** Formats each replica's values: "A 2, B 2". */
export const formatValues = (view: View): string =>
  getRoleNodes(view, 'replica')
    .map((node) => {
      const cells = Object.entries(getCells(getNodeDisk(node)));
      const text = cells.map(([key, { value }]) => (key === '' ? '' : `${key} = `) + formatValue(value));
      return `${node.id} ${text.join(' and ') || 'nothing'}`;
    })
    .join(', ');

/** Formats the key count: "18 keys for 20 entries". */
export function formatKeyCount(view: View): string {
  const keyCount = getRoleNodes(view, 'replica').reduce(
    (sum, node) => sum + Object.keys(getEntries(getNodeDisk(node))).length,
    0,
  );
  const overwritten = getRoleNodes(view, 'replica').reduce(
    (sum, node) => sum + (getNodeState<ReplicaState>(node)?.overwritten ?? 0),
    0,
  );
  return `${keyCount} keys for ${keyCount + overwritten} entries`;
}

/** Formats each clock's error against the time server, or against true time without one: "A +12 ms, B −3 ms". */
export function formatClockErrors(view: View): string {
  const server = getRoleNodes(view, 'time')[0];
  return view.nodes
    .filter((node) => getDiscipline(node) !== null)
    .map((node) => `${node.id} ${formatOffset(node.wall - (server?.wall ?? view.at))}`)
    .join(', ');
}
