/** The scene of log replication: five servers in a ring, two clients, and one grid with every server's log. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { Entry, NodeView, RequestRecord, View } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { getLog } from '../cluster-state';
import { getEntryId } from '../commit';
import { getTermAndVote, LOG, TERM_AND_VOTE } from '../disk';
import { type Commit, getCommits } from '../safety';
import type { ServerState } from '../state';
import type { LogEntry, RaftDisk, RaftMessages, TermAndVote } from '../types';
import { toServerEvent } from './describe-election';
import { drawSmallServer, drawVote, findElectionTimer, getLeaderTone, getTermTone } from './server-marks';

const CLIENTS = ['alice', 'bob'];
/** Longer logs show their last entries. */
const MAX_COLUMNS = 3;

const isWrite = ({ f }: LogEntry) => f === 'write';

const findRequest = ({ history }: SceneRun, client: string) =>
  history.requests.findLast(({ node, id }) => node === client && id !== null);

function describeOutcome(request: RequestRecord | undefined): string {
  if (request?.outcome !== 'ok') return 'no answer';
  return request.f === 'read' ? formatValue(request.observation?.value ?? null) : 'saved';
}

/** Draws what a client has heard so far. */
export function drawOutcome(run: SceneRun, request: RequestRecord): Token & { readonly text: string } {
  if (request.outcome === 'open') return { text: 'waiting', tone: 'waiting' };
  const text = describeOutcome(request);
  if (request.outcome !== 'ok') return { text, tone: 'failed' };
  const tone = run.mark(request, 'ok');
  if (request.f !== 'read') return { text, tone };
  return text === 'pizza' ? { text, glyph: 'pizza', tone } : { text: `read ${text}`, tone };
}

function drawClient(run: SceneRun, node: string): Mark[] {
  const { at, pick } = run;
  const request = findRequest(run, node);
  const side = node === 'alice' ? 1 : -1;
  const place = pick({ at: at(node, 0, 64) }, {
    at: at(node, 20 * side, -22),
    align: side > 0 ? 'start' : 'end',
  } as const);
  return [
    {
      type: 'person',
      node,
      at: at(node),
      name: run.getName(node),
      mood: getMood(request),
      size: pick(48, 34),
    },
    { type: 'text', node, at: at(node, 0, pick(37, 27)), text: run.getName(node), size: pick(17, 14) },
    ...(request
      ? [{ type: 'token', node, size: pick(15, 14), ...drawOutcome(run, request), ...place } as const]
      : []),
  ];
}

/**
 * Returns the votes of the latest election that its candidate's log decides, by voter: a refusal because that log is
 * behind, or a vote in spite of it.
 */
function findLogVerdicts(run: SceneRun, servers: readonly NodeView[]): ReadonlyMap<string, Token> {
  const verdicts = new Map<string, Token>();
  const getLast = (server: NodeView) => getLog(server).at(-1) ?? { term: 0, index: 0 };
  for (const candidate of servers) {
    const state = getNodeState<ServerState>(candidate);
    const timer = findElectionTimer(candidate);
    if (state?.role !== 'candidate' || !timer) continue;
    for (const entry of run.getRecentEntries(run.view.at - timer.setAt)) {
      if (entry.type !== 'sent' || entry.to !== candidate.id) continue;
      const { kind, body } = asMessage<RaftMessages>(entry);
      const voter = servers.find(({ id, status }) => id === entry.from && status === 'running');
      if (kind !== 'Vote' || body.term !== state.currentTerm || !voter) continue;
      const { currentTerm, votedFor } = getTermAndVote(getNodeDisk<RaftDisk>(voter));
      const [own, other] = [getLast(voter), getLast(candidate)];
      if (currentTerm !== body.term || (own.term - other.term || own.index - other.index) <= 0) continue;
      const lacksPizza = getLog(voter).some(isWrite) && !getLog(candidate).some(isWrite);
      if (body.voteGranted) verdicts.set(voter.id, { text: 'Yes, unchecked', tone: 'waiting' });
      else if (votedFor === '')
        verdicts.set(voter.id, { text: lacksPizza ? 'No, you lack pizza' : 'No, your log is old' });
    }
  }
  return verdicts;
}

/** On the wide stage, each server speaks on the outer side of the ring. */
const SPEECH_OFFSETS: Readonly<Record<string, Point>> = {
  S1: [128, -30],
  S2: [-64, 62],
  S3: [0, 66],
  S4: [0, 66],
  S5: [0, -64],
};

