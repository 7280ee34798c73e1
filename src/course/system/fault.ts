/** The ways in which a part or a link fails. */

import { getCall, getPart, type System } from './system';

export type Fault =
  /** Every replica is down. It `hangs` without an answer, or `refuses` connections at once. */
  | { readonly type: 'hangs' | 'refuses'; readonly part: string }
  /** The first replica hangs, which for a database is its primary. */
  | { readonly type: 'replica'; readonly part: string }
  /** Every replica's own work takes `factor` times as long. */
  | { readonly type: 'slow'; readonly part: string; readonly factor: number }
  /** No message passes between the two ends of a call. */
  | { readonly type: 'cut'; readonly call: string };

export const DEFAULT_SLOWDOWN = 10;

/** Lists the faults of one part that the table has. */
export const listPartFaults = (system: System, part: string): Fault[] => [
  { type: 'hangs', part },
  { type: 'slow', part, factor: DEFAULT_SLOWDOWN },
  { type: 'refuses', part },
  ...(getPart(system, part).replicas > 1 ? [{ type: 'replica', part } as const] : []),
];

export const listFaults = (system: System): Fault[] =>
  system.parts.flatMap(({ id }) => listPartFaults(system, id));

/** Returns the id of the part that fails, or null for a cut or no fault. */
export const getFailedPart = (fault: Fault | null): string | null =>
  fault && 'part' in fault ? fault.part : null;

/** Returns a text that identifies a fault within its system. */
export function getFaultKey(fault: Fault | null): string {
  if (fault === null) return 'none';
  if (fault.type === 'cut') return `cut ${fault.call}`;
  return fault.type === 'slow' ? `slow ${fault.part} ${fault.factor}` : `${fault.type} ${fault.part}`;
}

/** Names a fault, as in "Email is down and hangs". */
export function describeFault(system: System, fault: Fault | null): string {
  if (fault === null) return 'No fault';
  if (fault.type === 'cut') {
    const { from, to } = getCall(system, fault.call);
    return `The link from ${getPart(system, from).name} to ${getPart(system, to).name} is cut`;
  }
  const { name, type } = getPart(system, fault.part);
  switch (fault.type) {
    case 'hangs':
      return `${name} is down and hangs`;
    case 'refuses':
      return `${name} is down and refuses connections`;
    case 'replica':
      return `${type === 'database' ? 'The primary' : 'One replica'} of ${name} is down`;
    case 'slow':
      return `${name} is ${fault.factor}× slower`;
  }
}
