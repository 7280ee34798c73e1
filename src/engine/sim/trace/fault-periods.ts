/** When each node and link was faulty. Unlike a view, this also shows the faults that have been repaired. */

import type { Micros, NodeId } from '../values';
import type { Entry } from './entry';

export interface FaultPeriod {
  readonly kind: 'crash' | 'pause' | 'cut' | 'loss' | 'delay';
  /** The node, or the sender and the receiver of one direction of a link. */
  readonly nodes: readonly NodeId[];
  readonly from: Micros;
  /** Null if the fault is still there. */
  readonly to: Micros | null;
  /** 0 except for a delay. */
  readonly delayUs: Micros;
}

/** Returns the periods in the order of their starts. Rules that a link has from its configuration aren't among them. */
export function extractFaultPeriods(entries: readonly Entry[]): FaultPeriod[] {
  const periods: FaultPeriod[] = [];
  const openPeriods = new Map<string, { to: Micros | null }>();
  function setFault(
    kind: FaultPeriod['kind'],
    nodes: NodeId[],
    at: Micros,
    isOn: boolean,
    delayUs = 0,
  ): void {
    const key = `${kind} ${nodes}`;
    const open = openPeriods.get(key);
    if (open && isOn && kind !== 'delay') return;
    if (open) open.to = at;
    openPeriods.delete(key);
    if (!isOn) return;
    const period = { kind, nodes, from: at, to: null, delayUs };
    periods.push(period);
    openPeriods.set(key, period);
  }
  for (const entry of entries) {
    const { type, at, node } = entry;
    if (node !== null) {
      if (type === 'crashed' || type === 'restarted') setFault('crash', [node], at, type === 'crashed');
      if (type === 'paused' || type === 'resumed' || type === 'crashed')
        setFault('pause', [node], at, type === 'paused');
    }
    if (type !== 'command' || entry.rejection !== null) continue;
    const { command } = entry;
    if (command.verb === 'cut' || command.verb === 'heal')
      for (const { from, to } of command.links) setFault('cut', [from, to], at, command.verb === 'cut');
    if (command.verb !== 'rule') continue;
    const { loss, delayUs } = command.rules;
    for (const { from, to } of command.links) {
      if (loss !== undefined) setFault('loss', [from, to], at, loss > 0);
      if (delayUs !== undefined) setFault('delay', [from, to], at, delayUs > 0, delayUs);
    }
  }
  return periods;
}
