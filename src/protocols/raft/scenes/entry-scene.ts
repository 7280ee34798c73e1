/** Replication in detail, for puzzles: three servers with their logs beside them, and the entry in each message. */

import type { Mark, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, View } from '#/engine/sim';
import { getLog } from '../cluster-state';
import { getEntryId } from '../commit';
import { LOG } from '../disk';
import { getCommits } from '../safety';
import type { LogEntry, RaftMessages } from '../types';
import { describeElection, type ServerEvent, toServerEvent } from './describe-election';
import {
  drawCornerPerson,
  drawCornerServer,
  drawServerMessage,
  isQuietLink,
  placeTriangle,
  TRIANGLE_SIZE,
} from './triangle';

const isPizza = ({ f }: LogEntry) => f === 'write';
const formatEntry = (entry: LogEntry) => (isPizza(entry) ? 'the pizza' : `the entry of term ${entry.term}`);
const findSavedWrite = ({ history }: SceneRun) => history.requests.find(({ outcome }) => outcome === 'ok');

const drawEntry = (entry: LogEntry): Token => ({
  text: String(entry.term),
  glyph: isPizza(entry) ? 'pizza' : undefined,
  tone: 'stored',
  size: 17,
});

const LEGEND = ['Log: each entry’s term', 'Green: committed'];
const ENTRY_GAP = 3;
const getEntryWidth = (entry: LogEntry) => (isPizza(entry) ? 56 : 34);

/** Returns the left end of a server's log. */
function placeLog({ at }: SceneRun, server: NodeView): Point {
  if (server.id === 'S1') return at('S1', 38, -58);
  if (server.id === 'S2') return at('S2', -44, 60);
  const width = getLog(server).reduce((sum, entry) => sum + getEntryWidth(entry) + ENTRY_GAP, 0);
  return at('S3', 46 - width, 60);
}

/** Whether a server has stored the pizza, and then replaced it. */
const hasErasedPizza = ({ history }: SceneRun, server: NodeView) =>
  !getLog(server).some(isPizza) &&
  getEffects<LogEntry | LogEntry[]>(history, LOG).some(
    ({ node, value }) => node === server.id && [value].flat().some(isPizza),
  );

function drawLog(run: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const [left, y] = placeLog(run, server);
  const committedIds = new Set(getCommits(run.history).map(({ value }) => getEntryId(value.entry)));
  let x = left;
  const entries = getLog(server).map((entry): Mark => {
    const width = getEntryWidth(entry);
    const centre: Point = [x + width / 2, y];
    x += width + ENTRY_GAP;
    const isCommitted = committedIds.has(getEntryId(entry));
    return {
      type: 'token',
      node,
      ...drawEntry(entry),
      tone: isCommitted ? 'ok' : 'stored',
      look: isCommitted ? 'solid' : 'tint',
      width,
      height: 28,
      at: centre,
      alt: `stores ${formatEntry(entry)}${isCommitted ? ', committed' : ''}`,
    };
  });
  if (!hasErasedPizza(run, server)) return entries;
  const tone = run.mark(findSavedWrite(run), 'waiting' as const);
  return [
    ...entries,
    { type: 'text', node, at: [left, y + 26], align: 'start', text: 'pizza erased', size: 15, tone },
  ];
}

function drawAlice(run: SceneRun): Mark[] {
  const write = findSavedWrite(run);
  return write
    ? drawCornerPerson(run, 'alice', 'pleased', { text: 'saved', tone: run.mark(write, 'ok') })
    : drawCornerPerson(run, 'alice', 'waiting', { text: 'waiting', tone: 'waiting' });
}

function describeReplication({ trigger, name, before, after, previous, state }: ServerEvent): string | null {
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<RaftMessages>(trigger);
  if (kind === 'Appended') {
    if (state.role !== 'leader') return `${name} no longer leads, and ignores this answer.`;
    if (!body.success) return `${name} goes back one entry.`;
    const hasCommitted = state.commitIndex > (previous?.commitIndex ?? 0);
    return hasCommitted ? `${name} counts two copies.` : `${name} notes the copy.`;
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

/** Needs `maxEntries: 1`, and has room for three entries per log. */
export const entryScene: Scene = {
  size: TRIANGLE_SIZE,
  place: placeTriangle,
  isQuietLink,

  draw: (run) => [
    ...getRoleNodes(run.view, 'server').flatMap((server) => [
      ...drawCornerServer(run, server),
      ...drawLog(run, server),
    ]),
    ...drawAlice(run),
    ...LEGEND.map(
      (text, i): Mark => ({
        type: 'text',
        at: run.at('S1', 62, -26 + 19 * i),
        text,
        size: 15,
        align: 'start',
        isLight: true,
      }),
    ),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'answer') return { text: 'saved', tone: 'ok', look: 'solid' };
    if (kind === 'AppendEntries' && body.entries[0])
      return { ...drawEntry(body.entries[0]), text: `copy ${body.entries[0].term}`, size: 15 };
    if (kind === 'RequestVote') return { text: 'vote for me?', tone: 'waiting', size: 15 };
    return drawServerMessage(message);
  },

  describeEvent(event) {
    const { trigger } = event;
    if (trigger.type === 'delivered' && trigger.kind === 'answer') return 'Alice is told “saved”.';
    const serverEvent = toServerEvent(event);
    return serverEvent && describeElection(serverEvent, describeReplication);
  },
};
