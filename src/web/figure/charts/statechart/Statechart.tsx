/** Shows a state machine of the running protocol: its diagram, its current state and its recent state changes. */

import { useMemo, useState } from 'react';
import type { MachineInstance, Statechart as StatechartDefinition } from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry, Micros, NodeId } from '#/engine/sim';
import { getPositionKey } from '#/web/player';
import { cx } from '#/web/ui';
import { formatNode } from '../../format/names';
import { formatTime } from '../../format/time';
import { useRun, useRunState } from '../../run';
import styles from './Statechart.module.css';
import { StatechartDiagram } from './StatechartDiagram';
import { layoutStatechart } from './statechart-layout';

interface StateChange {
  /** The trace entry, or null if the change was inferred from metrics. */
  readonly entry: number | null;
  /** The time of the change, or the end of its bucket if `entry` is null. */
  readonly at: Micros;
  /** Null if the previous state was evicted from the trace. */
  readonly from: string | null;
  readonly to: string;
}

/**
 * Returns up to `limit` state changes of a node's machine, latest first. For the evicted part of the trace,
 * they are inferred from `metrics`.
 */
export function getStateChanges(
  chart: StatechartDefinition,
  trace: readonly Entry[],
  node: NodeId,
  limit: number,
  metrics: Metrics | null = null,
): readonly StateChange[] {
  const [first] = trace;
  const isTraceComplete = first === undefined || first.id === 0;
  const changes = isTraceComplete ? [] : inferStateChanges(chart, metrics, node, first.at);
  let state: string | null = isTraceComplete ? chart.graph.initial : (changes.at(-1)?.to ?? null);
  for (const entry of trace) {
    if (entry.node !== node) continue;
    // A restart resets the machine.
    if (entry.type === 'restarted') state = chart.graph.initial;
    const to = chart.getStateChange(entry);
    if (to === null) continue;
    changes.push({ entry: entry.id, at: entry.at, from: state, to });
    state = to;
  }
  return changes.slice(-limit).reverse();
}

/** Infers changes from the breaker state at the end of each bucket. Finds none for other kinds of machine. */
function inferStateChanges(
  chart: StatechartDefinition,
  metrics: Metrics | null,
  node: NodeId,
  beforeUs: Micros,
): StateChange[] {
  const changes: StateChange[] = [];
  let state = chart.graph.initial;
  for (const { toUs, nodes } of metrics?.buckets ?? []) {
    if (toUs > beforeUs) break;
    const [to] = Object.values(nodes[node]?.breakers ?? {});
    if (to === undefined || to === state) continue;
    changes.push({ entry: null, at: toUs, from: state, to });
    state = to;
  }
  return changes;
}

const MAX_STATE_CHANGES = 4;

const formatInstance = (scenario: Scenario, { node, target }: MachineInstance): string =>
  target === null
    ? formatNode(scenario, node)
    : `${formatNode(scenario, node)} → ${formatNode(scenario, target)}`;

export interface StatechartProps {
  chart: StatechartDefinition;
}

export function Statechart({ chart }: StatechartProps) {
  const run = useRun();
  useRunState(getPositionKey);
  const [selected, setSelected] = useState<string | null>(null);
  const layout = useMemo(() => layoutStatechart(chart.graph), [chart]);
  const machines = chart.getInstances(run.view());
  const machine = machines.find(({ node }) => node === selected) ?? machines[0];
  if (!machine) return null;
  return (
    // biome-ignore lint/a11y/useSemanticElements: avoids duplicate landmarks across figures.
    <div role="group" aria-label={chart.title} className={styles.chart} data-part="statechart">
      <p className={styles.title}>
        {chart.title}
        {machines.length === 1 && (
          <span className={styles.instanceName}> {formatInstance(run.scenario, machine)}</span>
        )}
      </p>
      {machines.length > 1 && (
        <InstancePicker machines={machines} selected={machine} onSelect={(node) => setSelected(node)} />
      )}
      <StatechartDiagram layout={layout} state={machine.state} lastTransition={machine.lastTransition} />
      <p className={styles.description}>
        It is <strong>{machine.state}</strong>. {machine.description}
      </p>
      <StateList chart={chart} machine={machine} />
      <StateChangeList chart={chart} machine={machine} />
    </div>
  );
}

interface InstancePickerProps {
  machines: readonly MachineInstance[];
  selected: MachineInstance;
  onSelect: (node: string) => void;
}

/** Selects the node whose machine is shown. */
function InstancePicker({ machines, selected, onSelect }: InstancePickerProps) {
  const { scenario } = useRun();
  return (
    <fieldset className={styles.instances}>
      <legend className="visually-hidden">Node to show</legend>
      {machines.map((machine) => (
        <button
          key={machine.node}
          type="button"
          className={cx(styles.instance, machine === selected && styles.selected)}
          aria-pressed={machine === selected}
          onClick={() => onSelect(machine.node)}
        >
          {formatInstance(scenario, machine)}: <strong>{machine.state}</strong>
        </button>
      ))}
    </fieldset>
  );
}

/** Describes the diagram for screen readers. */
function StateList({ chart, machine }: { chart: StatechartDefinition; machine: MachineInstance }) {
  const { states, transitions } = chart.graph;
  return (
    <ul className="visually-hidden" aria-label="States and transitions">
      {states.map((state) => (
        <li key={state} aria-current={state === machine.state || undefined}>
          {state}
          {state === machine.state ? ' (now)' : ''}:{' '}
          {transitions
            .filter((transition) => transition.from === state)
            .map(({ event, guard, to }) => {
              const target = to === state ? 'it stays' : `to ${to}`;
              return `on ${event}${guard ? `, if ${guard}` : ''}, ${target}`;
            })
            .join('; ')}
          .
        </li>
      ))}
    </ul>
  );
}

function StateChangeList({ chart, machine }: { chart: StatechartDefinition; machine: MachineInstance }) {
  const run = useRun();
  const selected = useRunState((s) => s.selectedEntryId);
  const revision = useRunState((s) => s.revision);
  const { node, version, lastTransition } = machine;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `version` increases with each state change.
  const changes = useMemo(
    () => getStateChanges(chart, run.trace(), node, MAX_STATE_CHANGES, run.metrics()),
    [chart, run, node, version, lastTransition === null, revision],
  );
  if (changes.length === 0)
    return <p className={cx(styles.description, styles.stateChanges)}>No state changes yet.</p>;
  return (
    <ol className={styles.stateChanges} aria-label="State changes, latest first">
      {changes.map(({ entry, at, from, to }) => (
        <li key={entry ?? `by ${at}`}>
          <button
            type="button"
            className={styles.stateChange}
            aria-pressed={entry !== null && selected === entry}
            onClick={() => (entry === null ? run.seek(at) : run.goToEntry(entry))}
          >
            <span className={styles.time}>
              {entry === null && 'by '}
              {formatTime(at)}
            </span>{' '}
            {from === null ? `to ${to}` : `${from} → ${to}`}
          </button>
        </li>
      ))}
    </ol>
  );
}
