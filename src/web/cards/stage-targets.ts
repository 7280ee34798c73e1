/** Finds the thing in the picture that stands for each choice of an attack by hand. */

import type { Choice } from '#/engine/designs/by-hand/choices';
import type { Move } from '#/engine/designs/moves';
import type { Slot } from '#/engine/designs/program';
import { type Execution, getFlow } from '#/engine/designs/state';
import { type Box, getMoment, getPart, getWorkerPlace, PERSON_SIZE, type Stage } from './create-stage';
import { listFailureTags } from './draw-design';

export interface Target extends Box {
  readonly choices: Choice[];
}

function locateMove(stage: Stage, move: Move): Box | undefined {
  const { program, run } = stage;
  if ('user' in move) {
    const { at, size } = stage.users[move.user] as Box;
    // The badge at its corner must stay above the user's name.
    const height = PERSON_SIZE - 10;
    return { at: [at[0], at[1] + (height - size[1]) / 2], size: [1.6 * PERSON_SIZE, height] };
  }
  if ('slot' in move) return stage.parts.get((program.slots[move.slot] as Slot).item.store);
  if ('service' in move) return getPart(stage, move.service);
  if ('flow' in move) {
    const { on, service } = getFlow(program, move);
    return getPart(stage, move.kind === 'tick' ? service : on);
  }
  const eventCount = run?.events.length ?? 0;
  const execution = getMoment(stage, eventCount).state.executions[move.execution] as Execution;
  if (execution.status !== 'late') return getWorkerPlace(stage, execution);
  return listFailureTags(stage, eventCount).find(({ late }) => late === execution);
}

/**
 * Lists the targets from wide to narrow, so that a worker lies on top of its service.
 * @param choices Those after the last event of the stage's run.
 */
export function listTargets(stage: Stage, choices: readonly Choice[]): Target[] {
  const targets = new Map<string, Target>();
  for (const choice of choices) {
    const move = choice.move ?? choice.failures[0]?.move;
    const box = move && locateMove(stage, move);
    if (!box) continue;
    const id = box.at.join();
    targets.set(id, { at: box.at, size: box.size, choices: [...(targets.get(id)?.choices ?? []), choice] });
  }
  return [...targets.values()].sort((a, b) => b.size[0] - a.size[0]);
}
