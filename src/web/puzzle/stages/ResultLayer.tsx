import { useMemo } from 'react';
import type { PuzzleOutcome } from '#/course/puzzles/outcome';
import type { Box } from '#/web/drawing/place-labels';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import type { StageModel } from '#/web/stage/model/stage-model';
import type { Motion } from '#/web/stage/motion/draw-motion';
import type { StageFit } from '#/web/stage/StageView';
import { VisuallyHidden } from '#/web/ui';
import { drawResult } from './draw-result';
import styles from './PlayStage.module.css';

interface ResultLayerProps {
  model: StageModel;
  fit: StageFit;
  /** What the speech must not cover, apart from the scene. */
  occupied?: readonly Box[];
  /** Of a run in time. The speech keeps off the messages that stay on its last frame. */
  motion?: Motion;
  reaction: PuzzleOutcome['reaction'];
}

/** A child of `StageView`, which lets one person speak. */
export function ResultLayer({ model, fit, occupied, motion, reaction }: ResultLayerProps) {
  const speech = useMemo(
    () => drawResult(model, fit, occupied ?? motion?.listBoxes(model.view.at) ?? [], reaction)?.shapes ?? [],
    [model, fit, occupied, motion, reaction],
  );
  return (
    <>
      <svg className={styles.layer} viewBox={`0 0 ${model.size.join(' ')}`} aria-hidden="true">
        <g className={styles.speech} data-part="speech">
          <SvgShapes shapes={speech} />
        </g>
      </svg>
      {reaction?.says && <VisuallyHidden>{`${reaction.person}: “${reaction.says}”`}</VisuallyHidden>}
    </>
  );
}
