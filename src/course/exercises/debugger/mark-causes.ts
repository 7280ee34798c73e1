/** Picks the messages and timers that lead to a violation, for the summary of a design's run. */

import type { DebugMessage, DebugStep } from './debug-trace';
import type { DraftStep } from './mark-routine';

/** Sends and timers. More would bury the calls and faults. */
const MAX_CAUSES = 12;
/** A loop of retries shows only its last rounds. */
const MAX_REPEATS = 2;

/** Sets `isCause` on the latest sends and timers that happened before the violation, in Lamport's sense. */
export function markCauses(steps: readonly DraftStep[], messages: readonly DebugMessage[]): void {
  const end = steps.findIndex(({ type }) => type === 'violation');
  const causes = new Set<DraftStep>();
  const repeats = new Map<string, number>();
  /** By node, the last event that can have affected a call's result or an output, which is what checks see. */
  const horizons = new Map<string | null, number>();
  const include = ({ node, event }: DebugStep) =>
    horizons.set(node, Math.max(event, horizons.get(node) ?? 0));
  const waiting = new Set<string | null>();
  const before = steps.slice(0, Math.max(0, end));
  for (const step of before) {
    if (step.type === 'call') waiting.add(step.node);
    if (step.type === 'answer') waiting.delete(step.node);
  }
  for (const step of before.toReversed()) {
    if (['output', 'answer', 'error'].includes(step.type) || waiting.has(step.node)) include(step);
    if (step.event > (horizons.get(step.node) ?? -1)) continue;
    const send = steps[messages[step.message ?? -1]?.sentIn ?? -1];
    if (step.type === 'receive' && send) include(send);
    if (step.isRoutine || (step.type !== 'send' && step.type !== 'timeout')) continue;
    const count = (repeats.get(step.text) ?? 0) + 1;
    repeats.set(step.text, count);
    if (count <= MAX_REPEATS && causes.size < MAX_CAUSES) causes.add(step);
  }
  for (const step of causes) step.isCause = true;

  // An arrival says something new only if a fault or one of the two nodes acted while the message was on its way.
  for (const { from, to, sentIn, endedIn } of messages) {
    const [send, arrival] = [steps[sentIn], steps[endedIn ?? -1]];
    if (!send || !arrival || !causes.has(send)) continue;
    const isOvertaken = steps
      .slice(sentIn, endedIn ?? 0)
      .some(
        (step) =>
          step.event > send.event &&
          (step.type === 'fault' || (causes.has(step) && (step.node === from || step.node === to))),
      );
    if (isOvertaken || arrival.type === 'loss') arrival.isCause = true;
  }
}
