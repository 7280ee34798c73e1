import { formatStep } from '#/engine/cards/format-design';
import type { Program } from '#/engine/cards/program';
import { asksForLock, type CardRow } from './card-rows';

/** Lists a row for each step of a design's first flow, for a design that has no deck. */
export const listStepRows = ({ steps, flows }: Program): CardRow[] =>
  steps
    .filter(({ flow }) => flow === flows[0]?.name)
    .map((step) => ({
      text: formatStep(step),
      depth: 0,
      steps: [step],
      asksForLock: asksForLock(step.card),
    }));
