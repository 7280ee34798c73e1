/**
 * Renders the figure at the cursor as a static SVG: the network, with the timeline so far below it. Used in
 * print and on pages without JavaScript.
 */

import type { ComponentType, ReactElement } from 'react';
import type { Micros } from '#/sim';
import { ElementRegistry } from './network/element-registry';
import { computeLayout, getMapDistanceKm, getQueueNodes } from './network/layout';
import { preloadLand } from './network/map/LazyLand';
import { NetworkDiagram } from './network/NetworkDiagram';
import {
  getSnapshotSize,
  SNAPSHOT_MARGIN,
  SNAPSHOT_TIMELINE_HEIGHT,
  SNAPSHOT_WIDTH,
} from './network/snapshot-size';
import { type Run, RunProvider, useRun } from './run';
import { AxisPicture, useAxisViewport } from './timeline/lanes/AxisPicture';
import { LanesDiagram } from './timeline/lanes/LanesDiagram';
import { getNameColumnWidth } from './timeline/lanes/rows';
import styles from './timeline/lanes/TimeAxis.module.css';

export interface SnapshotOptions {
  /** Omits the timeline. */
  networkOnly?: boolean;
}

/** Asynchronous because it first loads the metrics, chart code and map that the scenario needs. */
export async function renderSnapshot(
  run: Run,
  { networkOnly = false }: SnapshotOptions = {},
): Promise<ReactElement> {
  const metricsModule = run.isMetered && run.scenario.charts ? await run.loadMetrics?.() : undefined;
  const metrics = metricsModule && run.metrics?.();
  let timelineContent = <LanesDiagram />;
  if (metrics) {
    const [{ LaneChartPlot }, { getChartData }] = await Promise.all([
      import('./charts/LaneChart'),
      import('./charts/series'),
    ]);
    const { at } = run.store.getState();
    timelineContent = (
      <LaneChartPlot data={getChartData(metrics, at, run.scenario, metricsModule.computeMeasure)} />
    );
  }
  const mapBackground = run.scenario.map && (await preloadLand());
  return (
    <RunProvider value={run}>
      <Snapshot mapBackground={mapBackground}>{networkOnly ? null : timelineContent}</Snapshot>
    </RunProvider>
  );
}

interface SnapshotProps {
  mapBackground: ComponentType | undefined;
  children: ReactElement | null;
}

function Snapshot({ mapBackground, children }: SnapshotProps) {
  const run = useRun();
  const { scenario } = run;
  const layout = computeLayout(scenario, SNAPSHOT_WIDTH, undefined, {
    queueNodes: getQueueNodes(run),
    km: getMapDistanceKm(run),
  });
  const height = children ? getSnapshotSize(scenario).height : layout.height;
  return (
    <svg
      xmlns="http://www.w3.org/2000/svg"
      width={SNAPSHOT_WIDTH}
      height={height}
      viewBox={`0 0 ${SNAPSHOT_WIDTH} ${height}`}
    >
      <title>{run.result().text}</title>
      <rect className={styles.background} width={SNAPSHOT_WIDTH} height={height} />
      <NetworkDiagram
        layout={layout}
        view={run.view()}
        registry={new ElementRegistry()}
        selection={null}
        getHighlight={() => null}
        linkHitTargets={[]}
        isReducedMotion={false}
        land={mapBackground}
      />
      {children && (
        <g className={styles.sheet} transform={`translate(${SNAPSHOT_MARGIN} ${layout.height})`}>
          <SnapshotTimeline markerTimes={run.storyStepTimes()}>{children}</SnapshotTimeline>
        </g>
      )}
    </svg>
  );
}

interface SnapshotTimelineProps {
  markerTimes: readonly (Micros | null)[];
  children: ReactElement;
}

function SnapshotTimeline({ markerTimes, children }: SnapshotTimelineProps) {
  const run = useRun();
  const timeScale = run.timeScale();
  const width = SNAPSHOT_WIDTH - 2 * SNAPSHOT_MARGIN;
  const viewport = useAxisViewport(timeScale, width, getNameColumnWidth(run.scenario, width));
  return (
    <AxisPicture
      timeScale={timeScale}
      viewport={viewport}
      height={SNAPSHOT_TIMELINE_HEIGHT}
      marks={markerTimes}
    >
      {children}
    </AxisPicture>
  );
}
