/** Finds lines and variables by replaying each node's inputs in a second, instrumented sandbox. */

import { type CacheRow, NO_ROW } from '../effect-cache';
import type { ProbeReport } from '../sandbox/effects';
import type { Sandbox } from '../sandbox/sandbox';

/** In the units of `WORK`, for all nodes. Variables cost the most, so they are given up first. */
const MAX_WORK_WITH_VARIABLES = 400_000;
const MAX_WORK = 600_000;
/** The total length of the variables' texts. */
const MAX_TEXT_LENGTH = 8_000_000;
/** The share of both limits for variables that is reserved for the steps near the violation. */
const RESERVE = 0.5;

export class Probe {
  private work = 0;
  private textLength = 0;
  /** The nodes whose current process has acted as it did in the run. */
  private readonly faithfulNodes = new Set<string>();

  /** @param sandboxes By node id. A node without one gets no reports. */
  constructor(private readonly sandboxes: Map<string, Sandbox>) {}

  canAffordVariables(isNearViolation: boolean): boolean {
    const share = isNearViolation ? 1 : 1 - RESERVE;
    return this.work < share * MAX_WORK_WITH_VARIABLES && this.textLength < share * MAX_TEXT_LENGTH;
  }

  /**
   * Replays a node's next input. Returns null from the first input of a process whose effects differ from the
   * recorded ones, because its lines could be wrong.
   */
  replay(node: string, row: CacheRow, readsVariables: boolean): ProbeReport | null {
    const sandbox = this.sandboxes.get(node);
    if (!sandbox || this.work > MAX_WORK) return null;
    const isFaithful = this.faithfulNodes.delete(node);
    if (row.parent === NO_ROW) sandbox.reset();
    else if (!isFaithful) return null;
    try {
      const report = sandbox.probe(row.environment, row.input, readsVariables);
      this.work += sandbox.lastWork;
      if (!report || JSON.stringify(report.effects) !== JSON.stringify(row.effects)) return null;
      this.textLength += JSON.stringify(report.notes).length;
      this.faithfulNodes.add(node);
      return report;
    } catch {
      this.sandboxes.delete(node);
      return null;
    }
  }
}
