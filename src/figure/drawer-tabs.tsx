/** Chooses the tabs of a figure's drawer. A tab renders only while it is open, and most load their code then. */

import type { ChartsProps } from './charts/Charts';
import { estimateChartsHeight } from './charts/initial-charts';
import { clientLazy } from './client-lazy';
import { getPrimaryKnobs } from './controls/PrimaryControls';
import type { DrawerPanelProps } from './DrawerPanel';
import type { ConsistencyPanelProps, ConsistencyStatus } from './panels/consistency/ConsistencyPanel';
import type { DrawerTab } from './panels/Drawer';
import styles from './panels/Drawer.module.css';
import { LazyFailureTable } from './panels/LazyFailureTable';
import { type Run, useRun } from './run';
import { TimeWindowProvider } from './timeline/events/TimeWindowProvider';
import type { VisibleTimestamps } from './timeline/events/timestamp-context';
import { LazyTimestampControl } from './timeline/timestamps/LazyTimestampControl';
import type { TimestampChoice } from './timeline/timestamps/TimestampControl';

const lazyPanel = clientLazy<DrawerPanelProps>(() => import('./DrawerPanel').then((m) => m.DrawerPanel));
const lazyCharts = clientLazy<ChartsProps>(() => import('./charts/Charts').then((m) => m.Charts));
const lazyConsistency = clientLazy<ConsistencyPanelProps>(() =>
  import('./panels/consistency/ConsistencyPanel').then((m) => m.ConsistencyPanel),
);
const lazyFuzzReport = clientLazy<object>(() =>
  import('./panels/fuzz-report/FuzzReportPanel').then((m) => m.FuzzReportPanel),
);

export const preloadPanels = lazyPanel.preload;
export const preloadCharts = lazyCharts.preload;
export const preloadConsistency = lazyConsistency.preload;

function LazyPanel(props: DrawerPanelProps) {
  const Panel = lazyPanel.useComponent();
  return Panel && <Panel {...props} />;
}

function LazyCharts() {
  const { scenario } = useRun();
  const Charts = lazyCharts.useComponent();
  const placeholder = <svg aria-hidden="true" width="1" height={estimateChartsHeight(scenario)} />;
  return Charts ? <Charts placeholder={placeholder} /> : placeholder;
}

function LazyConsistency(props: ConsistencyPanelProps) {
  const Panel = lazyConsistency.useComponent();
  return (
    <div className={styles.consistency}>
      {Panel ? <Panel {...props} /> : <p>Consistency so far: not checked yet</p>}
    </div>
  );
}

function LazyFuzzReport() {
  const Panel = lazyFuzzReport.useComponent();
  return Panel && <Panel />;
}

/** The parts that a lesson or an embedding can hide. */
export const FIGURE_PARTS = [
  'network',
  'statechart',
  'logs',
  'controls',
  'timeline',
  'charts',
  'playback',
  'log',
  'faults',
  'knobs',
  'inspector',
  'branches',
  'events',
  'consistency',
  'timestamps',
  'model-limits',
] as const;
export type FigurePart = (typeof FIGURE_PARTS)[number];

interface DrawerTabOptions {
  readonly run: Run;
  readonly isPartVisible: (part: FigurePart) => boolean;
  readonly locked: boolean;
  readonly primaryKnobs: readonly string[] | undefined;
  readonly isLab: boolean;
  readonly clock: TimestampChoice;
  readonly setClock: (clock: TimestampChoice) => void;
  readonly setTimestamps: (timestamps: VisibleTimestamps | null) => void;
  readonly setConsistency: (status: ConsistencyStatus) => void;
}

export function getDrawerTabs({
  run,
  isPartVisible,
  locked,
  primaryKnobs,
  isLab,
  ...bindings
}: DrawerTabOptions): readonly DrawerTab[] {
  const { scenario } = run;
  const primaryIds = new Set(getPrimaryKnobs(scenario, primaryKnobs).map(({ id }) => id));
  const secondaryKnobs = scenario.knobs.filter(({ id }) => !primaryIds.has(id));
  const tabs: (DrawerTab | false)[] = [
    isPartVisible('log') && { id: 'log', label: 'Log', panel: <LazyPanel tab="log" /> },
    isPartVisible('faults') &&
      !locked && { id: 'messages', label: 'Messages', panel: <LazyPanel tab="messages" /> },
    isPartVisible('faults') && !locked && { id: 'failures', label: 'Failures', panel: <LazyFailureTable /> },
    isPartVisible('inspector') && {
      id: 'inspector',
      label: 'Inspector',
      panel: <LazyPanel tab="inspector" />,
    },
    isPartVisible('branches') && { id: 'branches', label: 'Branches', panel: <LazyPanel tab="branches" /> },
    isPartVisible('events') && { id: 'events', label: 'Table', panel: <LazyPanel tab="events" /> },
    run.isMetered &&
      isPartVisible('charts') && {
        id: 'charts',
        label: 'Charts',
        panel: (
          <TimeWindowProvider>
            <LazyCharts />
          </TimeWindowProvider>
        ),
      },
    run.loadChecker !== null &&
      isPartVisible('consistency') && {
        id: 'consistency',
        label: 'Consistency',
        panel: <LazyConsistency onChange={bindings.setConsistency} />,
      },
    isPartVisible('timestamps') &&
      (isLab || scenario.timestamps !== undefined) && {
        id: 'timestamps',
        label: 'Clocks',
        panel: (
          <LazyTimestampControl
            kind={bindings.clock}
            onKindChange={bindings.setClock}
            onTimestampsChange={bindings.setTimestamps}
          />
        ),
      },
    isLab &&
      isPartVisible('model-limits') && {
        id: 'model-limits',
        label: 'Limits of this model',
        panel: <LazyFuzzReport />,
      },
    secondaryKnobs.length > 0 &&
      isPartVisible('knobs') &&
      !locked && {
        id: 'knobs',
        label: 'More settings',
        panel: <LazyPanel tab="knobs" knobs={secondaryKnobs} />,
      },
  ];
  return tabs.filter((tab) => tab !== false);
}
