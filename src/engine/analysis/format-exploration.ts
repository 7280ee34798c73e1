/** Describes the results of model checking in text: coverage and schedules. */

import type { FormatContext } from '#/engine/presentation/labels';
import type { Exploration } from '#/engine/search';
import type { Choice } from '#/engine/sim';

/** Describes how much of the state space was explored. */
export const formatCoverage = ({ states, depth, complete }: Exploration): string =>
  complete
    ? `all ${states} states, up to ${depth} steps deep`
    : `${states} states, ${depth} steps deep, then a bound was met`;

function formatTimer(timer: string, node: string, context: FormatContext | undefined): string {
  if (!context) return `the ${timer} timer of ${node} goes off`;
  const { noun, firedVerb } = context.labels.getTimer(timer);
  return `${node}’s ${noun} ${firedVerb}`;
}

function formatChoice(choice: Choice, context: FormatContext | undefined): string {
  const getLabel = (id: string) => context?.scenario.nodes.find((node) => node.id === id)?.label ?? id;
  const formatMessage = (m: { kind: string; nth: number; copy?: number }): string =>
    `${context ? context.labels.getMessage(m.kind).noun : m.kind} ${m.nth}${m.copy ? `, copy ${m.copy}` : ''}`;
  const hasCrash = 'crashAfter' in choice && choice.crashAfter !== undefined;
  const crashNote = hasCrash ? `, and it crashes after ${choice.crashAfter} effects` : '';
  const choiceNote = 'chose' in choice && choice.chose ? `, choosing ${choice.chose.join(', ')}` : '';
  switch (choice.do) {
    case 'deliver':
      return `${getLabel(choice.message.to)} gets ${formatMessage(choice.message)} from ${getLabel(choice.message.from)}${choiceNote}${crashNote}`;
    case 'lose':
      return `${formatMessage(choice.message)} to ${getLabel(choice.message.to)} is lost`;
    case 'duplicate':
      return `${formatMessage(choice.message)} to ${getLabel(choice.message.to)} is copied`;
    case 'fire':
      return `${formatTimer(choice.timer, getLabel(choice.node), context)}${choiceNote}${crashNote}`;
    case 'invoke':
      return `${getLabel(choice.node)} begins a call${choiceNote}${crashNote}`;
    case 'restart':
      return `${getLabel(choice.node)} restarts`;
  }
}

/**
 * Describes a schedule. With a context, it uses display labels ("Payments gets payment request 1 from
 * Nora"), otherwise ids.
 */
export const formatPath = (path: readonly Choice[], context?: FormatContext): string =>
  path.map((choice) => formatChoice(choice, context)).join('; ');
