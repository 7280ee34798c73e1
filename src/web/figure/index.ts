/** React views of a run. They read and control it through the hooks in `run.ts`. */

export { clientLazy } from './client-lazy';
export type { ShareSource } from './controls/FigureMenu';
export {
  type KnobEffect,
  KnobEffectProvider,
  type KnobEffectSource,
} from './controls/knob-effects';
export { Figure } from './Figure';
export { FIGURE_PARTS, type FigurePart } from './figure-parts';
export type { FigureProps } from './figure-props';
export { formatEntryClause } from './format/entries';
export { formatTime } from './format/time';
export { StatusIcon } from './panels/StatusIcon';
export { RunProvider, useStateOfRun } from './run';
export { Stage } from './stage/Stage';
export { useHasBeenVisible } from './use-has-been-visible';
