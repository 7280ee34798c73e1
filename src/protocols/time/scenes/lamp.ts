/** The scene of the lamp: two clocks with a copy each, above a ruler on which the writes land by their timestamps. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatValue } from '#/engine/text';
import { getCells } from '../replica';
import { formatStamp, isSupersededBy } from '../timestamp';
import type { Cell, Stamp, TimeDisk, TimeMessages } from '../types';
import {
  describeChoice,
  describeWrite,
  drawClock,
  drawStoreMessage,
  getStored,
  markStored,
  markWrite,
  placeCircle,
} from './marks';

const REPLICAS = ['A', 'B'];
const DIAL_PERIOD_US = 1_000_000;

const getDialSize = (pick: SceneRun['pick']) => pick(116, 80);

function drawReplica(run: SceneRun, node: string): Mark[] {
  const { at, pick } = run;
  const outward = node === 'A' ? -1 : 1;
  const stored = getStored(run, node);
  const choice = describeChoice(run, node);
  const [x, y] = pick(at(node, 142 * outward, -12), at(node, 20 * outward, 118));
  const marks: Mark[] = [
    ...drawClock(run, node, getDialSize(pick), DIAL_PERIOD_US, { name: `Replica ${node}` }),
    {
      type: 'glyph',
      node,
      at: [x, y],
      size: pick(104, 60),
      count: stored ? 1 : 0,
      glyph: stored?.value === 'on' ? 'lamp-on' : 'lamp-off',
    },
    {
      type: 'text',
      node,
      at: [x, y + pick(70, 42)],
      size: pick(20, 16),
      tone: markStored(run, node),
      text: stored ? `${formatValue(stored.value)} ${formatStamp(stored.timestamp)}` : 'empty',
    },
  ];
  if (choice) {
    const bubbleAt = pick(at(node, 40 * outward, 100), at(node, -6 * outward, 66));
    marks.push({ type: 'token', node, at: bubbleAt, tail: at(node), size: pick(17, 14), ...choice });
  }
  return marks;
}

/** @param captionDx Moves the caption sideways, away from a neighbour's. */
function drawClient(run: SceneRun, node: string, captionDx: number): Mark[] {
  const { at, pick } = run;
  const name = run.getName(node);
  const heard = describeWrite(run, node);
  return [
    {
      type: 'person',
      node,
      at: at(node),
      name,
      mood: getMood(heard?.write),
      size: pick(68, 56),
    },
    {
      type: 'text',
      node,
      at: at(node, heard ? captionDx : 0, pick(44, 38)),
      size: pick(18, 15),
      text: heard ? `${name}: “${formatValue(heard.write.value)}”, ${heard.text}` : name,
    },
  ];
}

/** Places the last two writes in the order of their timestamps. Their distance grows with the difference. */
function drawRuler(run: SceneRun): Mark[] {
  const { at, pick, history } = run;
  const [centre, y] = [pick(380, 180), pick(340, 352)];
  const reach = pick(340, 172);
  const stamps = getEffects<Stamp>(history, 'stamp');
  const [firstCall, secondCall] = [...new Set(stamps.map(({ value }) => value.call))].slice(-2);
  const first = stamps.find(({ value }) => value.call === firstCall);
  const second = stamps.findLast(({ value }) => value.call === secondCall);
  const differenceMs = first && second ? (second.value.timestamp.l - first.value.timestamp.l) / 1000 : 0;
  const countDifference = first && second ? second.value.timestamp.c - first.value.timestamp.c : 0;
  // In a tie, B's write wins.
  const side =
    Math.sign(differenceMs || countDifference) || (first?.node === 'B' && second?.node === 'A' ? -1 : 1);
  const isHomeB = getNodeDisk<TimeDisk>(run.view.nodes.find(({ id }) => id === 'ann')).home === 'B';
  const [home, other] = isHomeB ? (['B', 'A'] as const) : (['A', 'B'] as const);
  const dx = side * Math.min(pick(260, 124), pick(120, 92) + Math.abs(differenceMs) * pick(0.6, 0.2));
  const drawStamp = (stamp: typeof first, key: string, place: Point, replica: string): Mark =>
    stamp
      ? {
          type: 'token',
          key,
          at: place,
          size: pick(19, 15),
          look: 'solid',
          text: `${formatValue(stamp.value.value)} ${formatStamp(stamp.value.timestamp)}`,
          tone: markWrite(run, stamp.value.call, 'stored'),
        }
      : // It waits at the replica, so that it glides from there.
        { type: 'text', key, at: at(replica), text: '' };
  const label = { type: 'text', size: 14, tone: 'plain', isLight: true, alt: '' } as const;
  const marks: Mark[] = [
    { type: 'arrow', at: [centre - reach, y], to: [centre + reach, y] },
    { ...label, at: [centre + reach, y + 29], text: 'the later timestamp wins', align: 'end' },
    drawStamp(first, 'first write', [centre, y], home),
    drawStamp(second, 'second write', [centre + dx, y], run.params.roundRobin ? other : home),
  ];
  if (second) {
    const top = y - pick(20, 18);
    const tone = markWrite(run, second.value.call, 'plain');
    marks.push(
      { type: 'arrow', at: [centre + 12 * side, top], to: [centre + dx, top], bend: -16 * side, tone },
      { ...label, at: [centre + dx / 2 + 6 * side, top - 28], text: 'then', tone },
    );
  }
  return marks;
}

