/** Lets a spec blame only a fault that was in a request's way, also after its repair. */

import type { FaultPeriod, Micros, RunHistory } from '#/engine/sim';
import type { RunSnapshot } from './spec';

/** What stops every message comes first. */
const SEVERITY: readonly FaultPeriod['kind'][] = ['crash', 'cut', 'pause', 'loss', 'delay'];

interface Interval {
  readonly startedAt: Micros;
  /** Null for the end of the run. */
  readonly endedAt: Micros | null;
}

/**
 * Finds the most severe fault of some nodes, or of the links among them.
 * @param during A request, or any other interval. By default the whole run.
 * @param minDelayUs Shorter delays are ignored: for example, half of the request's timeout.
 */
export function findFault(
  { faults }: Pick<RunHistory, 'faults'>,
  nodes: readonly string[],
  during: Interval = { startedAt: 0, endedAt: null },
  minDelayUs: Micros = 0,
): FaultPeriod | null {
  const candidates = faults.filter(
    (fault) =>
      fault.nodes.every((node) => nodes.includes(node)) &&
      (during.endedAt === null || fault.from <= during.endedAt) &&
      (fault.to === null || fault.to >= during.startedAt) &&
      (fault.kind !== 'delay' || fault.delayUs >= minDelayUs),
  );
  return candidates.toSorted((a, b) => SEVERITY.indexOf(a.kind) - SEVERITY.indexOf(b.kind))[0] ?? null;
}

/** Formats a clause, in the past tense after a repair: "B is down", "the link A–B was cut". */
export function formatFault(
  { getName }: Pick<RunSnapshot, 'getName'>,
  { kind, nodes, to }: FaultPeriod,
): string {
  const name = nodes.map(getName).join('–');
  const is = to === null ? 'is' : 'was';
  switch (kind) {
    case 'crash':
      return `${name} ${is} down`;
    case 'pause':
      return `${name} ${is} paused`;
    case 'cut':
      return `the link ${name} ${is} cut`;
    case 'loss':
      return `the link ${name} ${to === null ? 'loses' : 'lost'} messages`;
    case 'delay':
      return `the link ${name} ${is} slow`;
  }
}
