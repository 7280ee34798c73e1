/** Chooses the sections of the Details drawer. A section renders only while it is selected. */

import type { ReactNode } from 'react';
import { Select, Switch } from '#/web/ui';
import type { StatechartProps } from '../charts/statechart/Statechart';
import { clientLazy } from '../client-lazy';
import { KnobPanel } from '../controls/KnobPanel';
import { layOutSettings } from '../controls/settings-layout';
import type { FigurePart } from '../figure-parts';
import { formatNode } from '../format/names';
import { Inspector } from '../panels/inspector/Inspector';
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

export const preloadCharts = lazyCharts.preload;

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

function Limitations() {
  const { limitations } = useRun();
  return (
    <p className={styles.limitations}>
      <b>Limits of this model.</b> {limitations.join(' ')}
    </p>
  );
}

export interface SectionOptions {
  details: DetailsControls;
  isPartVisible: (part: FigurePart) => boolean;
  locked: boolean;
  isLab: boolean;
  /** Scrolls to the stage, for a section that plays a run on it. */
  revealStage: () => void;
}

interface Section {
  readonly id: SectionId;
  readonly label: string;
  /** Shown in a row above the content. */
  readonly controls?: ReactNode;
  readonly content: ReactNode;
}

/** Heavy traffic has charts in place of lanes. */
function getTimelineSection(run: Run, { isPartVisible, isLab }: SectionOptions): Section | false {
  if (run.isMetered)
    return isPartVisible('charts') && { id: 'timeline', label: 'Charts', content: <LazyCharts /> };
  if (run.scene.sampleEvery || !isPartVisible('timeline')) return false;
  return {
    id: 'timeline',
    label: 'Timeline',
    controls: isLab && isPartVisible('timestamps') && <TimestampControl />,
    content: (
      <div className={styles.timeline}>
        <Timeline />
      </div>
    ),
  };
}

function getStateSection(
  { scenario, statecharts }: Run,
  { details, isPartVisible }: SectionOptions,
): Section | false {
  const { nodes } = scenario;
  const node = isPartVisible('inspector') && (nodes.find(({ id }) => id === details.nodeId) ?? nodes[0]);
  const hasStatecharts = isPartVisible('statechart') && statecharts.length > 0;
  if (!node && !hasStatecharts) return false;
  return {
    id: 'state',
    label: 'State',
    controls: node && (
      <Select
        label="State of"
        value={node.id}
        options={nodes.map(({ id }) => ({ value: id, label: formatNode(scenario, id) }))}
        onChange={(nodeId) => details.update({ nodeId })}
      />
    ),
    content: (
      <>
        {node && <Inspector nodeId={node.id} />}
        {hasStatecharts && <LazyStatecharts />}
      </>
    ),
  };
}

/** Returns the sections that have something to show. */
export function getSections(run: Run, options: SectionOptions): readonly Section[] {
  const { details, isPartVisible, locked, isLab } = options;
  const { overflow } = layOutSettings(run.scenario, isLab);
  // The table is about the scripted run, and a fault in a steady run ends its script.
  const hasSettings = isPartVisible('knobs') && !locked && overflow.length > 0;
  const sections: readonly (Section | false)[] = [
    getTimelineSection(run, options),
    isPartVisible('log') && {
      id: 'events',
      label: 'Events',
      controls: (
        <Switch
          className={styles.allEvents}
          label="Show everything"
          checked={details.showsAllEvents}
          onChange={(showsAllEvents) => details.update({ showsAllEvents })}
        />
      ),
      content: <LogPanel showsAll={details.showsAllEvents} />,
    },
    getStateSection(run, options),
    isPartVisible('consistency') && {
      id: 'checks',
      label: 'Checks',
      content: (
        <>
          <PropertyList />
          {isLab && isPartVisible('model-limits') && <Limitations />}
        </>
      ),
    },
    hasSettings && { id: 'settings', label: 'More settings', content: <KnobPanel knobs={overflow} /> },
  ];
  return sections.filter((section) => section !== false);
}