const formatCell = ({ value, timestamp }: Cell) => `“${formatValue(value)}” (${formatStamp(timestamp)})`;

function describeEvent({ trigger, entries, before, getName }: SceneEvent): string | null {
  const node = before.nodes.find(({ id }) => id === trigger.node);
  if (!node) return null;
  const name = getName(node.id);
  const messages = entries.flatMap((entry) =>
    entry.type === 'sent' || entry.type === 'delivered' ? asMessage<TimeMessages>(entry) : [],
  );
  const write = messages.find((message) => message.kind === 'write');
  if (write && trigger.type === 'invoked')
    return `${name} sends “${formatValue(write.body.value)}” to ${getName(write.to)}.`;
  if (node.role === 'client') {
    if (trigger.type === 'timer fired') return `${name} stops waiting for an answer.`;
    const done = messages.find((message) => message.kind === 'done');
    return done && before.params.timestamps === 'hybrid'
      ? `${name} hears of timestamp ${formatStamp(done.body.clock)}.`
      : null;
  }
  // A replica passes on every write with its timestamp, even a write that it doesn't keep.
  const cell = messages.find((message) => message.kind === 'gossip')?.body.cells[''];
  if (!cell) return null;
  if (trigger.type === 'timer fired') return `${name} sends its value again.`;
  const stored = getCells(getNodeDisk(node))[''];
  const kept = isSupersededBy(stored, cell) ? undefined : stored;
  if (write) {
    const result = kept ? `but keeps ${formatCell(kept)}. It still says “done”` : 'saves it, and says “done”';
    return `${name} gives it the timestamp ${formatStamp(cell.timestamp)}, ${result}.`;
  }
  if (!stored) return `${name} saves ${formatCell(cell)}.`;
  if (stored.call === cell.call) return `${name} already has ${formatCell(cell)}.`;
  return kept
    ? `${name} keeps ${formatCell(kept)}, and throws ${formatCell(cell)} away.`
    : `${name} replaces ${formatCell(stored)} with ${formatCell(cell)}.`;
}

export const lampScene: Scene = {
  place: (pick) => ({
    A: placeCircle(pick([206, 96], [62, 76]), getDialSize(pick)),
    B: placeCircle(pick([554, 96], [298, 76]), getDialSize(pick)),
    ann: placeCircle(pick([380, 212], [180, 218]), pick(60, 48), 'none'),
  }),

  draw: (run) => [
    ...REPLICAS.flatMap((replica) => drawReplica(run, replica)),
    ...drawClient(run, 'ann', 0),
    ...drawRuler(run),
  ],

  drawMessage(message, run) {
    const { kind, body } = asMessage<TimeMessages>(message);
    return kind === 'done' && run.params.timestamps === 'hybrid'
      ? { text: `done ${formatStamp(body.clock)}`, tone: 'ok' }
      : drawStoreMessage(message, run);
  },

  describeEvent,
};

/** Ann writes at A, and Bob at B. */
export const sharedLampScene: Scene = {
  ...lampScene,
  place: (pick, ...rest) => ({
    ...lampScene.place(pick, ...rest),
    ann: placeCircle(pick([342, 212], [136, 218]), pick(60, 48), 'none'),
    bob: placeCircle(pick([418, 212], [224, 218]), pick(60, 48), 'none'),
  }),
  draw: (run) => [
    ...REPLICAS.flatMap((replica) => drawReplica(run, replica)),
    ...drawClient(run, 'ann', run.pick(-44, -22)),
    ...drawClient(run, 'bob', run.pick(44, 22)),
    ...drawRuler(run),
  ],
};
