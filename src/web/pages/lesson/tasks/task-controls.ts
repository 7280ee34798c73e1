import type { Task } from '#/course/schema/lesson';
import type { Action, Scenario } from '#/engine/scenario/schema/scenario';
import type { TaskControls } from '#/web/figure';
import { matchesGoal, matchesKnobGoal } from './task-goal';

const DRAG_TOOLS = { link: 'delay', hand: 'delay', line: 'partition' } as const;
/** These tools have the names of their commands. */
const TAP_TOOLS = ['crash', 'drop', 'delay'] as const;

/** Returns the controls with which a task's goal can be met. */
export function getTaskControls(
  { drags, knobs = {}, commands = [] }: Task,
  { actions }: Scenario,
): TaskControls {
  const isNeeded = ({ setKnobs = {}, command }: Action) =>
    Object.entries(setKnobs).some(([id, value]) => matchesKnobGoal(value, knobs[id])) ||
    commands.some((goal) => command && matchesGoal(command, goal));
  const tapTool = TAP_TOOLS.find((tool) => commands.some(({ verb }) => verb === tool));
  return {
    tool: drags ? DRAG_TOOLS[drags] : (tapTool ?? null),
    isDrag: drags !== undefined,
    knobs: Object.keys(knobs),
    actions: actions.filter(isNeeded).map(({ id }) => id),
  };
}
