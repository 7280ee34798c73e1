/** The sentences for faults and repairs. */

import { describeCommand } from '#/engine/presentation/format-command';
import type { Command } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { HEALTHY_LATENCY } from '../exercise-run';
import { REPLY_SUFFIX } from '../sandbox/effects';
import type { DebugMessage, DebugStep } from './debug-trace';

export type GetName = (node: string) => string;
type Description = Pick<DebugStep, 'type' | 'text' | 'label'>;

/** Returns `“vote”`, or `the reply to “vote”`. */
export const formatKind = (kind: string): string =>
  kind.endsWith(REPLY_SUFFIX) ? `the reply to “${kind.slice(0, -REPLY_SUFFIX.length)}”` : `“${kind}”`;

export const formatMessage = (
  { from, to, kind }: Pick<DebugMessage, 'from' | 'to' | 'kind'>,
  getName: GetName,
): string => `${capitalize(formatKind(kind))} from ${getName(from)} to ${getName(to)}`;

/** Each verb's label as a fault and as a repair. A verb without labels shows in another step, such as a crash. */
const LABELS: Readonly<Record<Command['verb'], { readonly fault?: string; readonly repair?: string }>> = {
  hold: { fault: 'held' },
  release: { repair: 'released' },
  duplicate: { fault: 'duplicated' },
  delay: { fault: 'delayed' },
  cut: { fault: 'link cut' },
  heal: { repair: 'link repaired' },
  rule: { fault: 'unstable link', repair: 'link repaired' },
  pause: { fault: 'paused' },
  resume: { repair: 'resumes' },
  slow: { fault: 'slowed', repair: 'full speed' },
  clock: { fault: 'clock changed', repair: 'clock corrected' },
  drop: {},
  crash: {},
  disarm: {},
  restart: {},
  invoke: {},
  set: {},
  repair: {},
};

/** Returns null for a command that has no step of its own. */
export function describeFault(command: Command, getName: GetName): Description | null {
  if (command.verb === 'set' || command.verb === 'invoke') return null;
  const { effect, isRepair } = describeCommand(command, {
    getName,
    formatKind,
    formatMessage: (message) => formatMessage(message, getName),
    healthyLatency: HEALTHY_LATENCY,
  });
  const type = isRepair ? 'repair' : 'fault';
  const label = LABELS[command.verb][type];
  // A node's name keeps its case.
  const startsWithName = 'node' in command && command.verb !== 'clock';
  return label ? { type, label, text: startsWithName ? effect : capitalize(effect) } : null;
}
