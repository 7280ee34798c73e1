import { useMemo } from 'react';
import type { Outcome } from '#/course/puzzles/outcome';
import { SvgShapes } from '#/web/drawing/SvgShapes';
import type { StageFit } from '#/web/figure/stage/StageView';
import type { StageModel } from '#/web/figure/stage/stage-model';
import { VisuallyHidden } from '#/web/ui';
import { drawResult, type Spotlight } from './draw-result';
import styles from './PlayStage.module.css';

interface ResultLayerProps {
  model: StageModel;
  fit: StageFit;
  spotlight?: Spotlight | undefined;
  reaction: Outcome['reaction'];
}

/** A child of `StageView`, which labels the decisive act and then lets one person speak. */
export function ResultLayer({ model, fit, spotlight, reaction }: ResultLayerProps) {
  const { label, speech } = useMemo(
    () => drawResult(model, fit, spotlight, reaction),
    [model, fit, spotlight, reaction],
  );
  return (
    <>
      <svg className={styles.layer} viewBox={`0 0 ${model.size.join(' ')}`} aria-hidden="true">
        <g className={styles.label} data-part="spotlight">
          <SvgShapes shapes={label} />
        </g>
        <g className={styles.speech}>
          <SvgShapes shapes={speech} />
        </g>
      </svg>
      {reaction?.says && <VisuallyHidden>{`${reaction.person}: “${reaction.says}”`}</VisuallyHidden>}
    </>
  );
}
