import { type ReactNode, useState } from 'react';
import { formatNode } from '#/engine/presentation/labels';
import { getClockReadings, type NodeView, type View } from '#/engine/sim';
import { formatTime } from '#/engine/text';
import { usePosition } from '#/web/stage/pacing/use-position';
import { usePlayer, usePlayerState } from '#/web/stage/player-context';
import { type Column, Select, Table } from '#/web/ui';
import { formatClock, isClockSkewed } from './clock-readings';
import { formatLog } from './format-log';
import { formatSkew, summarizeValue } from './format-names';
import styles from './NodeState.module.css';

interface Field {
  readonly name: string;
  readonly value: ReactNode;
}

function FieldList({ fields }: { fields: readonly Field[] }) {
  return (
    <dl className={styles.fields}>
      {fields.map(({ name, value }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a node's timers can share a name.
        <div key={i} className={styles.field}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

type DurableValue = NodeView['durable'][string];
type TableRecord = Readonly<Record<string, unknown>>;

const isRecord = (value: unknown): value is TableRecord =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function toRows(value: DurableValue): readonly TableRecord[] {
  if (Array.isArray(value))
    return value.map((item, i) => ({ '#': i + 1, ...(isRecord(item) ? item : { value: item }) }));
  return isRecord(value)
    ? Object.entries(value).map(([name, field]) => ({ name, value: field }))
    : [{ value }];
}

/** Shows one durable value as a table, with one row per array item or object field. */
function DurableTable({ name, value }: { name: string; value: DurableValue }) {
  const rows = toRows(value);
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  const tableColumns = columns.map(
    (id): Column<TableRecord> => ({
      id,
      header: id === '#' ? 'no.' : id,
      cell: (row) => summarizeValue(row[id], 60),
      align: rows.every((row) => typeof row[id] === 'number') ? 'end' : undefined,
    }),
  );
  return (
    <Table
      caption={`On disk: ${name}`}
      columns={tableColumns.length > 0 ? tableColumns : [{ id: 'value', header: 'value', cell: () => '' }]}
      rows={rows}
      rowKey={(_, i) => i}
      empty="Nothing yet"
    />
  );
}

function formatNodeStatus(node: NodeView): string {
  if (node.status === 'crashed') return 'crashed: it has no memory, only what its disk kept';
  if (node.status === 'paused') return 'paused: messages and timers wait';
  return node.slowdown === 1 ? 'running' : `running ${node.slowdown} times slower`;
}

/** Returns a one-line summary of the clock, followed by all its readings if `isDetailed`. */
function getClockFields(node: NodeView, view: View, at: number, isDetailed: boolean): readonly Field[] {
  const interval = { from: view.at, at };
  const summary = { name: 'its clock', value: formatClock(node, interval) };
  if (!isDetailed) return [summary];
  const { wall, monotonic, offset, slewLeft } = getClockReadings(node, interval);
  const slewText = slewLeft === 0 ? 'none' : `${formatSkew(slewLeft)} to go, at ${node.slew?.ppm} ppm`;
  return [
    summary,
    { name: 'wall clock', value: formatTime(wall) },
    { name: 'monotonic clock', value: formatTime(monotonic) },
    { name: 'offset', value: `${formatSkew(offset)}: wall clock less monotonic clock` },
    { name: 'drift', value: `${node.driftPpm} ppm` },
    { name: 'slew', value: slewText },
  ];
}

function formatArmedCrash({ afterEffect, on }: NonNullable<NodeView['armed']>): string {
  const timing = afterEffect === 0 ? 'before its first effect' : `after effect ${afterEffect}`;
  return `${timing} of the next ${on ?? 'thing it handles'}`;
}

function NodeDetails({ node, view }: { node: NodeView; view: View }) {
  const { scenario, labels } = usePlayer();
  const at = usePlayerState((s) => Math.max(view.at, s.mode === 'playing' ? view.at : s.at));
  const formatAxisTime = (us: number) => formatTime(us - (scenario.tryStartUs ?? 0));
  const fields: Field[] = [
    { name: 'state', value: formatNodeStatus(node) },
    ...(node.status === 'crashed' ? [] : node.facts),
    ...(node.log ? [{ name: 'log', value: formatLog(node.log, node.status === 'crashed') }] : []),
    ...(node.open
      ? [
          {
            name: 'working on',
            value: `${labels.formatOperation(node.open)} since ${formatAxisTime(node.open.invokedAt)}`,
          },
        ]
      : []),
    ...(node.queuedCalls > 0 ? [{ name: 'calls waiting', value: String(node.queuedCalls) }] : []),
    ...(node.armed ? [{ name: 'will crash', value: formatArmedCrash(node.armed) }] : []),
    ...(node.status === 'crashed'
      ? []
      : getClockFields(node, view, at, scenario.clocks === true || isClockSkewed(node, view.at))),
    ...node.timers.map((t) => ({
      name: labels.getTimer(t.name).noun,
      value: `${labels.getTimer(t.name).firedVerb} at ${formatAxisTime(t.dueAt)}`,
    })),
  ];
  return (
    <>
      <FieldList fields={fields} />
      {Object.entries(node.durable).map(([key, value]) => (
        <DurableTable key={key} name={key} value={value} />
      ))}
    </>
  );
}

/** Shows one node's state, disk, timers and clock at the playhead. */
export function NodeState() {
  const player = usePlayer();
  usePosition();
  const view = player.view();
  const [id, setId] = useState<string>();
  const node = view.nodes.find((other) => other.id === id) ?? (view.nodes[0] as NodeView);
  const options = view.nodes.map((other) => ({
    value: other.id as string,
    label: formatNode(player.scenario, other.id),
  }));
  return (
    <div className={styles.inspector}>
      <Select label="State of" value={node.id as string} options={options} onChange={setId} />
      <NodeDetails node={node} view={view} />
    </div>
  );
}
