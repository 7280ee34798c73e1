/**
 * Renders the figure at the cursor as a static SVG: the network, with the timeline so far below it. Used in
 * print and on pages without JavaScript.
 */

import type { ReactElement } from 'react';
import { STAGE_SIZES } from '#/engine/contracts';
import { StaticStage } from './cards/StaticStage';
import { type Run, RunProvider, useRun } from './run';
import {
  SNAPSHOT_MARGIN,
  SNAPSHOT_SIZE,
  SNAPSHOT_STAGE_HEIGHT,
  SNAPSHOT_TIMELINE_HEIGHT,
  SNAPSHOT_WIDTH,
} from './snapshot-size';
import { StillStage } from './stage/Stage';
import { renderTimelineSnapshot } from './timeline/render-timeline-snapshot';
import styles from './timeline/Timeline.module.css';

/** Asynchronous because it first loads the metrics and chart code that the scenario needs. */
export async function renderSnapshot(run: Run): Promise<ReactElement> {
  if (run.scene)
    return (
      <RunProvider value={run}>
        <StageSnapshot />
      </RunProvider>
    );
  const timeline = await renderTimelineSnapshot(
    run,
    SNAPSHOT_WIDTH - 2 * SNAPSHOT_MARGIN,
    SNAPSHOT_TIMELINE_HEIGHT,
  );
  return (
    <RunProvider value={run}>
      <Snapshot>{timeline}</Snapshot>
    </RunProvider>
  );
}

function StageSnapshot() {
  const [width, height] = STAGE_SIZES.wide;
  return (
    <svg xmlns="http://www.w3.org/2000/svg" {...{ width, height }} viewBox={`0 0 ${width} ${height}`}>
      <title>{useRun().result().text}</title>
      <rect className={styles.background} {...{ width, height }} />
      <StillStage layout="wide" />
    </svg>
  );
}

function Snapshot({ children }: { children: ReactElement }) {
  const run = useRun();
  const { height } = SNAPSHOT_SIZE;
  return (
    <svg
      xmlns="http://www.w3.org/2000/svg"
      width={SNAPSHOT_WIDTH}
      height={height}
      viewBox={`0 0 ${SNAPSHOT_WIDTH} ${height}`}
    >
      <title>{run.result().text}</title>
      <rect className={styles.background} width={SNAPSHOT_WIDTH} height={height} />
      <StaticStage width={SNAPSHOT_WIDTH} height={SNAPSHOT_STAGE_HEIGHT} />
      <g transform={`translate(${SNAPSHOT_MARGIN} ${SNAPSHOT_STAGE_HEIGHT})`}>{children}</g>
    </svg>
  );
}
