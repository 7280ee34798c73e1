/** Replication in detail, for puzzles: three servers, each beside its log, whose entries have their term's colour. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { Json, NodeView, View } from '#/engine/sim';
import { getLog } from '../cluster-state';
import { getEntryId } from '../commit';
import { LOG } from '../disk';
import { getCommits, getLeaders } from '../safety';
import { INITIAL_VALUE } from '../state';
import type { LogEntry, RaftMessages } from '../types';
import { describeElection, type ServerEvent, toServerEvent } from './describe-election';
import { drawOutcome, logScene } from './log-scene';
import { drawSmallServer, getLeaderTone, getTermTone } from './server-marks';

const WIDTH = 426;
const COLUMN_WIDTH = 64;
const DISHES = ['pizza', 'sushi', 'taco'] as const;

const getDish = ({ value }: { readonly value: Json }) => DISHES.find((dish) => dish === value);
const formatEntry = (entry: LogEntry) => `the ${getDish(entry) ?? 'no-op'} of term ${entry.term}`;
const hasEntry = (log: readonly LogEntry[], { index, term }: LogEntry) => log[index - 1]?.term === term;
const isServer = (node: string) => node.startsWith('S');

/** Draws a dish or a no-op above its term, with a tick if it is committed. */
function drawEntry(node: string, entry: LogEntry, [x, y]: Point, isCommitted: boolean): Mark[] {
  const glyph = getDish(entry);
  const tone = getTermTone(entry.term);
  const box = { type: 'token', node, tone, width: COLUMN_WIDTH - 4, size: 15 } as const;
  const alt = `stores ${formatEntry(entry)}${isCommitted ? ', committed' : ''}`;
  const marks: Mark[] = [
    { ...box, at: [x, y], height: 62, look: 'tint' },
    { ...box, at: [x, y + 21], height: 20, look: 'solid', text: `term ${entry.term}`, alt },
    glyph
      ? { type: 'glyph', node, at: [x, y - 10], glyph, size: 38 }
      : { type: 'text', node, at: [x, y - 5], text: 'no-op', size: 14, tone, alt: '' },
  ];
  if (isCommitted)
    marks.push({
      ...box,
      at: [x + 22, y - 23],
      width: 16,
      height: 16,
      size: 14,
      look: 'solid',
      text: '✓',
      alt: '',
    });
  return marks;
}

/** Returns a log's name, or else the order that it has lost, or the saved order that it lacks. */
function getLogTitle(run: SceneRun, server: NodeView) {
  const node = server.id;
  const stored = getEffects<LogEntry | LogEntry[]>(run.history, LOG).flatMap((write) =>
    write.node === node ? write.value : [],
  );
  const missing = run.history.requests.filter(
    ({ f, id }) => f === 'write' && !getLog(server).some(({ call }) => call === id),
  );
  const tone = run.mark(missing, undefined);
  for (const dish of DISHES) {
    const isDish = ({ value }: { readonly value: Json }) => value === dish;
    const order = missing.find(isDish);
    if (!order) continue;
    if (stored.some(isDish)) return { text: `${node}: ${dish} erased`, tone };
    if (order.outcome === 'ok' && (tone || dish === 'pizza')) return { text: `${node}: no ${dish}`, tone };
  }
  const wins = getLeaders(run.history).filter((leader) => leader.node === node);
  return { text: `${node}’s log`, isLight: true, alt: '', tone: run.mark(wins, undefined) };
}

