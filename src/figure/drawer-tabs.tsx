/** Chooses the tabs of a figure's drawer. A tab renders only while it is open, and most load their code then. */

import type { ChartsProps } from './charts/Charts';
import { estimateChartsHeight } from './charts/initial-charts';
import { clientLazy } from './client-lazy';
import { getPrimaryKnobs } from './controls/PrimaryControls';
import type { DrawerPanelProps } from './DrawerPanel';
import type { ConsistencyPanelProps, ConsistencyStatus } from './panels/consistency/ConsistencyPanel';
import type { DrawerTab } from './panels/Drawer';
import styles from './panels/Drawer.module.css';
import { type Run, useRun } from './run';
import { LazyTimestampControl } from './timeline/stamps/LazyTimestampControl';
import type { TimestampChoice } from './timeline/stamps/TimestampControl';
import { TimeWindowProvider } from './timeline/tape/TimeWindowProvider';
import type { VisibleTimestamps } from './timeline/tape/timestamp-context';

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
  'front',
  'tape',
  'truth',
  'charts',
  'timebar',
  'log',
  'faults',
  'knobs',
  'inspector',
  'branches',
  'events',
  'verdicts',
  'stamps',
  'trust',
] as const;
export type FigurePart = (typeof FIGURE_PARTS)[number];

interface DrawerTabOptions {
  readonly run: Run;
  readonly isShown: (part: FigurePart) => boolean;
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
  isShown,
  locked,
  primaryKnobs,
  isLab,
  ...bindings
}: DrawerTabOptions): readonly DrawerTab[] {
  const { scenario } = run;
  const primaryIds = new Set(getPrimaryKnobs(scenario, primaryKnobs).map(({ id }) => id));
  const secondaryKnobs = scenario.knobs.filter(({ id }) => !primaryIds.has(id));
  const tabs: (DrawerTab | false)[] = [
    isShown('log') && { id: 'log', label: 'Log', panel: <LazyPanel tab="log" /> },
    isShown('faults') &&
      !locked && { id: 'messages', label: 'Messages', panel: <LazyPanel tab="messages" /> },
    isShown('faults') && !locked && { id: 'links', label: 'Links', panel: <LazyPanel tab="links" /> },
    isShown('inspector') && { id: 'inspector', label: 'Inspector', panel: <LazyPanel tab="inspector" /> },
    isShown('branches') && { id: 'branches', label: 'Branches', panel: <LazyPanel tab="branches" /> },
    isShown('events') && { id: 'events', label: 'Table', panel: <LazyPanel tab="events" /> },
    run.isMetered &&
      isShown('charts') && {
        id: 'charts',
        label: 'Charts',
        panel: (
          <TimeWindowProvider>
            <LazyCharts />
          </TimeWindowProvider>
        ),
      },
    run.loadChecker !== null &&
      isShown('verdicts') && {
        id: 'verdicts',
        label: 'Consistency',
        panel: <LazyConsistency onChange={bindings.setConsistency} />,
      },
    isShown('stamps') &&
      (isLab || scenario.timestamps !== undefined) && {
        id: 'stamps',
        label: 'Clocks',
        panel: (
          <LazyTimestampControl
            kind={bindings.clock}
            onKind={bindings.setClock}
            onStamps={bindings.setTimestamps}
          />
        ),
      },
    isLab && isShown('trust') && { id: 'trust', label: 'Limits of this model', panel: <LazyFuzzReport /> },
    secondaryKnobs.length > 0 &&
      isShown('knobs') &&
      !locked && {
        id: 'knobs',
        label: 'More settings',
        panel: <LazyPanel tab="knobs" knobs={secondaryKnobs} />,
      },
  ];
  return tabs.filter((tab) => tab !== false);
}
