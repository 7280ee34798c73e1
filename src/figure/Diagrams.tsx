/**
 * The network and the timeline of a run, with `children` between them. When space is short, the network
 * shrinks first, then the timeline. At most one other diagram appears next to the network.
 */

import { type ReactNode, useMemo, useRef, useState } from 'react';
import { cx } from '#/ui';
import { LazyLaneChart } from './charts/LazyLaneChart';
import type { StatechartProps } from './charts/statechart/Statechart';
import { clientLazy } from './client-lazy';
import { getDiagramSizes } from './diagram-sizes';
import type { FigurePart } from './drawer-tabs';
import styles from './Figure.module.css';
import { Network } from './network/Network';
import { LegendButton } from './panels/LegendButton';
import type { MergedLogTableProps } from './panels/MergedLogTable';
import type { ReplicatedLogsProps } from './panels/ReplicatedLogs';
import { useRun, useRunState, useView } from './run';
import { Lanes } from './timeline/lanes/Lanes';
import { EventTimeline } from './timeline/tape/EventTimeline';
import type { Overlay } from './timeline/tape/overlay';
import { TimeWindowProvider } from './timeline/tape/TimeWindowProvider';
import { useElementSize } from './use-element-size';

interface DiagramsProps {
  isShown: (part: FigurePart) => boolean;
  locked: boolean;
  isSmall: boolean;
  isLab: boolean;
  violationAt?: number | undefined;
  marks?: readonly number[] | undefined;
  /** Consistency annotations on the operations. */
  overlay?: Overlay | undefined;
  /** True if timestamps are shown, which needs the wide tape. */
  hasTimestamps: boolean;
  children: ReactNode;
}

export function Diagrams({
  isShown,
  locked,
  isLab,
  isSmall,
  violationAt,
  marks,
  overlay,
  hasTimestamps,
  children,
}: DiagramsProps) {
  const run = useRun();
  const { scenario } = run;
  const networkRef = useRef<HTMLDivElement>(null);
  const timelineRef = useRef<HTMLDivElement>(null);
  const [sizes] = useState(() => getDiagramSizes(scenario));
  const networkHeight = useElementSize(networkRef, 'clientHeight') || sizes.network.preferred;
  const timelineHeight = useElementSize(timelineRef, 'clientHeight') || sizes.lanes.preferred;
  // A scenario that names its charts is about load, so they replace the individual messages.
  const showsChart =
    run.isMetered && isShown('charts') && (scenario.charts !== undefined || !isShown('tape'));
  // Re-render when the run changes, because the story steps move.
  const storyKey = useRunState((s) => s.storyStep !== null && `${s.recordingId} ${s.branch}`);
  const showsStatechart = run.statecharts.length > 0 && isShown('statechart');
  return (
    <div
      className={styles.diagrams}
      data-many-lanes={sizes.hasManyLanes || undefined}
      data-spread={sizes.isSpreadOut || undefined}
    >
      {isShown('network') && (
        <div className={styles.networkRow}>
          {/* Measured separately: on a phone, including what is stacked below it would make it grow on every measurement. */}
          <div ref={networkRef} className={styles.network}>
            <Network height={networkHeight} early={sizes.network} readOnly={locked} />
          </div>
          {showsStatechart ? (
            <StatechartSlot isLab={isLab} />
          ) : (
            isShown('logs') && <ReplicatedLogsSlot height={networkHeight} />
          )}
          {isShown('logs') && <MergedLogSlot />}
        </div>
      )}
      {children}
      <div
        ref={timelineRef}
        className={cx(styles.timeline, hasTimestamps && styles.withTimestamps)}
        data-part="over-time"
      >
        {hasTimestamps ? (
          <TimeWindowProvider stamped>
            <EventTimeline overlay={overlay} breaksAt={violationAt} />
          </TimeWindowProvider>
        ) : showsChart ? (
          <Lanes height={timelineHeight} early={sizes.lanes} marks={marks}>
            <LazyLaneChart />
          </Lanes>
        ) : (
          isShown('tape') && (
            <Lanes
              height={timelineHeight}
              early={sizes.lanes}
              marks={marks ?? (storyKey ? run.storyStepTimes() : undefined)}
              breaksAt={violationAt}
              overlay={overlay}
            />
          )
        )}
        {!isSmall && (showsChart || hasTimestamps || isShown('tape')) && <LegendButton />}
      </div>
    </div>
  );
}

// The diagrams next to the network. Each slot loads its code only if the run has something to show in it.

const lazyStatechart = clientLazy<StatechartProps>(() =>
  import('./charts/statechart/Statechart').then((m) => m.Statechart),
);
const lazySmallStatechart = clientLazy<StatechartProps>(() =>
  import('./charts/statechart/SmallStatechart').then((m) => m.SmallStatechart),
);
const lazyReplicatedLogs = clientLazy<ReplicatedLogsProps>(() =>
  import('./panels/ReplicatedLogs').then((m) => m.ReplicatedLogs),
);
const lazyMergedLog = clientLazy<MergedLogTableProps>(() =>
  import('./panels/MergedLogTable').then((m) => m.MergedLogTable),
);

export const preloadReplicatedLogs = lazyReplicatedLogs.preload;
export const preloadMergedLog = lazyMergedLog.preload;

/** The height of five servers' logs on a phone, in CSS pixels. */
const REPLICATED_LOGS_HEIGHT = 198;
/** Must match `MergedLogTable.module.css`. */
const MERGED_LOG_HEIGHTS = { header: 25, row: 18, cut: 20 };

function StatechartSlot({ isLab }: { isLab: boolean }) {
  const run = useRun();
  const view = useView();
  return run.statecharts
    .filter((chart) => chart.getInstances(view).length > 0)
    .map((chart) => <LazyStatechart key={chart.title} chart={chart} isLab={isLab} />);
}

function LazyStatechart({ chart, isLab }: StatechartProps & { isLab: boolean }) {
  const lazy = isLab ? lazyStatechart : lazySmallStatechart;
  const Statechart = lazy.useComponent();
  return Statechart && <Statechart chart={chart} />;
}

export function ReplicatedLogsSlot({ height }: { height: number }) {
  const run = useRun();
  // A node with a log has it from the start of the run, so the roles never change.
  const roles = useMemo(
    () => [...new Set(run.view().nodes.flatMap((node) => (node.log ? [node.role] : [])))],
    [run],
  );
  return roles.length === 0 ? null : <LazyReplicatedLogs roles={roles} height={height} />;
}

function LazyReplicatedLogs(props: ReplicatedLogsProps) {
  const ReplicatedLogs = lazyReplicatedLogs.useComponent();
  return ReplicatedLogs ? <ReplicatedLogs {...props} /> : <LogsPlaceholder height={REPLICATED_LOGS_HEIGHT} />;
}

export function MergedLogSlot() {
  const run = useRun();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const log = run.mergedLog();
  return log && <LazyMergedLog log={log} scenario={run.scenario} />;
}

function LazyMergedLog({ log, scenario }: MergedLogTableProps) {
  const MergedLogTable = lazyMergedLog.useComponent();
  if (MergedLogTable) return <MergedLogTable log={log} scenario={scenario} />;
  const { header, row, cut } = MERGED_LOG_HEIGHTS;
  return <LogsPlaceholder height={header + row * log.lines.length + (log.cut ? cut : 0)} />;
}

/** Prevents layout shift while a log table loads. */
function LogsPlaceholder({ height }: { height: number }) {
  return (
    <div data-part="logs">
      <svg aria-hidden="true" width="1" height={height} />
    </div>
  );
}