/** Draws the logs in rows, so that entries with the same index stand in one column. */
function drawLogs(run: SceneRun, servers: readonly NodeView[], columns: number): Mark[] {
  const logs = servers.map(getLog);
  const committedIds = new Set(getCommits(run.history).map(({ value }) => getEntryId(value.entry)));
  // An order that every disk had from the start was committed before the run.
  const isCommitted = (entry: LogEntry) =>
    committedIds.has(getEntryId(entry)) ||
    (entry.f === 'write' && !entry.call && logs.every((log) => hasEntry(log, entry)));
  // The first leader's no-op says nothing once every log has it.
  const skipped = logs.every(([first]) => first?.f === 'no-op' && first.term === 1) ? 1 : 0;
  const left = WIDTH - columns * COLUMN_WIDTH;
  return servers.flatMap((server) => {
    const node = server.id;
    const log = getLog(server).slice(skipped);
    // A longer log shows its first entries, and counts the others in its last column.
    const shown = log.length > columns ? log.slice(0, columns - 1) : log;
    const y = run.at(node)[1] + 4;
    const cells = Array.from({ length: columns }, (_, column): Mark[] => {
      const entry = shown[column];
      const at: Point = [left + (column + 0.5) * COLUMN_WIDTH, y];
      if (entry) return drawEntry(node, entry, at, isCommitted(entry));
      const text = log.length > columns ? `${log.length - shown.length} more` : undefined;
      return [
        { type: 'token', node, at, width: COLUMN_WIDTH - 4, height: 60, look: 'ghost', text, size: 14 },
      ];
    });
    const title: Mark = {
      type: 'text',
      node,
      at: [left + 2, y - 40],
      size: 14,
      align: 'start',
      ...getLogTitle(run, server),
    };
    return [title, ...cells.flat()];
  });
}

function drawClient(run: SceneRun, node: string, side: number): Mark[] {
  const { at } = run;
  const name = run.getName(node);
  const request = run.history.requests.findLast((other) => other.node === node);
  const mood = run.mark(request, 'ok') === 'ok' ? getMood(request) : 'upset';
  const marks: Mark[] = [
    { type: 'text', node, at: at(node, 0, 31 * side), text: name, size: 14 },
    { type: 'person', node, at: at(node), name, mood, size: 44 },
  ];
  if (!request) return marks;
  const outcome = drawOutcome(run, request);
  const text = request.observation?.value === INITIAL_VALUE ? 'no order' : outcome.text;
  return [
    ...marks,
    { type: 'token', node, at: at(node, 11, 53 * side), size: 14, width: 74, height: 22, ...outcome, text },
  ];
}

function describeReplication({ trigger, name, before, after, previous, state }: ServerEvent): string | null {
  if (trigger.type !== 'delivered') return null;
  const { kind, body, from } = asMessage<RaftMessages>(trigger);
  if (kind === 'Appended') {
    if (state.role !== 'leader') return `${name} no longer leads, and ignores this answer.`;
    if (!body.success) return `${name} goes back one entry, and sends that.`;
    const hasCommitted = state.commitIndex > (previous?.commitIndex ?? 0);
    if (hasCommitted) return `${name} counts two copies.`;
    return body.matchIndex > state.commitIndex
      ? `That is an earlier term, so ${name} waits for a copy of its no-op too.`
      : null;
  }
  if (kind !== 'AppendEntries') return null;
  const readLog = ({ nodes }: View) => nodes.filter(({ id }) => id === name).flatMap(getLog);
  const [entry] = body.entries;
  const isMatch = readLog(after)[body.prevLogIndex - 1]?.term === body.prevLogTerm;
  if (!entry) return `${name} ${isMatch ? 'has' : 'lacks'} ${from}’s last entry.`;
  if (!hasEntry(readLog(after), entry)) return `${name} refuses: it lacks the entry before this one.`;
  const replaced = readLog(before)[entry.index - 1];
  return replaced && replaced.term !== entry.term
    ? `${name} replaces ${formatEntry(replaced)} with ${formatEntry(entry)}.`
    : `${name} stores ${formatEntry(entry)}.`;
}

interface Layout {
  readonly height: number;
  /** How many entries of a log have room. */
  readonly columns: number;
  readonly places: Readonly<Record<string, Point>>;
  /** The servers to which each client's links are always drawn. */
  readonly contacts: Readonly<Record<string, readonly string[]>>;
}

