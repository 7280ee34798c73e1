import type { Scene } from '#/engine/contracts';
import { CrashIcon, DelayIcon, DropIcon, PartitionIcon, WarningIcon } from '#/web/ui';
import type { StageTool } from './fault-editor';

/** The tools that have a button in a puzzle. */
export const MAIN_TOOLS = ['crash', 'partition', 'delay', 'drop'] as const;

export const TOOL_LABELS = {
  crash: 'Crash',
  partition: 'Partition',
  delay: 'Delay',
  drop: 'Drop',
  menu: 'Other',
} as const;

export const TOOL_ICONS = {
  crash: <CrashIcon size={18} />,
  partition: <PartitionIcon size={18} />,
  delay: <DelayIcon size={18} />,
  drop: <DropIcon size={18} />,
  menu: <WarningIcon size={18} />,
};

const TOOL_HINTS: Readonly<Record<StageTool, string>> = {
  crash: 'Pick a node to crash or restart.',
  partition: 'Draw a line across links, or pick a node to cut off.',
  delay: 'Pick a link to delay it. Pick it again to repair it.',
  drop: 'Pick a message, or pick a line to list its messages.',
  menu: 'Pick a node, link or message to see all its faults.',
};

/** For the tools that also act on the timeline's lanes. */
const LANE_HINTS: Readonly<Partial<Record<StageTool, string>>> = {
  crash: 'Pick a node, or a point on its line in the diagram.',
  delay: 'Pick a link, or drag an arrow’s head in the diagram.',
  drop: 'Pick a message, or a line between two nodes.',
};

export const isLaneTool = (tool: StageTool | null): boolean => tool !== null && tool in LANE_HINTS;

/** Says how to use a tool. In heavy traffic, no single message can be picked. */
export function getToolHint(tool: StageTool, { sampleEvery }: Scene, hasLanes: boolean): string {
  if (tool === 'drop' && sampleEvery) return 'Pick a link to lose half of its messages.';
  return (hasLanes && LANE_HINTS[tool]) || TOOL_HINTS[tool];
}
