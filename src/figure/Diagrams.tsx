/**
 * The network and the timeline of a run, with `children` between them. When space is short, the network
 * shrinks first, then the timeline. A statechart or a log table may appear next to the network.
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
import { EventTimeline } from './timeline/events/EventTimeline';
import type { Overlay } from './timeline/events/overlay';
import { TimeWindowProvider } from './timeline/events/TimeWindowProvider';
import { Lanes } from './timeline/lanes/Lanes';
import { useElementSize } from './use-element-size';

interface DiagramsProps {
  isPartVisible: (part: FigurePart) => boolean;
  locked: boolean;
  isSmall: boolean;
  isLab: boolean;
  violationAt?: number | undefined;
  markerTimes?: readonly number[] | undefined;
  /** Consistency annotations on the operations. */
  overlay?: Overlay | undefined;
  /** True if logical timestamps are shown. Only `EventTimeline` can draw them. */
  hasTimestamps: boolean;
  /** Shown above the network. */
  toolbar: ReactNode;
  children: ReactNode;
}

export function Diagrams({
  isPartVisible,
  locked,
  isLab,
  isSmall,
  violationAt,
  markerTimes,
  overlay,
  hasTimestamps,
  toolbar,
  children,
}: DiagramsProps) {
  const run = useRun();
  const { scenario } = run;
  const networkRef = useRef<HTMLDivElement>(null);
  const timelineRef = useRef<HTMLDivElement>(null);
  const [sizes] = useState(() => getDiagramSizes(scenario));
  const networkHeight = useElementSize(networkRef, 'clientHeight') || sizes.network.preferred;
  const timelineHeight = useElementSize(timelineRef, 'clientHeight') || sizes.lanes.preferred;
  // A scenario that lists `charts` is about load, so its timeline shows a chart instead of individual
  // messages.
  const showsChart =
    run.isMetered && isPartVisible('charts') && (scenario.charts !== undefined || !isPartVisible('timeline'));
  // Re-render when the run changes, because the times of the story steps change with it.
  const storyKey = useRunState((s) => s.storyStep !== null && `${s.recordingId} ${s.branch}`);
  const showsStatechart = run.statecharts.length > 0 && isPartVisible('statechart');
  return (
    <div
      className={styles.diagrams}
      data-many-lanes={sizes.hasManyLanes || undefined}
      data-spread={sizes.isSpreadOut || undefined}
    >
      {toolbar}
      {isPartVisible('network') && (
        <div className={styles.networkRow}>
          {/* The network is measured without the rest of its row. On a phone the row stacks vertically, so measuring all of it would make the network grow each time. */}
          <div ref={networkRef} className={styles.network}>
            <Network height={networkHeight} fallbackHeights={sizes.network} readOnly={locked} />
          </div>
          {showsStatechart ? (
            <StatechartSlot isLab={isLab} />
          ) : (
            isPartVisible('logs') && <ReplicatedLogsSlot height={networkHeight} />
          )}
          {isPartVisible('logs') && <MergedLogSlot />}
        </div>
      )}
      {children}
      <div
        ref={timelineRef}
        className={cx(styles.timeline, hasTimestamps && styles.withTimestamps)}
        data-part="time-diagram"
      >
        {hasTimestamps ? (
          <TimeWindowProvider hasTimestamps>
            <EventTimeline overlay={overlay} violationAt={violationAt} />
          </TimeWindowProvider>
        ) : showsChart ? (
          <Lanes height={timelineHeight} fallbackHeights={sizes.lanes} marks={markerTimes}>
            <LazyLaneChart />
          </Lanes>
        ) : (
          isPartVisible('timeline') && (
            <Lanes
              height={timelineHeight}
              fallbackHeights={sizes.lanes}
              marks={markerTimes ?? (storyKey ? run.storyStepTimes() : undefined)}
              violationAt={violationAt}
              overlay={overlay}
            />
          )
        )}
        {!isSmall && (showsChart || hasTimestamps || isPartVisible('timeline')) && <LegendButton />}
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