function drawLogs(run: SceneRun, servers: readonly NodeView[]): Mark[] {
  const { pick } = run;
  const { left, top, noOpWidth, writeWidth, height, gap } = pick(
    { left: 526, top: 92, noOpWidth: 66, writeWidth: 92, height: 44, gap: 4 },
    { left: 32, top: 292, noOpWidth: 52, writeWidth: 76, height: 22, gap: 2 },
  );
  const rowGap = pick(8, 2);
  const commits = new Map<string, Commit[]>();
  let committedWrite: LogEntry | undefined;
  for (const commit of getCommits(run.history)) {
    const { entry } = commit.value;
    commits.set(getEntryId(entry), [...(commits.get(getEntryId(entry)) ?? []), commit]);
    if (isWrite(entry)) committedWrite = entry;
  }
  const logs = servers.map(getLog);
  const skipped = Math.max(0, ...logs.map(({ length }) => length - MAX_COLUMNS));
  const writeIndex = (committedWrite ?? logs.flat().find(isWrite))?.index;
  const getWidth = (index: number) => (index === writeIndex ? writeWidth : noOpWidth);
  const getLeft = (index: number): number =>
    index <= skipped + 1 ? left : getLeft(index - 1) + getWidth(index - 1) + gap;
  const verdicts = findLogVerdicts(run, servers);

  const rows = servers.flatMap((server, row): Mark[] => {
    const node = server.id;
    const log = logs[row] ?? [];
    const y = top + row * (height + rowGap);
    const getBox = ({ index }: LogEntry) => {
      const width = getWidth(index);
      return {
        type: 'token',
        node,
        at: [getLeft(index) + width / 2, y],
        width,
        height,
        size: pick(16, 14),
      } as const;
    };
    const cells = log.slice(skipped).map((entry): Mark => {
      const applied = commits.get(getEntryId(entry));
      const tone: SceneTone = run.mark(applied, getTermTone(entry.term));
      return {
        ...getBox(entry),
        tone,
        text: `term ${entry.term}`,
        // Only one column has room for a drawing.
        glyph: isWrite(entry) && entry.index === writeIndex ? 'pizza' : undefined,
        look: applied ? 'solid' : 'outline',
        alt: `${isWrite(entry) ? 'pizza' : 'no-op'} of term ${entry.term}, ${applied ? '' : 'not '}committed`,
      };
    });
    const missing =
      committedWrite && committedWrite.index > Math.max(skipped, log.length) ? committedWrite : null;
    const verdict = verdicts.get(node);
    const speech = pick({ at: run.at(node, ...(SPEECH_OFFSETS[node] as Point)), tail: run.at(node) }, {
      at: [getLeft(log.length + 1) + 6, y],
      align: 'start',
      tail: [0, y],
      height,
    } as const);
    return [
      { type: 'text', node, at: [left - 18, y], text: run.getName(node), size: pick(17, 14), alt: 'log:' },
      ...cells,
      ...(missing ? [{ ...getBox(missing), look: 'ghost', alt: 'lacks pizza' } as const] : []),
      ...(verdict && pick(true, !missing)
        ? [{ type: 'token', node, size: 14, ...verdict, ...speech } as const]
        : []),
    ];
  });

  const legend = (
    [
      ['committed', 'solid'],
      ['not yet', 'outline'],
    ] as const
  ).flatMap(([text, look], i): Mark[] => {
    const [x, y] = pick<Point>([left - 20 + 130 * i, 352], [250, top + (3 + i) * (height + rowGap)]);
    return [
      { type: 'token', at: [x, y], width: 16, height: 16, look },
      { type: 'text', at: [x + 15, y], text, size: pick(15, 14), align: 'start', isLight: true, alt: '' },
    ];
  });
  const heading = skipped > 0 ? `Logs, from entry ${skipped + 1}` : 'Logs';
  const title: Mark[] = pick<Mark[]>(
    [
      { type: 'text', at: [left - 29, 22], text: heading, size: 18, align: 'start' },
      {
        type: 'text',
        at: [left - 29, 46],
        text: 'Each box is one entry',
        size: 15,
        align: 'start',
        isLight: true,
      },
    ],
    [
      {
        type: 'text',
        at: [242, top],
        text: skipped > 0 ? 'End of the logs' : heading,
        size: 15,
        align: 'start',
      },
      {
        type: 'text',
        at: [242, top + height + rowGap],
        text: '1 box = 1 entry',
        size: 14,
        align: 'start',
        isLight: true,
      },
    ],
  );
  // On the narrow stage, the voters speak where the legend stands.
  return [...rows, ...(pick(true, verdicts.size === 0) ? [...title, ...legend] : [])];
}

