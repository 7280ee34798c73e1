/** Replication in detail, for puzzles and questions: each server has its log, whose entries have their term's colour. */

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
import { drawSmallServer, drawVote, getLeaderTone, getTermTone } from './server-marks';

const WIDTH = 426;
const ENTRY_HEIGHT = 58;
/** Between a log's entries, and around them. */
const GAP = 3;
const DISHES = ['pizza', 'sushi', 'taco'] as const;

const getDish = ({ value }: { readonly value: Json }) => DISHES.find((dish) => dish === value);
const formatEntry = (entry: LogEntry) => `the ${getDish(entry) ?? 'no-op'} of term ${entry.term}`;
const hasEntry = (log: readonly LogEntry[], { index, term }: LogEntry) => log[index - 1]?.term === term;
const isServer = (node: string) => node.startsWith('S');

/** Draws a dish or a no-op above its term, with a tick if it is committed. */
function drawEntry(node: string, entry: LogEntry, [x, y]: Point, width: number, isCommitted: boolean) {
  const glyph = getDish(entry);
  const tone = getTermTone(entry.term);
  const box = { type: 'token', node, tone, width, size: 15 } as const;
  const alt = `stores ${formatEntry(entry)}${isCommitted ? ', committed' : ''}`;
  const marks: Mark[] = [
    { ...box, at: [x, y], height: ENTRY_HEIGHT, look: 'tint' },
    { ...box, at: [x, y + 20], height: 18, look: 'solid', text: `term ${entry.term}`, alt },
    glyph
      ? { type: 'glyph', node, at: [x, y - 9], glyph, size: 40 }
      : { type: 'text', node, at: [x, y - 3], text: 'no-op', size: 15, tone, alt: '' },
  ];
  if (isCommitted)
    marks.push({ type: 'text', node, at: [x + 0.37 * width, y - 20], text: '✓', tone, alt: '' });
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
function drawLogs(run: SceneRun, servers: readonly NodeView[], layout: Layout): Mark[] {
  const { columns = 2, left = 218, getTitle = getLogTitle } = layout;
  const logs = servers.map(getLog);
  const committedIds = new Set(getCommits(run.history).map(({ value }) => getEntryId(value.entry)));
  // An order that every disk had from the start was committed before the run.
  const isCommitted = (entry: LogEntry) =>
    committedIds.has(getEntryId(entry)) ||
    (entry.f === 'write' && !entry.call && logs.every((log) => hasEntry(log, entry)));
  // The first leader's no-op says nothing once every log has it.
  const skipped = logs.every(([first]) => first?.f === 'no-op' && first.term === 1) ? 1 : 0;
  const width = WIDTH - GAP - left;
  const step = (width - GAP) / columns;
  return servers.flatMap((server, row) => {
    const node = server.id;
    const log = getLog(server).slice(skipped);
    // A longer log shows its first entries, and counts the others in its last column.
    const shown = log.length > columns ? log.slice(0, columns - 1) : log;
    const y = layout.isPacked ? ((row + 0.5) * layout.height) / servers.length : run.at(node)[1] + 6;
    const getCell = (column: number): Point => [left + GAP / 2 + (column + 0.5) * step, y];
    const marks: Mark[] = [
      layout.isPacked
        ? { type: 'text', node, at: [left - 14, y], size: 15, text: node, alt: '' }
        : { type: 'text', node, at: [left + 2, y - 41], size: 14, align: 'start', ...getTitle(run, server) },
      { type: 'token', node, at: [left + width / 2, y], width, height: ENTRY_HEIGHT + 2 * GAP },
      ...shown.flatMap((entry, i) => drawEntry(node, entry, getCell(i), step - GAP, isCommitted(entry))),
    ];
    const text = `${log.length - shown.length} more`;
    return shown === log ? marks : [...marks, { type: 'text', node, at: getCell(shown.length), text }];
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
  // A face is enough for waiting, and for Raj, whose order is never the one at stake.
  if (!request || request.outcome === 'open' || node === 'raj') return marks;
  const outcome = drawOutcome(run, request);
  const text = request.observation?.value === INITIAL_VALUE ? 'no order' : outcome.text;
  const place: Point = at(node, -21, 48 * side);
  return [...marks, { type: 'text', node, at: place, align: 'start', size: 15, tone: outcome.tone, text }];
}

function describeReplication({ trigger, name, before, after, previous, state }: ServerEvent): string | null {
  if (trigger.type !== 'delivered') return null;
  const { kind, body, from } = asMessage<RaftMessages>(trigger);
  if (kind === 'Appended') {
    if (state.role !== 'leader') return `${name} no longer leads, and ignores this answer.`;
    if (!body.success) return `${name} sends the missing entry.`;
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
  readonly columns?: number;
  /** Where the logs begin. */
  readonly left?: number;
  /** Stacks the logs without titles, instead of putting each beside its server. */
  readonly isPacked?: boolean;
  readonly getTitle?: typeof getLogTitle;
  readonly places: Readonly<Record<string, Point>>;
  /** The servers to which each client's links are always drawn. */
  readonly contacts?: Readonly<Record<string, readonly string[]>>;
}

const createScene = (layout: Layout): Scene => ({
  size: [WIDTH, layout.height],
  maxBend: 5,
  place: () =>
    Object.fromEntries(
      Object.entries(layout.places).map(([node, at]) => [
        node,
        isServer(node) ? { at, shape: 'circle', size: [54, 54] } : { at, shape: 'none', size: [40, 40] },
      ]),
    ),
  isQuietLink: (a, b) =>
    !(isServer(a) && isServer(b)) && !layout.contacts?.[a]?.includes(b) && !layout.contacts?.[b]?.includes(a),

  draw(run) {
    const servers = getRoleNodes(run.view, 'server');
    return [
      ...servers.flatMap((server) =>
        drawSmallServer(run, server, getLeaderTone(server), (_, narrow) => narrow),
      ),
      ...drawLogs(run, servers, layout),
      ...getRoleNodes(run.view, 'client').flatMap(({ id }) =>
        id in layout.places ? drawClient(run, id, Math.sign(run.at(id)[1] - layout.height / 2)) : [],
      ),
    ];
  },

  drawMessage(message, run) {
    const { kind, body } = asMessage<RaftMessages>(message);
    const size = 14;
    if (kind === 'Appended' || (kind === 'answer' && message.to === 'raj')) return null;
    if (kind === 'request' && body.f === 'write') return { glyph: getDish(body), size: 22 };
    if (kind === 'answer' && body.value === INITIAL_VALUE) return { text: 'no order', size };
    if (kind === 'RequestVote') return { text: 'vote?', tone: 'waiting', size };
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
  places: { S1: [174, 43], S2: [38, 126], S3: [174, 207], alice: [24, 61], raj: [40, 199] },
  contacts: { alice: ['S1'], raj: ['S3'] },
});

/** The same, with Bob beside S1 and Alice beside S2. */
export const cookScene = createScene({
  height: 344,
  places: { S1: [181, 44], S2: [38, 156], S3: [181, 296], bob: [24, 57], alice: [44, 288] },
  contacts: { bob: ['S1'], alice: ['S1', 'S2'] },
});

export const longLogsScene = createScene({
  height: 290,
  columns: 3,
  places: { S1: [174, 44], S2: [38, 146], S3: [174, 248], alice: [24, 61], bob: [44, 228] },
  contacts: { alice: ['S1'], bob: ['S1'] },
});

export const fiveLogsScene = createScene({
  height: 340,
  columns: 3,
  isPacked: true,
  places: {
    S1: [120, 50],
    S2: [34, 132],
    S3: [34, 210],
    S4: [120, 292],
    S5: [150, 171],
    alice: [24, 58],
    bob: [24, 282],
  },
  contacts: { alice: ['S1'], bob: ['S3', 'S4'] },
});

const measuredLogsScene = createScene({
  height: 270,
  columns: 3,
  left: 160,
  places: { S1: [117, 45], S2: [38, 136], S3: [117, 227] },
  getTitle: (run, server) => ({
    text: `${server.id}: length ${getLog(server).length}, last term ${getLog(server).at(-1)?.term ?? 0}`,
    tone: getLogTitle(run, server).tone,
  }),
});

/** For a run that ends on S2's vote: the two numbers of each log, and that vote. Its client needs a `host`. */
export const voteScene: Scene = {
  ...measuredLogsScene,
  draw(run) {
    const marks = measuredLogsScene.draw(run);
    const last = run.getRecentEntries(100_000).findLast((entry) => entry.type === 'delivered');
    const message = last && asMessage<RaftMessages>(last);
    if (message?.kind !== 'Vote' || message.from !== 'S2') return marks;
    const vote = drawVote(message.body.voteGranted, 20);
    return [...marks, { ...vote, type: 'token', node: 'S2', at: run.at('S2', 0, 58), tail: run.at('S2') }];
  },
};

/** For Breaks, whose messages wait on longer links. Its sentences need `maxEntries: 1`. */
export const entryScene: Scene = {
  ...createScene({
    height: 300,
    left: 224,
    places: { S1: [180, 44], S2: [38, 151], S3: [180, 258], alice: [24, 61], raj: [24, 238] },
  }),

  drawMessage(message, run) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'RequestVote') return { text: `vote ${message.from}?`, tone: 'waiting', size: 15 };
    if (kind === 'Appended') return logScene.drawMessage(message, run);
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
