/** Finds in a run how two executions got in each other's way. */

import { describeRun, type RunDescription } from '../describe-run';
import type { Move } from '../moves';
import { getSlot, type Program } from '../program';
import { type Execution, getFlow, type Value } from '../state';

export interface StaleRead {
  readonly item: string;
  /** Whether the reader then saves that item over the change that it has missed. */
  readonly isLostUpdate: boolean;
  /** One sentence, with both executions. */
  readonly text: string;
}

function formatExecution(
  program: Program,
  qualifiers: RunDescription['qualifiers'],
  execution: Execution,
): string {
  const qualifier = qualifiers.get(execution.serial);
  return `${getFlow(program, execution).service}${qualifier ? ` (${qualifier})` : ''}`;
}

/** Lists the two flows that first overlap in a run, by name. Empty if none do. */
export function listOverlap(program: Program, moves: readonly Move[]): string[] {
  const event = describeRun(program, moves).events.find(({ state }) => state.executions.length > 1);
  return (event?.state.executions ?? []).map((execution) => getFlow(program, execution).name).sort();
}

/** Says which two flows first overlap in a run that has an overlap. */
export function describeOverlap(program: Program, moves: readonly Move[]): string {
  const [a, b] = listOverlap(program, moves).map((flow) => `“${flow}”`);
  return `It is enough that ${a === b ? `two runs of ${a}` : `${a} and ${b}`} overlap.`;
}

/** Says who last saved one of these items, if that replaced another execution's value. */
export function describeOverwrite(
  program: Program,
  moves: readonly Move[],
  items: readonly string[],
): string | undefined {
  const { events, qualifiers } = describeRun(program, moves);
  const writes = events.flatMap(({ move, before, step, outcome, value }) => {
    if (step?.kind !== 'statement' || !('write' in step.card) || outcome !== 'ok' || !('execution' in move))
      return [];
    const actor = before.executions[move.execution] as Execution;
    return {
      name: formatExecution(program, qualifiers, actor),
      item: step.item.name,
      slot: getSlot(step.item, actor),
      value,
    };
  });
  const last = writes.findLast(({ item }) => items.includes(item));
  const earlier = writes.findLast((write) => write !== last && write.slot === last?.slot);
  if (!last || !earlier || last.name === earlier.name || last.value === earlier.value) return undefined;
  return `${last.name} saves ${last.item} last, and overwrites what ${earlier.name} has saved.`;
}

/** Finds an execution in a run that changes something after another has changed a row that it read. A lost update comes first. */
export function findStaleRead(program: Program, moves: readonly Move[]): StaleRead | undefined {
  const { events, qualifiers } = describeRun(program, moves);
  const getName = (execution: Execution) => formatExecution(program, qualifiers, execution);
  let reads: { serial: number; item: string; slot: number; value: Value; writer?: Execution }[] = [];
  const found: StaleRead[] = [];
  for (const { move, before, state, step, outcome, value } of events) {
    if (!step || !('execution' in move)) continue;
    const actor = before.executions[move.execution] as Execution;
    const slot = step.kind === 'statement' ? getSlot(step.item, actor) : undefined;
    const isRead = 'read' in step.card;
    const isChange =
      step.kind === 'commit'
        ? state.rows !== before.rows
        : outcome === 'ok' && !isRead && ['statement', 'call', 'publish'].includes(step.kind);
    for (const { serial, item, writer, slot: readSlot } of reads)
      if (isChange && writer && serial === actor.serial)
        found.push({
          item,
          isLostUpdate: 'write' in step.card && slot === readSlot,
          text: `${getName(actor)} reads ${item}, and acts on it after ${getName(writer)} has changed it.`,
        });
    reads = reads.filter((read) => read.serial !== actor.serial || read.slot !== slot);
    for (const read of reads) {
      const row = state.rows[read.slot];
      const isChanged = row !== before.rows[read.slot] && (row?.value ?? null) !== read.value;
      if (isChanged && read.serial !== actor.serial) read.writer = actor;
    }
    if (isRead && step.kind === 'statement')
      reads.push({ serial: actor.serial, item: step.item.name, slot: getSlot(step.item, actor), value });
  }
  return found.find(({ isLostUpdate }) => isLostUpdate) ?? found[0];
}
