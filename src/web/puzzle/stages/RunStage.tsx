/** Draws a run that plays in time, which the learner only watches. */

import { useMemo } from 'react';
import type { PuzzleOutcome } from '#/course/puzzles/outcome';
import { Stage } from '#/web/stage/Stage';
import { type StageFit, StageView, useMotion, useStageModel } from '#/web/stage/StageView';
import { withReaction } from './draw-result';
import { ResultLayer } from './ResultLayer';

interface RunStageProps {
  /** True once playback has reached its last frame. */
  hasEnded: boolean;
  reaction?: PuzzleOutcome['reaction'];
}

function FittedStage({ fit, hasEnded, reaction }: RunStageProps & { fit: StageFit }) {
  const whole = useStageModel(fit.layout);
  const model = useMemo(() => (reaction ? withReaction(whole, reaction) : whole), [whole, reaction]);
  const motion = useMotion(model, fit.layout, { keepsLosses: hasEnded });
  return (
    <StageView fit={fit} model={model} motion={motion}>
      {reaction && <ResultLayer model={model} fit={fit} motion={motion} reaction={reaction} />}
    </StageView>
  );
}

/** Needs a `PlayerProvider`, and fills its parent, which must have a size. */
export const RunStage = (props: RunStageProps) => (
  <Stage>{(fit) => <FittedStage {...props} fit={fit} />}</Stage>
);
