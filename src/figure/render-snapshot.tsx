/**
 * The figure at one moment as a picture by itself: the network, and under it what the run was until then. It is drawn from
 * the parts of the figure, for what has no scripts: paper, and pages before they run. Nothing in it can be pressed.
 */

import type { ComponentType, ReactElement } from 'react';
import type { Micros } from '#/sim';
import { ElementRegistry } from './network/element-registry';
import { computeLayout, getMapDistanceKm, getQueueNodes } from './network/layout';
import { preloadLand } from './network/map/LazyLand';
import { Picture } from './network/Picture';
import { getSnapshotSize, LANES, MARGIN, WIDTH } from './network/snapshot-size';
import { type Run, RunProvider, useRun } from './run';
import { AxisPicture, useAxisFrame } from './timeline/lanes/AxisPicture';
import { LanesDiagram } from './timeline/lanes/LanesDiagram';
import { getNameColumnWidth } from './timeline/lanes/rows';
import styles from './timeline/lanes/TimeAxis.module.css';

export interface SnapshotOptions {
  /** Only the network: what is, without what was. */
  network?: boolean;
}

/** A chart's code and the counts under it are fetched, as in a figure. */
export async function renderSnapshot(
  run: Run,
  { network = false }: SnapshotOptions = {},
): Promise<ReactElement> {
  const measuring = run.isMetered && run.scenario.charts ? await run.loadMetrics?.() : undefined;
  const metrics = measuring && run.metrics?.();
  let overTime = <LanesDiagram />;
  if (metrics) {
    const [{ LaneChartPlot }, { getChartData }] = await Promise.all([
      import('./charts/LaneChart'),
      import('./charts/series'),
    ]);
    const { at } = run.store.getState();
    overTime = <LaneChartPlot data={getChartData(metrics, at, run.scenario, measuring.computeMeasure)} />;
  }
  const land = run.scenario.map && (await preloadLand());
  return (
    <RunProvider value={run}>
      <Still land={land}>{network ? null : overTime}</Still>
    </RunProvider>
  );
}

interface StillProps {
  land: ComponentType | undefined;
  children: ReactElement | null;
}

function Still({ land, children }: StillProps) {
  const run = useRun();
  const { scenario } = run;
  const layout = computeLayout(scenario, WIDTH, undefined, {
    served: getQueueNodes(run),
    km: getMapDistanceKm(run),
  });
  const height = children ? getSnapshotSize(scenario).height : layout.height;
  return (
    <svg xmlns="http://www.w3.org/2000/svg" width={WIDTH} height={height} viewBox={`0 0 ${WIDTH} ${height}`}>
      <title>{run.result()?.text ?? scenario.title}</title>
      <rect className={styles.ground} width={WIDTH} height={height} />
      <Picture
        layout={layout}
        view={run.view()}
        pieces={new ElementRegistry()}
        selection={null}
        lightOf={() => null}
        handles={[]}
        still={false}
        land={land}
      />
      {children && (
        <g className={styles.sheet} transform={`translate(${MARGIN} ${layout.height})`}>
          <OverTime marks={run.storyStepTimes()}>{children}</OverTime>
        </g>
      )}
    </svg>
  );
}

interface OverTimeProps {
  marks: readonly (Micros | null)[];
  children: ReactElement;
}

function OverTime({ marks, children }: OverTimeProps) {
  const run = useRun();
  const timeScale = run.timeScale();
  const width = WIDTH - 2 * MARGIN;
  const frame = useAxisFrame(timeScale, width, getNameColumnWidth(run.scenario, width));
  return (
    <AxisPicture timeScale={timeScale} frame={frame} height={LANES} marks={marks}>
      {children}
    </AxisPicture>
  );
}