/** The terms whose elections are played in full. A server without a majority starts new ones for ever. */
const WATCHED_TERMS = 3;

function isLateElection(entry: Entry): boolean {
  if (entry.type === 'persisted')
    return entry.key === TERM_AND_VOTE && (entry.value as TermAndVote).currentTerm > WATCHED_TERMS;
  if (entry.type !== 'sent') return false;
  const { kind, body } = asMessage<RaftMessages>(entry);
  return (kind === 'RequestVote' || kind === 'Vote') && body.term > WATCHED_TERMS;
}

/** Leaves out late elections, entries that are sent again, and what follows the clients' last outcome or a fault. */
function omitRepetition(trace: readonly Entry[]): readonly Entry[] {
  const last = trace.findLastIndex(({ type }) => ['invoked', 'completed', 'command'].includes(type));
  const batches = new Set<string>();
  const watched = new Set<string>();
  return trace.filter((entry, i) => {
    if (entry.type === 'persisted' && entry.key === LOG) return true;
    if (isLateElection(entry)) return false;
    if (!('copy' in entry)) return i <= last;
    const message = `${entry.from} ${entry.to} ${entry.kind} ${entry.nth}`;
    if (entry.type !== 'sent' || i > last) return watched.has(message);
    const { kind, body } = asMessage<RaftMessages>(entry);
    const batch =
      kind === 'AppendEntries'
        ? `${entry.to} ${body.term} ${body.prevLogIndex} ${body.entries.length}`
        : message;
    if (batches.has(batch)) return false;
    batches.add(batch);
    watched.add(message);
    return true;
  });
}

export const logScene: Scene = {
  place(pick) {
    const server = { shape: 'circle', size: pick<Point>([72, 72], [54, 54]) } as const;
    const client = { shape: 'none', size: pick<Point>([52, 52], [36, 36]) } as const;
    return {
      S1: { at: pick([278, 66], [180, 42]), ...server },
      S2: { at: pick([146, 156], [66, 113]), ...server },
      S3: { at: pick([196, 300], [112, 239]), ...server },
      S4: { at: pick([360, 300], [248, 239]), ...server },
      S5: { at: pick([410, 156], [294, 113]), ...server },
      alice: { at: pick([50, 54], [22, 48]), ...client },
      bob: { at: pick([50, 296], [338, 48]), ...client },
    };
  },

  omitRepetition,

  describeEvent(event) {
    const serverEvent = toServerEvent(event);
    if (!serverEvent) return null;
    const { name, previous, state, before, after } = serverEvent;
    if (previous?.role === 'candidate' && state.role === 'leader')
      return `${name} gets a majority, and leads term ${state.currentTerm}.`;
    const hasPizza = ({ nodes }: View) =>
      nodes.some((node) => node.id === name && getLog(node).some(isWrite));
    return hasPizza(before) && !hasPizza(after)
      ? `${name} replaces the pizza with its leader’s entry.`
      : null;
  },

  isQuietLink: (a, b) => CLIENTS.includes(a) || CLIENTS.includes(b),

  draw(run) {
    const servers = getRoleNodes(run.view, 'server');
    return [
      ...servers.flatMap((server) => drawSmallServer(run, server, getLeaderTone(server))),
      ...CLIENTS.flatMap((client) => drawClient(run, client)),
      ...drawLogs(run, servers),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    const pizza = { glyph: 'pizza', size: 36 } as const;
    switch (kind) {
      case 'request':
        return body.f === 'read' ? { text: 'read?', tone: 'stored' } : pizza;
      case 'answer':
        if (message.to !== 'bob') return { text: 'saved', tone: 'ok', look: 'solid' };
        return body.value === 'pizza'
          ? pizza
          : { text: formatValue(body.value), tone: 'stored', look: 'solid' };
      case 'redirect':
        return { text: body.leader ? `ask ${body.leader}` : 'no leader', size: 14 };
      case 'RequestVote':
        return { text: 'vote?', tone: 'waiting', size: 14 };
      case 'Vote':
        return drawVote(body.voteGranted, 15);
      case 'AppendEntries': {
        const last = body.entries.at(-1);
        if (!last) return { glyph: 'heart', tone: getTermTone(body.term), size: 18 };
        return body.entries.some(isWrite)
          ? pizza
          : { text: `term ${last.term}`, tone: getTermTone(last.term), width: 52, height: 24, size: 14 };
      }
      case 'Appended':
        return body.success ? { tone: 'ok', size: 10 } : { tone: 'plain', look: 'outline', size: 11 };
      default:
        return null;
    }
  },
};
