/** Draws a run that plays in time, which the learner only watches. */

import { useMemo } from 'react';
import type { Outcome } from '#/course/puzzles/outcome';
import { useRun } from '#/web/figure/run';
import { createMotion } from '#/web/figure/stage/draw-motion';
import { Stage } from '#/web/figure/stage/Stage';
import { type StageFit, StageView, useStageModel } from '#/web/figure/stage/StageView';
import { coverStage } from './cover-stage';
import { withReaction } from './draw-result';
import { ResultLayer } from './ResultLayer';

interface RunStageProps {
  /** Set once the run has ended. */
  outcome?: Outcome | undefined;
  /** Covers all other nodes. */
  visibleNodes?: readonly string[] | undefined;
}

function FittedStage({ fit, outcome, visibleNodes }: RunStageProps & { fit: StageFit }) {
  const run = useRun();
  const whole = useStageModel(fit.layout);
  const { model, cover } = useMemo(
    () =>
      visibleNodes
        ? coverStage(whole, visibleNodes)
        : { model: outcome ? withReaction(whole, outcome.reaction) : whole, cover: undefined },
    [whole, outcome, visibleNodes],
  );
  const motion = useMemo(() => createMotion(run, model), [run, model]);
  return (
    <StageView fit={fit} model={model} motion={motion} foreground={cover}>
      {outcome && <ResultLayer model={model} fit={fit} reaction={outcome.reaction} />}
    </StageView>
  );
}

/** Needs a `RunProvider`, and fills its parent, which must have a size. */
export const RunStage = (props: RunStageProps) => (
  <Stage>{(fit) => <FittedStage {...props} fit={fit} />}</Stage>
);
