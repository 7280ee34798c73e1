/** Replication in detail, for puzzles: three servers above their logs, and the entry in each message. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, View } from '#/engine/sim';
import { getLog } from '../cluster-state';
import { getEntryId } from '../commit';
import { LOG } from '../disk';
import { getCommits } from '../safety';
import { INITIAL_VALUE } from '../state';
import type { LogEntry, RaftMessages } from '../types';
import { describeElection, type ServerEvent, toServerEvent } from './describe-election';
import { drawOutcome, logScene } from './log-scene';
import { drawCornerServer, drawServerMessage, isQuietLink, SERVER_BODY } from './triangle';

const isPizza = ({ value }: LogEntry) => value === 'pizza';
const formatEntry = (entry: LogEntry) => (isPizza(entry) ? 'the pizza' : `the no-op of term ${entry.term}`);
const findSavedWrite = ({ history }: SceneRun) =>
  history.requests.find(({ f, outcome }) => f === 'write' && outcome === 'ok');

const drawEntry = (entry: LogEntry): Token => ({
  text: `${entry.f === 'no-op' ? 'no-op, ' : ''}term ${entry.term}`,
  glyph: isPizza(entry) ? 'pizza' : undefined,
  tone: 'stored',
  size: 15,
});

/** Longer logs show their last entries. */
const MAX_ENTRIES = 4;
const COLUMN_WIDTH = 108;
const ROW_HEIGHT = 26;

/** Whether a server has stored the pizza, and then replaced it. */
const hasErasedPizza = ({ history }: SceneRun, server: NodeView) =>
  !getLog(server).some(isPizza) &&
  getEffects<LogEntry | LogEntry[]>(history, LOG).some(
    ({ node, value }) => node === server.id && [value].flat().some(isPizza),
  );

/** Draws a log as a row under the servers, so that the logs can be compared entry by entry. */
function drawLog(run: SceneRun, server: NodeView, row: number): Mark[] {
  const node = server.id;
  const log = getLog(server).slice(-MAX_ENTRIES);
  const left = run.at('S1')[0] - 184;
  const y = run.at('S2')[1] + 57 + row * ROW_HEIGHT;
  const committedIds = new Set(getCommits(run.history).map(({ value }) => getEntryId(value.entry)));
  const entries = log.map((entry, column): Mark => {
    const isCommitted = committedIds.has(getEntryId(entry));
    return {
      type: 'token',
      node,
      ...drawEntry(entry),
      tone: isCommitted ? 'ok' : 'stored',
      look: isCommitted ? 'solid' : 'tint',
      width: COLUMN_WIDTH - 3,
      height: ROW_HEIGHT - 3,
      at: [left + (column + 0.5) * COLUMN_WIDTH, y],
      alt: `stores ${formatEntry(entry)}${isCommitted ? ', committed' : ''}`,
    };
  });
  const label = { type: 'text', node, size: 15 } as const;
  const marks: Mark[] = [
    { ...label, at: [left - 4, y], text: `${node}’s log`, align: 'end', alt: '' },
    ...entries,
  ];
  if (!hasErasedPizza(run, server) || log.length === MAX_ENTRIES) return marks;
  const tone = run.mark(findSavedWrite(run), 'waiting' as const);
  const text = 'pizza erased';
  return [...marks, { ...label, at: [left + log.length * COLUMN_WIDTH + 6, y], align: 'start', text, tone }];
}

function drawClient(run: SceneRun, node: string): Mark[] {
  const { at } = run;
  const name = run.getName(node);
  const side = node === 'alice' ? 1 : -1;
  const request = run.history.requests.findLast((other) => other.node === node);
  const mood = run.mark(request, 'ok') === 'ok' ? getMood(request) : 'upset';
  const marks: Mark[] = [
    { type: 'text', node, at: at(node, 0, -34), text: name, size: 15 },
    { type: 'person', node, at: at(node), name, mood, size: 50 },
  ];
  if (!request) return marks;
  const outcome = drawOutcome(run, request);
  const text = request.observation?.value === INITIAL_VALUE ? 'no order' : outcome.text;
  return [...marks, { type: 'token', node, at: at(node, 74 * side, -30), size: 15, ...outcome, text }];
}

