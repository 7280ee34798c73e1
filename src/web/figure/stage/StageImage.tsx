import { STAGE_SIZES } from '#/engine/contracts';
import { type Run, RunProvider } from '../run';
import { StillStage } from './Stage';
import styles from './Stage.module.css';

/** Draws the cursor's frame as an SVG document, for print and for pages without JavaScript. */
export function StageImage({ run }: { run: Run }) {
  const [width, height] = STAGE_SIZES.wide;
  return (
    <svg xmlns="http://www.w3.org/2000/svg" width={width} height={height} viewBox={`0 0 ${width} ${height}`}>
      <title>{run.result().text}</title>
      <rect className={styles.background} width={width} height={height} />
      <RunProvider value={run}>
        <StillStage layout="wide" />
      </RunProvider>
    </svg>
  );
}
