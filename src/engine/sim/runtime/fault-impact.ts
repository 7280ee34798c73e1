/**
 * Counts the messages that the user's own faults hit. The history has no messages, and a long trace is trimmed, so
 * the counts are part of the state. They affect neither the run nor its digest.
 */

import type { Command } from '../faults/command';
import type { NodeId } from '../values';
import type { FaultImpact } from '../view';
import type { Core } from './core';
import type { InFlightMessage } from './state';
import { hasUserFault } from './user-faults';

type Fault = FaultImpact['fault'];

/** Replaces the list, because copies of the state share it. */
function updateImpact(
  { state }: Core,
  fault: Fault,
  getChanges: (impact: FaultImpact) => Partial<FaultImpact>,
): void {
  const index = state.impacts.findIndex((impact) => impact.fault === fault);
  const impact = state.impacts[index] ?? { fault, messages: 0, receivers: [], lastKind: null, crashes: [] };
  state.impacts = state.impacts.toSpliced(index < 0 ? state.impacts.length : index, 1, {
    ...impact,
    ...getChanges(impact),
  });
}

function addMessage(core: Core, fault: Fault, to: NodeId, kind: string): void {
  updateImpact(core, fault, ({ messages, receivers }) => ({
    messages: messages + 1,
    receivers: receivers.includes(to) ? receivers : [...receivers, to],
    lastKind: kind,
  }));
}

/** Counts a message that has met a fault, if the user has injected that fault. */
export function trackMessage(core: Core, fault: Fault, message: InFlightMessage): void {
  const link = { from: core.names[message.from] as NodeId, to: core.names[message.to] as NodeId };
  if (hasUserFault(core.state.userFaults, fault, link)) addMessage(core, fault, link.to, message.kind);
}

/** Notes a valid command of the user's, with what it hits at once. Call it before the command takes effect. */
export function trackCommand(core: Core, command: Command): void {
  const { nodes, queue, userFaults, index } = core.state;
  if (command.verb === 'crash' && command.afterEffect === undefined) {
    const node = nodes[core.indexOf(command.node)];
    // A node that is already down now misses its scripted restart.
    const wasIdle = node?.status === 'running' && node.timers.length === 0 && node.open === null;
    updateImpact(core, 'crash', ({ crashes }) => ({
      crashes: [...crashes, { node: command.node, event: index, wasIdle }],
    }));
  }
  if (command.verb === 'drop' || command.verb === 'delay')
    addMessage(core, command.verb, command.message.to, command.message.kind);
  if (command.verb === 'rule' && command.rules.loss) updateImpact(core, 'drop', () => ({}));
  if (command.verb !== 'cut' && !(command.verb === 'rule' && command.rules.delayUs)) return;
  const fault = command.verb === 'cut' ? 'cut' : 'delay';
  updateImpact(core, fault, () => ({}));
  for (const link of command.links) {
    if (hasUserFault(userFaults, fault, link)) continue;
    for (const item of queue)
      if (item.type === 'arrive' && core.names[item.from] === link.from && core.names[item.to] === link.to)
        addMessage(core, fault, link.to, item.kind);
  }
}
