/** Replication in detail, for puzzles: three servers with their logs beside them, and the entry in each message. */

import type { Mark, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getRoleNodes } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { getLog } from '../cluster-state';
import type { LogEntry, RaftMessages } from '../types';
import { describeElection, type ServerEvent, toServerEvent } from './describe-election';
import { CORNERS, drawCornerServer, TRIANGLE_SIZE } from './triangle';
import { voteScene } from './vote-scene';

const isPizza = ({ f }: LogEntry) => f === 'write';
const formatEntry = (entry: LogEntry) => (isPizza(entry) ? 'the pizza' : `the entry of term ${entry.term}`);
const findSavedWrite = ({ history }: SceneRun) => history.requests.find(({ outcome }) => outcome === 'ok');

const drawEntry = (entry: LogEntry): Token => ({
  text: `T${entry.term}`,
  glyph: isPizza(entry) ? 'pizza' : undefined,
  tone: 'stored',
  size: 15,
});

const LOG_STARTS: Readonly<Record<string, Point>> = { S1: [265, 48], S2: [12, 340], S3: [298, 340] };

function drawLog(server: NodeView): Mark[] {
  const node = server.id;
  let [x, y] = LOG_STARTS[node] as Point;
  return getLog(server).map((entry) => {
    const width = isPizza(entry) ? 54 : 32;
    const centre: Point = [x + width / 2, y];
    x += width + 2;
    return {
      type: 'token',
      node,
      ...drawEntry(entry),
      width,
      height: 30,
      at: centre,
      look: 'tint',
      alt: `stores ${formatEntry(entry)}`,
    };
  });
}

function drawAlice(run: SceneRun): Mark[] {
  const node = 'alice';
  const write = findSavedWrite(run);
  return [
    { type: 'text', node, at: run.at(node, 0, -32), text: run.getName(node) },
    { type: 'glyph', node, at: run.at(node), glyph: 'user', size: 40 },
    {
      type: 'token',
      node,
      at: run.at(node, 0, 38),
      size: 15,
      text: write ? 'saved' : 'waiting',
      tone: write ? run.mark(write, 'ok') : 'waiting',
    },
  ];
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
  place: () => ({
    ...CORNERS,
    alice: { at: [42, 52], shape: 'none', size: [44, 44] },
  }),

  isQuietLink: (a, b) => a === 'alice' || b === 'alice',

  draw: (run) => [
    ...getRoleNodes(run.view, 'server').flatMap((server) => [
      ...drawCornerServer(run, server),
      ...drawLog(server),
    ]),
    ...drawAlice(run),
    {
      type: 'text',
      at: run.at('S1', 50, -44),
      text: 'Log (T1 = term 1)',
      size: 14,
      align: 'start',
      isLight: true,
    },
  ],

  drawMessage(message, run) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'answer') return { text: 'saved', tone: 'ok', look: 'solid' };
    if (kind === 'AppendEntries' && body.entries[0]) return drawEntry(body.entries[0]);
    if (kind === 'Appended' && !body.success && body.conflictIndex > 0) return { text: 'no', look: 'solid' };
    return voteScene.drawMessage(message, run);
  },

  describeEvent(event) {
    const { trigger } = event;
    if (trigger.type === 'delivered' && trigger.kind === 'answer') return 'Alice is told “saved”.';
    const serverEvent = toServerEvent(event);
    return serverEvent && describeElection(serverEvent, describeReplication);
  },

  summarize: (run) => (findSavedWrite(run) ? 'saved' : 'no answer'),
};
