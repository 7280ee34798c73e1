import { useRun } from '../run';
import styles from './Drawing.module.css';
import type { Size } from './geometry';
import { MessageLayer } from './MessageLayer';
import { CardLayer, createScene } from './StageDrawing';
import { layOutStage } from './stage-layout';

interface StaticStageProps extends Size {
  hasChips?: boolean;
  /** False on a page, where the metrics may have loaded by the time that it hydrates. */
  includeMetrics?: boolean;
  className?: string | undefined;
}

/** Draws the stage once, at the cursor, as one SVG element. For prerendering and for images. */
export function StaticStage({
  width,
  height,
  hasChips = false,
  includeMetrics = true,
  className,
}: StaticStageProps) {
  const run = useRun();
  const cards = run.cards(run.now(), includeMetrics);
  const layout = layOutStage(run.scenario, cards, { width, height }, hasChips);
  const scene = createScene(run, layout);
  return (
    <svg
      className={className}
      {...{ width, height }}
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      aria-hidden="true"
    >
      <rect className={styles.background} width="100%" height="100%" />
      <CardLayer scene={scene} cards={cards} />
      <MessageLayer messages={scene.placeMessages(run.now())} />
    </svg>
  );
}