function describeReplication({ trigger, name, before, after, previous, state }: ServerEvent): string | null {
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<RaftMessages>(trigger);
  if (kind === 'Appended') {
    if (state.role !== 'leader') return `${name} no longer leads, and ignores this answer.`;
    if (!body.success) return `${name} goes back one entry.`;
    const hasCommitted = state.commitIndex > (previous?.commitIndex ?? 0);
    if (hasCommitted) return `${name} counts two copies, and commits it.`;
    return body.matchIndex > state.commitIndex
      ? `It is from an earlier term, so ${name} waits for a copy of its no-op too.`
      : null;
  }
  const entry = kind === 'AppendEntries' && body.entries[0];
  if (!entry) return null;
  const findStored = ({ nodes }: View) =>
    nodes.filter(({ id }) => id === name).flatMap(getLog)[entry.index - 1];
  if (findStored(after)?.term !== entry.term) return `${name} refuses: it lacks the entry before this one.`;
  const replaced = findStored(before);
  return replaced && replaced.term !== entry.term
    ? `${name} replaces ${formatEntry(replaced)} with ${formatEntry(entry)}.`
    : `${name} stores ${formatEntry(entry)}.`;
}

const PERSON_BODY = { shape: 'none', size: [52, 52] } as const;

const placeNodes = (width: number, baseY: number): ReturnType<Scene['place']> => ({
  S1: { at: [width / 2, 59], ...SERVER_BODY },
  S2: { at: [48, baseY], ...SERVER_BODY },
  S3: { at: [width - 48, baseY], ...SERVER_BODY },
  alice: { at: [38, 46], ...PERSON_BODY },
  bob: { at: [width - 38, 46], ...PERSON_BODY },
});

/** For Breaks, whose sentences need `maxEntries: 1`. */
export const entryScene: Scene = {
  size: [500, 360],
  place: () => placeNodes(500, 236),
  isQuietLink,

  draw: (run) => [
    ...getRoleNodes(run.view, 'server').flatMap((server, row) => [
      ...drawCornerServer(run, server),
      ...drawLog(run, server, row),
    ]),
    ...getRoleNodes(run.view, 'client').flatMap(({ id }) => drawClient(run, id)),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'answer') return { text: 'saved', tone: 'ok', look: 'solid' };
    const entry = kind === 'AppendEntries' && body.entries[0];
    return entry ? drawEntry(entry) : drawServerMessage(message);
  },

  describeEvent(event) {
    const { trigger } = event;
    if (trigger.type === 'delivered' && trigger.kind === 'answer')
      return event.entries.some(({ type }) => type === 'completed')
        ? 'Alice is told “saved”.'
        : 'Its answer comes too late for Alice.';
    const serverEvent = toServerEvent(event);
    return serverEvent && describeElection(serverEvent, describeReplication);
  },
};

/** For runs that play in time. No messages wait on the links, so these can be shorter. */
export const compactEntryScene: Scene = {
  size: [500, 314],
  place: () => placeNodes(500, 192),
  isQuietLink(a, b) {
    const ends = [a, b];
    return isQuietLink(a, b) && !ends.includes('S1') && !(ends.includes('alice') && ends.includes('S2'));
  },
  maxBend: 8,
  draw: entryScene.draw,

  drawMessage(message, run) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'answer' && body.value === INITIAL_VALUE) return { text: 'no order', tone: 'stored' };
    if (kind === 'AppendEntries' && body.entries.length > 0 && !body.entries.some(isPizza))
      return drawEntry(body.entries.at(-1) as LogEntry);
    const token = logScene.drawMessage(message, run);
    return token?.glyph === 'pizza' ? { ...token, size: 26 } : token;
  },
};
