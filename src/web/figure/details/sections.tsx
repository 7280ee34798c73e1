/** Chooses the sections of the Details drawer and their views. A view renders only while it is selected. */

import type { ReactNode } from 'react';
import { Switch } from '#/web/ui';
import type { StatechartProps } from '../charts/statechart/Statechart';
import { clientLazy } from '../client-lazy';
import { KnobPanel } from '../controls/KnobPanel';
import { MessageList } from '../controls/MessageList';
import { layOutSettings } from '../controls/settings-layout';
import type { FigurePart } from '../figure-parts';
import { EventTable } from '../panels/EventTable';
import { Inspector, SubjectSelect } from '../panels/inspector/Inspector';
import { LazyFailureTable } from '../panels/LazyFailureTable';
import { LogPanel } from '../panels/LogPanel';
import { type Run, useRun, useView } from '../run';
import { Timeline } from '../timeline/Timeline';
import { TimestampControl } from '../timeline/TimestampControl';
import styles from './Details.module.css';
import { PropertyList } from './PropertyList';
import type { DetailsControls, SectionId } from './use-details';

const lazyCharts = clientLazy<object>(() => import('../charts/Charts').then((m) => m.Charts));
const lazyStatechart = clientLazy<StatechartProps>(() =>
  import('../charts/statechart/Statechart').then((m) => m.Statechart),
);
const lazyConsistency = clientLazy<object>(() =>
  import('../panels/consistency/ConsistencyPanel').then((m) => m.ConsistencyPanel),
);

export const preloadCharts = lazyCharts.preload;
export const preloadConsistency = lazyConsistency.preload;

function LazyCharts() {
  const Charts = lazyCharts.useComponent();
  return Charts && <Charts />;
}

function LazyStatecharts() {
  const { statecharts } = useRun();
  const view = useView();
  const Statechart = lazyStatechart.useComponent();
  const charts = statecharts.filter((chart) => chart.getInstances(view).length > 0);
  if (charts.length === 0) return <p>With these settings, no node runs a state machine.</p>;
  return Statechart && charts.map((chart) => <Statechart key={chart.title} chart={chart} />);
}

function LazyConsistency() {
  const Panel = lazyConsistency.useComponent();
  return Panel && <Panel />;
}

function Limitations() {
  return useRun().limitations.map((sentence) => <p key={sentence}>{sentence}</p>);
}

export interface SectionOptions {
  details: DetailsControls;
  isPartVisible: (part: FigurePart) => boolean;
  locked: boolean;
  isLab: boolean;
  primaryKnobs: readonly string[] | undefined;
  savedRuns: ReactNode;
}

interface SectionView {
  readonly label: string;
  readonly content: ReactNode;
  /** Shown next to the list of views. */
  readonly controls?: ReactNode;
}

interface Section {
  readonly id: SectionId;
  readonly label: string;
  readonly views: readonly SectionView[];
}

/** Returns the sections that have something to show. */
export function getSections(run: Run, options: SectionOptions): readonly Section[] {
  const { details, isPartVisible, locked, isLab, savedRuns } = options;
  const canInjectFaults = isPartVisible('faults') && !locked;
  const { overflow } = layOutSettings(run.scenario, options.primaryKnobs, isLab);
  const createSection = (id: SectionId, label: string, ...views: (SectionView | false)[]): Section => ({
    id,
    label,
    views: views.filter((view) => view !== false),
  });
  return [
    createSection(
      'timeline',
      'Timeline',
      !run.scene.sampleEvery &&
        !run.isMetered &&
        isPartVisible('timeline') && {
          label: 'Timeline',
          content: (
            <div className={styles.timeline}>
              <Timeline />
            </div>
          ),
        },
      isPartVisible('charts') && run.isMetered && { label: 'Charts', content: <LazyCharts /> },
    ),
    createSection(
      'events',
      'Events',
      isPartVisible('log') && {
        label: 'Log',
        content: <LogPanel showsAll={details.showsAllEvents} />,
        controls: (
          <Switch
            className={styles.allEvents}
            label="Show everything"
            checked={details.showsAllEvents}
            onChange={(showsAllEvents) => details.update({ showsAllEvents })}
          />
        ),
      },
      canInjectFaults && {
        label: 'Messages',
        content: <MessageList />,
      },
    ),
    createSection(
      'state',
      'State',
      isPartVisible('inspector') && {
        label: 'Inspector',
        content: <Inspector readOnly={!canInjectFaults} />,
        controls: <SubjectSelect />,
      },
      isPartVisible('statechart') &&
        run.statecharts.length > 0 && { label: 'Statechart', content: <LazyStatecharts /> },
      isPartVisible('timestamps') && isLab && { label: 'Clocks', content: <TimestampControl /> },
    ),
    createSection(
      'checks',
      'Checks',
      isPartVisible('consistency') && { label: 'Properties', content: <PropertyList /> },
      isPartVisible('consistency') &&
        run.loadChecker !== null && {
          label: 'Consistency',
          content: <LazyConsistency />,
        },
      isPartVisible('events') && { label: 'Table', content: <EventTable /> },
      isPartVisible('model-limits') && isLab && { label: 'Limits of this model', content: <Limitations /> },
    ),
    createSection(
      'failures',
      'Failures',
      // The table is about the scripted run, and a fault in a steady run ends its script.
      canInjectFaults && !run.isEndless && { label: 'Failures', content: <LazyFailureTable /> },
    ),
    createSection('runs', 'Your runs', Boolean(savedRuns) && { label: 'Saved runs', content: savedRuns }),
    createSection(
      'settings',
      'More settings',
      isPartVisible('knobs') &&
        !locked &&
        overflow.length > 0 && { label: 'More settings', content: <KnobPanel knobs={overflow} /> },
    ),
  ].filter(({ views }) => views.length > 0);
}
