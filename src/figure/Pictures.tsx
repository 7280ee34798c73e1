/**
 * The two pictures of a run, and between them what makes it fail and what it came to. They share what the window leaves:
 * the network gives way first, then the lanes. Beside the network stands at most one other picture.
 */

import { type ReactNode, useRef, useState } from 'react';
import { cx } from '#/ui';
import { LaterLaneChart } from './charts/LaterCharts';
import { LaterStatecharts } from './charts/statechart/LaterStatecharts';
import type { FigurePart } from './drawer-parts';
import styles from './Figure.module.css';
import { Network } from './network/Network';
import { LaterLogs } from './panels/LaterLogs';
import { LaterMerged } from './panels/LaterMerged';
import { LegendButton } from './panels/LegendButton';
import { useRun, useRunState } from './run';
import { sizesOf } from './sizes';
import { Lanes } from './timeline/lanes/Lanes';
import type { Overlay } from './timeline/tape/overlay';
import { Tape } from './timeline/tape/Tape';
import { TimeFrame } from './timeline/tape/TimeFrame';
import { useMeasured } from './use-measured';

interface PicturesProps {
  shows: (part: FigurePart) => boolean;
  locked: boolean;
  small: boolean;
  /** With all that the lab has besides. */
  lab: boolean;
  /** Whether the drawer is open, which takes its room from the pictures. */
  opened: boolean;
  breaksAt?: number | undefined;
  marks?: readonly number[] | undefined;
  /** What verdicts note on the calls. */
  overlay?: Overlay | undefined;
  /** Whether a clock stamps the events: its stamps need the wide tape. */
  stamped: boolean;
  children: ReactNode;
}

export function Pictures({
  shows,
  locked,
  lab,
  small,
  opened,
  breaksAt,
  marks,
  overlay,
  stamped,
  children,
}: PicturesProps) {
  const run = useRun();
  const { scenario } = run;
  const above = useRef<HTMLDivElement>(null);
  const below = useRef<HTMLDivElement>(null);
  const [sizes] = useState(() => sizesOf(scenario));
  const height = useMeasured(above, 'clientHeight') || sizes.network.wanted;
  const room = useMeasured(below, 'clientHeight') || sizes.lanes.wanted;
  // Where a scenario says what to watch first, its load is the point, and single messages are not.
  const charted =
    Boolean(run.metered) && shows('charts') && (scenario.charts !== undefined || !shows('tape'));
  // The marks of a story's steps move when the run is changed.
  const told = useRunState((s) => s.beat !== null && `${s.run} ${s.branch}`);
  const machine = Boolean(run.statecharts?.length) && shows('statechart');
  return (
    <div
      className={cx(styles.pictures, opened && styles.opened)}
      data-many={sizes.many || undefined}
      data-spread={sizes.spread || undefined}
    >
      {shows('network') && (
        <div className={cx(styles.above, machine && styles.pair)}>
          {/* Measured alone: with what stands under it on a phone, it would grow by that again and again. */}
          <div ref={above} className={styles.network}>
            <Network height={height} early={sizes.network} readOnly={locked} />
          </div>
          {machine ? <LaterStatecharts lab={lab} /> : shows('logs') && <LaterLogs height={height} />}
          {shows('logs') && <LaterMerged />}
        </div>
      )}
      {children}
      <div ref={below} className={cx(styles.below, stamped && styles.stamped)} data-part="over-time">
        {stamped ? (
          <TimeFrame stamped>
            <Tape overlay={overlay} breaksAt={breaksAt} />
          </TimeFrame>
        ) : charted ? (
          <Lanes height={room} early={sizes.lanes} marks={marks}>
            <LaterLaneChart />
          </Lanes>
        ) : (
          shows('tape') && (
            <Lanes
              height={room}
              early={sizes.lanes}
              marks={marks ?? (told ? run.beatTimes() : undefined)}
              breaksAt={breaksAt}
              overlay={overlay}
            />
          )
        )}
        {!small && (charted || stamped || shows('tape')) && <LegendButton />}
      </div>
    </div>
  );
}
