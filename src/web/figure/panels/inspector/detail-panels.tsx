/** The inspector's detail panels for a node, a link, a message and a trace entry. */

import type { ReactNode } from 'react';
import {
  type Entry,
  getClockReadings,
  getEntry,
  type LinkView,
  type MessageView,
  type NodeId,
  type NodeView,
  type View,
} from '#/engine/sim';
import { formatPercent } from '#/engine/text';
import { Button, type Column, Table } from '#/web/ui';
import { formatEntry } from '../../format/entries';
import { formatNode, summarizeValue } from '../../format/names';
import { formatSkew, formatTime } from '../../format/time';
import { useRun, useRunState } from '../../run';
import { useTimestamps } from '../../timeline/timestamps';
import { formatClock, isClockSkewed } from './clock-readings';
import { formatLog } from './format-log';
import styles from './Inspector.module.css';

interface Field {
  readonly name: string;
  readonly value: ReactNode;
}

function FieldList({ fields }: { fields: readonly Field[] }) {
  if (fields.length === 0) return null;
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
type Row = Readonly<Record<string, unknown>>;

const isRecord = (value: unknown): value is Row =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the rows of a value, and its columns in order of first appearance. */
function toTable(value: DurableValue): { rows: readonly Row[]; columns: readonly string[] } {
  const rows: Row[] = Array.isArray(value)
    ? value.map((item, i): Row => ({ '#': i + 1, ...(isRecord(item) ? item : { value: item }) }))
    : isRecord(value)
      ? Object.entries(value).map(([name, field]) => ({ name, value: field }))
      : [{ value }];
  return { rows, columns: [...new Set(rows.flatMap((row) => Object.keys(row)))] };
}

/** Shows one durable value as a table, with one row per array item or object field. */
function DurableTable({ name, value }: { name: string; value: DurableValue }) {
  const { rows, columns } = toTable(value);
  const tableColumns = columns.map(
    (id): Column<Row> => ({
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

/** Shows a node's state, durable storage, timers and clock. */
export function NodePanel({ node, view }: { node: NodeView; view: View }) {
  const { scenario, labels } = useRun();
  const at = useRunState((s) => Math.max(view.at, s.mode === 'playing' ? view.at : s.at));
  const fields: Field[] = [
    { name: 'role', value: node.role },
    { name: 'state', value: formatNodeStatus(node) },
    ...(node.status === 'crashed' ? [] : node.facts),
    ...(node.log ? [{ name: 'log', value: formatLog(node.log, node.status === 'crashed') }] : []),
    ...(node.open
      ? [
          {
            name: 'working on',
            value: `${labels.formatOperation(node.open)} since ${formatTime(node.open.invokedAt)}`,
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
      value: `${labels.getTimer(t.name).firedVerb} at ${formatTime(t.dueAt)}`,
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

/** Shows a trace entry, its time and its cause. */
export function EntryPanel({ entry }: { entry: Entry }) {
  const run = useRun();
  const { scenario } = run;
  const timestamps = useTimestamps();
  const timestamp = timestamps?.format(entry, run.trace());
  const cause = entry.cause >= 0 ? getEntry(run.trace(), entry.cause) : undefined;
  const fields: Field[] = [
    { name: 'at', value: formatTime(entry.at) },
    ...(entry.node === null || entry.local === entry.at
      ? []
      : [{ name: `clock of ${formatNode(scenario, entry.node)}`, value: formatTime(entry.local) }]),
    ...(timestamps && timestamp ? [{ name: timestamps.name, value: timestamp }] : []),
    ...('body' in entry ? [{ name: 'body', value: summarizeValue(entry.body, 120) }] : []),
  ];
  return (
    <>
      <p className={styles.sentence}>{formatEntry(entry, run)}</p>
      <FieldList fields={fields} />
      {entry.cause >= 0 && (
        <p className={styles.cause}>
          <span>
            {cause
              ? `Because: ${formatEntry(cause, run)}`
              : `Because of event ${entry.cause + 1}, which is no longer kept.`}
          </span>
          <Button onClick={() => run.goToEntry(entry.cause)}>Go there</Button>
        </p>
      )}
    </>
  );
}

function formatLatency({ latency }: LinkView['rules']): string {
  switch (latency.profile) {
    case 'constant':
      return formatTime(latency.us);
    case 'uniform':
      return `${formatTime(latency.minUs)} to ${formatTime(latency.maxUs)}`;
    case 'exponential':
      return `${formatTime(latency.minUs)} and more, ${formatTime(latency.minUs + latency.meanUs)} on average`;
    case 'long-tailed':
      return `${formatTime(latency.minUs)} and more, sometimes much more`;
  }
}

function formatBandwidth({ bandwidth }: LinkView['rules']): string {
  if (bandwidth === null) return 'no limit';
  return `${bandwidth.bytesPerSecond} bytes per second, ${bandwidth.queueLimit} may wait`;
}

const LINK_RULES: readonly { name: string; format: (link: LinkView) => string }[] = [
  { name: 'status', format: (l) => (l.cut ? 'cut' : 'connected') },
  { name: 'latency', format: (l) => formatLatency(l.rules) },
  { name: 'lost', format: (l) => formatPercent(l.rules.loss, 2) },
  { name: 'duplicated', format: (l) => formatPercent(l.rules.duplicate, 2) },
  { name: 'extra delay', format: (l) => formatTime(l.rules.delayUs) },
  { name: 'on a detour', format: (l) => formatPercent(l.rules.reorder, 2) },
  { name: 'order', format: (l) => (l.rules.fifo ? 'preserved' : 'not guaranteed') },
  { name: 'bandwidth', format: (l) => formatBandwidth(l.rules) },
];

/** Shows a link's status and current rules in each direction. */
export function LinkPanel({ a, b, view }: { a: NodeId; b: NodeId; view: View }) {
  const { scenario } = useRun();
  const directions = [
    { from: a, to: b },
    { from: b, to: a },
  ].flatMap(({ from, to }) => view.links.filter((l) => l.from === from && l.to === to));
  const [nameA, nameB] = [formatNode(scenario, a), formatNode(scenario, b)];
  return (
    <Table
      caption={`Rules of the link between ${nameA} and ${nameB}`}
      captionHidden
      columns={[
        { id: 'rule', header: 'Rule', rowHeader: true, cell: (rule) => rule.name },
        ...directions.map((direction) => ({
          id: `${direction.from} ${direction.to}`,
          header: `${formatNode(scenario, direction.from)} → ${formatNode(scenario, direction.to)}`,
          cell: (rule: (typeof LINK_RULES)[number]) => rule.format(direction),
        })),
      ]}
      rows={LINK_RULES}
      rowKey={(rule) => rule.name}
    />
  );
}

function formatMessageStatus(message: MessageView, to: string): string {
  if (message.status === 'held') return 'held in its tray';
  return message.status === 'waiting'
    ? `waiting for ${to}, which is paused`
    : `due at ${formatTime(message.arrivesAt)}`;
}

/** Shows an undelivered message: its body, send time and status. */
export function MessagePanel({ message }: { message: MessageView }) {
  const run = useRun();
  const { scenario } = run;
  const timestamps = useTimestamps();
  const sent = getEntry(run.trace(), message.entry);
  const timestamp = sent && timestamps?.format(sent, run.trace());
  const [from, to] = [formatNode(scenario, message.from), formatNode(scenario, message.to)];
  return (
    <FieldList
      fields={[
        { name: 'path', value: `${from} → ${to}` },
        { name: 'body', value: summarizeValue(message.body, 120) },
        ...(timestamps && timestamp
          ? [{ name: `carries, by the ${timestamps.name}`, value: timestamp }]
          : []),
        { name: 'sent at', value: formatTime(message.sentAt) },
        { name: 'status', value: formatMessageStatus(message, to) },
        ...(message.copy > 0
          ? [{ name: 'copy', value: `number ${message.copy + 1} of the same message` }]
          : []),
      ]}
    />
  );
}
