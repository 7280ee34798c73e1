import type { TimedCommand } from '#/engine/scenario/faults';
import { type Entry, type NodeId, Recording } from '#/engine/sim';
import type { Run } from '../run';

const MAX_EFFECTS = 12;
const MAX_POINTS = 8;

export interface CrashPoint extends TimedCommand {
  /** The last thing that the node does before it crashes. */
  readonly after: Entry;
}

/**
 * Returns the gaps between two steps of a node's handlers in the current try, each with the command that crashes it
 * there. Only the first handler of each message kind or timer is offered.
 */
export function findCrashPoints(run: Run, node: NodeId): readonly CrashPoint[] {
  const trace = run.lookahead()?.trace ?? [];
  const isStep = (entry: Entry) =>
    entry.node === node && (entry.type === 'persisted' || (entry.type === 'sent' && !run.isRoutine(entry)));
  const { config, protocol } = run.recording;
  const { steps } = run.recording.branch(run.store.getState().branch);
  const points: CrashPoint[] = [];
  const lastSeenAt = new Map<string, number>();
  const offered = new Set<string>();
  for (const entry of trace) {
    if (entry.node !== node || (entry.type !== 'delivered' && entry.type !== 'timer fired')) continue;
    const on = entry.type === 'delivered' ? entry.kind : entry.name;
    // Armed as early as possible, so that it stays with its handler when other faults delay that.
    const at = lastSeenAt.get(on) ?? 0;
    lastSeenAt.set(on, entry.at);
    if (offered.has(on) || at === entry.at || points.length >= MAX_POINTS) continue;
    const stepCount = trace.filter((other) => other.event === entry.event && isStep(other)).length;
    if (stepCount < 2) continue;
    offered.add(on);
    // Timers count as effects too, so only a simulation tells which count ends after which step.
    const recording = new Recording(config, protocol, {
      steps: steps.filter(({ index }) => index < entry.event),
    });
    const index = recording.advance(0, undefined, entry.event - 1 - recording.frontier(0));
    for (
      let afterEffect = 1, doneCount = 0;
      afterEffect <= MAX_EFFECTS && doneCount < stepCount - 1;
      afterEffect++
    ) {
      const command = { verb: 'crash', node, disk: 'kept', afterEffect, on } as const;
      const { branch, rejection } = recording.applyCommand(0, index, recording.timeAt(0, index), command);
      if (rejection !== null || !recording.step(branch)) break;
      const done = recording.entriesAt(branch, index + 2).filter(isStep);
      const after = done.at(-1);
      if (after && done.length > doneCount && done.length < stepCount) points.push({ at, command, after });
      doneCount = done.length;
    }
  }
  return points.slice(0, MAX_POINTS);
}