const createScene = ({ height, columns, places, contacts }: Layout): Scene => ({
  size: [WIDTH, height],
  maxBend: 8,
  place: () =>
    Object.fromEntries(
      Object.entries(places).map(([node, at]) => [
        node,
        isServer(node) ? { at, shape: 'circle', size: [54, 54] } : { at, shape: 'none', size: [40, 40] },
      ]),
    ),
  isQuietLink: (a, b) =>
    !(isServer(a) && isServer(b)) && !contacts[a]?.includes(b) && !contacts[b]?.includes(a),

  draw(run) {
    const servers = getRoleNodes(run.view, 'server');
    return [
      ...servers.flatMap((server) =>
        drawSmallServer(run, server, getLeaderTone(server), (_, narrow) => narrow),
      ),
      ...drawLogs(run, servers, columns),
      ...getRoleNodes(run.view, 'client').flatMap(({ id }) =>
        drawClient(run, id, Math.sign(run.at(id)[1] - height / 2)),
      ),
    ];
  },

  drawMessage(message, run) {
    const { kind, body } = asMessage<RaftMessages>(message);
    const size = 14;
    if (kind === 'request' && body.f === 'write') return { glyph: getDish(body), size: 22 };
    if (kind === 'answer' && body.value === INITIAL_VALUE) return { text: 'no order', size };
    if (kind === 'RequestVote') return { text: 'vote?', size };
    const entry = kind === 'AppendEntries' && (body.entries.find(getDish) ?? body.entries[0]);
    if (entry)
      return getDish(entry)
        ? { glyph: getDish(entry), size: 22 }
        : { text: 'no-op', tone: getTermTone(entry.term), look: 'solid', size };
    const token = logScene.drawMessage(message, run);
    return token?.glyph === 'pizza' ? { ...token, size: 22 } : token;
  },
});

/** For two orders that play in time. */
export const shopScene = createScene({
  height: 246,
  columns: 2,
  places: { S1: [148, 43], S2: [258, 127], S3: [148, 211], alice: [26, 80], raj: [25, 178] },
  contacts: { alice: ['S1'], raj: ['S1', 'S3'] },
});

/** The same, with Bob beside S1 and Alice beside S2. */
export const cookScene = createScene({
  height: 290,
  columns: 2,
  places: { S1: [150, 44], S3: [258, 148], S2: [150, 252], bob: [26, 76], alice: [26, 220] },
  contacts: { bob: ['S1'], alice: ['S1', 'S2'] },
});

export const longLogsScene = createScene({
  height: 270,
  columns: 3,
  places: { S1: [110, 44], S2: [197, 139], S3: [110, 234], alice: [26, 100], bob: [26, 172] },
  contacts: { alice: ['S1'], bob: ['S1'] },
});

/** For Breaks, whose messages wait on longer links. Its sentences need `maxEntries: 1`. */
export const entryScene: Scene = {
  ...createScene({
    height: 300,
    columns: 2,
    places: { S1: [114, 44], S2: [258, 153], S3: [114, 262], alice: [26, 68], raj: [26, 232] },
    contacts: {},
  }),

  drawMessage(message, run) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'RequestVote') return { text: `vote ${message.from}?`, size: 15 };
    const token = shopScene.drawMessage(message, run);
    return kind === 'AppendEntries' && body.entries.length === 0
      ? { ...token, text: 'same log?', size: 15 }
      : token;
  },

  describeEvent(event) {
    const { trigger } = event;
    const name = event.getName(String(trigger.node));
    if (trigger.type === 'delivered' && trigger.kind === 'answer')
      return event.entries.some(({ type }) => type === 'completed')
        ? `${name} is told “saved”.`
        : `Its answer comes too late for ${name}.`;
    const serverEvent = toServerEvent(event);
    return serverEvent && describeElection(serverEvent, describeReplication);
  },
};
