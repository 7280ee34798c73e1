/** When each node and link was faulty. Unlike a view, this also shows the faults that have been repaired. */

import type { Command } from '../faults/command';
import type { Micros, NodeId } from '../values';
import type { Entry, EntryOf } from './entry';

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

/** A script's command, which needn't have been run. */
type PlannedEntry = Pick<EntryOf<'command'>, 'type' | 'at' | 'node' | 'command' | 'rejection'>;

/** Returns the periods in the order of their starts. Rules that a link has from its configuration aren't among them. */
export function extractFaultPeriods(entries: readonly (Entry | PlannedEntry)[]): FaultPeriod[] {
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
  function readCommand(command: Command, at: Micros): void {
    switch (command.verb) {
      case 'cut':
      case 'heal':
        for (const { from, to } of command.links) setFault('cut', [from, to], at, command.verb === 'cut');
        break;
      case 'rule': {
        const { loss, delayUs } = command.rules;
        for (const { from, to } of command.links) {
          if (loss !== undefined) setFault('loss', [from, to], at, loss > 0);
          if (delayUs !== undefined) setFault('delay', [from, to], at, delayUs > 0, delayUs);
        }
        break;
      }
      // The node's own entries say when these take effect.
      case 'crash':
      case 'restart':
      case 'pause':
      case 'resume':
        break;
      // These have no period: no spec blames them, and a script's have no bar.
      case 'drop':
      case 'hold':
      case 'release':
      case 'duplicate':
      case 'delay':
      case 'disarm':
      case 'slow':
      case 'clock':
      case 'set':
      case 'invoke':
      case 'repair':
        break;
      default:
        command satisfies never;
    }
  }
  for (const entry of entries) {
    const { type, at, node } = entry;
    if (node !== null) {
      if (type === 'crashed' || type === 'restarted') setFault('crash', [node], at, type === 'crashed');
      if (type === 'paused' || type === 'resumed' || type === 'crashed')
        setFault('pause', [node], at, type === 'paused');
    }
    if (type === 'command' && entry.rejection === null) readCommand(entry.command, at);
  }
  return periods;
}
