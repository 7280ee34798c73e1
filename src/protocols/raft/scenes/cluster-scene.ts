/** The scene of any cluster: its servers in a ring, up to two clients, and each server's log as it knows it. */

import { getMood } from '#/engine/contracts/mood';
import {
  getRingPoint,
  type Mark,
  type NodePlace,
  type Point,
  type Scene,
  type SceneRun,
  type Token,
} from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { NodeView, RequestRecord } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { getLog } from '../cluster-state';
import { formatCommand } from '../describe';
import type { ServerState } from '../state';
import type { LogEntry, RaftDisk, RaftMessages } from '../types';
import { drawSmallServer, drawVote } from './server-marks';

const MIN_COLUMNS = 6;
const MAX_COLUMNS = 12;
const MAX_TEXT_LENGTH = 9;

const shorten = (text: string) =>
  text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH - 1)}…` : text;

function drawOutcome(run: SceneRun, request: RequestRecord): Token & { readonly text: string } {
  const { f, outcome, observation } = request;
  if (outcome === 'open') return { text: 'waiting', tone: run.mark(request, 'waiting') };
  if (outcome !== 'ok')
    return { text: outcome === 'failed' ? 'failed' : 'no answer', tone: run.mark(request, 'failed') };
  const text = f === 'read' ? shorten(formatValue(observation?.value ?? null)) : 'done';
  return { text, tone: run.mark(request, 'ok') };
}

function drawClient(run: SceneRun, { id: node }: NodeView, isFirst: boolean): Mark[] {
  const { at, pick } = run;
  const request = run.history.requests.findLast((other) => other.node === node && other.id !== null);
  const place = pick({ at: at(node, 0, 62) }, {
    at: at(node, isFirst ? 20 : -20, -8),
    align: isFirst ? 'start' : 'end',
  } as const);
  return [
    {
      type: 'person',
      node,
      at: at(node),
      name: run.getName(node),
      mood: getMood(request),
      size: pick(46, 32),
    },
    { type: 'text', node, at: at(node, 0, pick(35, 26)), text: run.getName(node), size: pick(16, 14) },
    ...(request ? [{ type: 'token', node, size: 14, ...drawOutcome(run, request), ...place } as const] : []),
  ];
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

const formatEntry = (entry: LogEntry): string =>
  entry.f === 'write' && typeof entry.value === 'string'
    ? `${entry.term} ${shorten(entry.value)}`
    : String(entry.term);

/** Estimates the width that the entries of one index need, in stage units. */
const measureColumn = (entries: readonly LogEntry[]): number =>
  Math.max(26, ...entries.map((entry) => 10 + 7.5 * formatEntry(entry).length));

/** Draws the ends of the logs, aligned by index. An entry is solid once its own server knows that it is committed. */
function drawLogs(run: SceneRun, servers: readonly NodeView[]): Mark[] {
  const { pick } = run;
  const logs = servers.map(getLog);
  const getSnapshotIndex = (server: NodeView) =>
    getNodeDisk<RaftDisk>(server).snapshot?.lastIncludedIndex ?? 0;
  const ends = servers.map((server, i) => logs[i]?.at(-1)?.index ?? getSnapshotIndex(server));
  const last = Math.max(...ends);
  const hasLongNumbers = Math.max(last, ...logs.map((log) => log.at(-1)?.term ?? 0)) > 99;
  const columns = hasLongNumbers ? MIN_COLUMNS : Math.min(MAX_COLUMNS, Math.max(MIN_COLUMNS, last));
  const first = Math.max(1, last - columns + 1);
  const [left, top, room, maxStep, rowStep] = pick(
    [512, 84, 246, 41, Math.min(46, 240 / servers.length)],
    [50, 288, 306, 35, Math.min(24, 126 / servers.length)],
  );
  // A write shows its value while there is room for that.
  const valueWidths = Array.from({ length: last - first + 1 }, (_, i) =>
    measureColumn(logs.flat().filter(({ index }) => index === first + i)),
  );
  const showsValues = sum(valueWidths) <= room;
  const widths = showsValues
    ? valueWidths
    : Array.from({ length: columns }, () => Math.min(maxStep, room / columns));
  const getWidth = (index: number) => widths[index - first] ?? 0;
  const rowTop = pick(top, 401 - rowStep * (servers.length - 0.5));
  const getX = (index: number) => left + sum(widths.slice(0, index - first)) + getWidth(index) / 2;
  const label = { type: 'text', size: 14, isLight: true, alt: '' } as const;

  const rows = servers.flatMap((server, row): Mark[] => {
    const node = server.id;
    const y = rowTop + row * rowStep;
    const commitIndex = getNodeState<ServerState>(server)?.commitIndex ?? 0;
    const cell = {
      type: 'token',
      node,
      height: rowStep - pick(6, 2),
      size: 14,
    } as const;
    const compacted = Array.from(
      { length: Math.max(0, getSnapshotIndex(server) - first + 1) },
      (_, i): Mark => ({
        ...cell,
        at: [getX(first + i), y],
        width: getWidth(first + i) - 2,
        tone: 'ok',
        look: 'tint',
        alt: 'in its snapshot',
      }),
    );
    return [
      { type: 'text', node, at: [left - 5, y], text: run.getName(node), size: 14, align: 'end', alt: 'log:' },
      ...compacted,
      ...(logs[row] ?? [])
        .filter(({ index }) => index >= first)
        .map((entry): Mark => {
          const isCommitted = entry.index <= commitIndex;
          return {
            ...cell,
            at: [getX(entry.index), y],
            width: getWidth(entry.index) - 2,
            text: showsValues ? formatEntry(entry) : String(entry.term),
            ...(isCommitted ? { tone: 'ok', look: 'solid' } : { tone: 'stored' }),
            alt: `${formatCommand(entry)} of term ${entry.term}${isCommitted ? ', committed' : ''}`,
          };
        }),
    ];
  });

  const legendY = top + servers.length * rowStep + 4;
  const legend: Mark[] = [
    { type: 'text', at: [left, 18], text: 'Logs', size: 18, align: 'start' },
    { ...label, at: [left + 50, 19], text: 'The number is the term', align: 'start' },
    ...Array.from(
      { length: widths.length },
      (_, i): Mark => ({
        ...label,
        at: [getX(first + i), top - rowStep / 2 - 9],
        text: String(first + i),
      }),
    ),
    { type: 'token', at: [left + 9, legendY], width: 16, height: 16, tone: 'ok', look: 'solid' },
    { ...label, at: [left + 24, legendY], text: 'knows that it is committed', align: 'start' },
    { ...label, at: [left, legendY + 24], text: 'Ring: time left until an election', align: 'start' },
  ];
  return [...rows, ...pick(legend, [])];
}

export const clusterScene: Scene = {
  place(pick, nodes) {
    const servers = nodes.filter(({ role }) => role === 'server');
    const centre = pick<Point>([272, 202], [180, 146]);
    const radii = pick<Point>([146, 136], [134, 96]);
    const diameter = pick(72, 54);
    const ring = servers.map(({ id }, i): [string, NodePlace] => {
      const at = getRingPoint(centre, radii, i / servers.length);
      return [id, { at, shape: 'circle', size: [diameter, diameter] }];
    });
    const clients = nodes
      .filter(({ role }) => role === 'client')
      .map(({ id }, i): [string, NodePlace] => [
        id,
        {
          at: pick([50, i === 0 ? 40 : 296], [i === 0 ? 22 : 338, 24]),
          shape: 'none',
          size: pick([50, 50], [34, 34]),
        },
      ]);
    return Object.fromEntries([...ring, ...clients]);
  },

  isQuietLink: (a, b) => [a, b].some((id) => id === 'alice' || id === 'bob'),

  draw(run) {
    const servers = getRoleNodes(run.view, 'server');
    const harmed = servers.flatMap(({ id: node }): Mark[] => {
      const tone = run.mark(
        run.history.effects.filter((effect) => effect.node === node),
        null,
      );
      return tone
        ? [{ type: 'text', node, at: run.at(node, run.pick(44, 32), -24), text: '✕', size: 22, tone }]
        : [];
    });
    return [
      ...servers.flatMap((server) => drawSmallServer(run, server)),
      ...harmed,
      ...getRoleNodes(run.view, 'client').flatMap((client, i) => drawClient(run, client, i === 0)),
      ...drawLogs(run, servers),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    const word = (text: string, tone: Token['tone'] = 'stored'): Token => ({
      text: shorten(text),
      tone,
      look: 'solid',
      size: 14,
    });
    switch (kind) {
      case 'request':
        return word(body.f === 'read' ? 'read?' : formatCommand(body));
      case 'answer':
        if (typeof body.value === 'boolean') return word(body.value ? 'done' : 'refused', 'ok');
        return word(formatValue(body.value), 'ok');
      case 'redirect':
        return { text: body.leader ? `ask ${body.leader}` : 'no leader', size: 14 };
      case 'rejection':
        return word('error', 'failed');
      case 'RequestVote':
      case 'PreVote':
        return { text: kind === 'PreVote' ? 'pre-vote?' : 'vote?', tone: 'waiting', size: 14 };
      case 'Vote':
      case 'PreVoted':
        return drawVote(body.voteGranted, 14);
      case 'AppendEntries': {
        const [entry, ...others] = body.entries;
        if (!entry) return { glyph: 'heart', tone: 'stored', size: 20 };
        return word(others.length > 0 ? `${others.length + 1} entries` : formatCommand(entry));
      }
      case 'InstallSnapshot':
        return word('snapshot');
      case 'Installed':
        return { tone: 'ok', size: 9 };
      case 'Appended':
        return body.success ? { tone: 'ok', size: 9 } : { text: 'no', size: 14 };
    }
  },
};
