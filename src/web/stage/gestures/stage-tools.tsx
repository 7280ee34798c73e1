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

/** True for the tools that also act on the timeline's lanes. */
export const isLaneTool = (tool: StageTool | null): boolean =>
  tool === 'crash' || tool === 'delay' || tool === 'drop';
