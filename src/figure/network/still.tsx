/**
 * The figure at one moment as a picture by itself: the network, and under it what the run was until then. It is drawn from
 * the parts of the figure, for what has no scripts: paper, and pages before they run. Nothing in it can be pressed.
 */

import type { ComponentType, ReactElement } from 'react';
import type { Micros } from '#/sim';
import { type Run, RunProvider, useRun } from '../run';
import { AxisPicture, useAxisFrame } from '../timeline/lanes/AxisPicture';
import { LanesPicture } from '../timeline/lanes/LanesPicture';
import { namesRoom } from '../timeline/lanes/rows';
import styles from '../timeline/lanes/TimeAxis.module.css';
import { layoutOf } from './layout';
import { fetchLand } from './map/LaterLand';
import { Picture } from './Picture';
import { Pieces } from './pieces';
import { kmIn, servedIn } from './seen';
import { LANES, MARGIN, stillSize, WIDTH } from './size';

export interface StillOptions {
  /** Only the network: what is, without what was. */
  network?: boolean;
}

/** A chart's code and the counts under it are fetched, as in a figure. */
export async function stillOf(run: Run, { network = false }: StillOptions = {}): Promise<ReactElement> {
  const measuring = run.metered && run.scenario.charts ? await run.measuring?.() : undefined;
  const metrics = measuring && run.metrics?.();
  let overTime = <LanesPicture />;
  if (metrics) {
    const [{ LoadChart }, { loadAt }] = await Promise.all([
      import('../charts/LaneChart'),
      import('../charts/curve'),
    ]);
    const { at } = run.store.getState();
    overTime = <LoadChart load={loadAt(metrics, at, run.scenario, measuring.measured)} />;
  }
  const land = run.scenario.map && (await fetchLand());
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
  const layout = layoutOf(scenario, WIDTH, undefined, { served: servedIn(run), km: kmIn(run) });
  const height = children ? stillSize(scenario).height : layout.height;
  return (
    <svg xmlns="http://www.w3.org/2000/svg" width={WIDTH} height={height} viewBox={`0 0 ${WIDTH} ${height}`}>
      <title>{run.result()?.says ?? scenario.title}</title>
      <rect className={styles.ground} width={WIDTH} height={height} />
      <Picture
        layout={layout}
        view={run.view()}
        pieces={new Pieces()}
        selection={null}
        lightOf={() => null}
        handles={[]}
        still={false}
        land={land}
      />
      {children && (
        <g className={styles.sheet} transform={`translate(${MARGIN} ${layout.height})`}>
          <OverTime marks={run.beatTimes()}>{children}</OverTime>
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
  const film = run.film();
  const width = WIDTH - 2 * MARGIN;
  const frame = useAxisFrame(film, width, namesRoom(run.scenario, width));
  return (
    <AxisPicture film={film} frame={frame} height={LANES} marks={marks}>
      {children}
    </AxisPicture>
  );
}
