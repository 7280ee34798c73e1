/** The scene of the cancelled order: the cause travels through the bank, while the timestamps come from two clocks. */

import type { Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { hybridClock, type NodeView } from '#/engine/sim';
import { formatDuration, formatValue } from '#/engine/text';
import { isCommitWaitTimer, type ReplicaState } from '../replica';
import { formatStamp } from '../timestamp';
import type { Stamp } from '../types';
import {
  describeWrite,
  drawClock,
  drawStoreMessage,
  getStored,
  markStored,
  markWrite,
  placeCircle,
} from './marks';

/** Puts the pinned timestamp at the side of the dial, clear of the tag below it. */
const DIAL_PERIOD_US = 200_000;
const DIAL_SIZE = 64;
const COOK: Mark = { type: 'person', at: [212, 142], name: 'Cook', mood: 'calm', size: 42 };

const getStamps = ({ history }: SceneRun) => getEffects<Stamp>(history, 'stamp');

/** Says why a replica holds a write back. Empty if it holds none. */
function describeWait(replica: NodeView): string {
  if (replica.timers.some(({ name }) => isCommitWaitTimer(name))) return 'waiting…';
  return Object.keys(getNodeState<ReplicaState>(replica)?.awaitingTimestamp ?? {}).length > 0 ? 'asks T' : '';
}

/** Says in a sentence how the two timestamps compare, once both writes have one. */
function drawComparison(run: SceneRun): Mark[] {
  const [order, cancellation] = ['A', 'B'].map(
    (id) => getStamps(run).findLast(({ node }) => node === id)?.value,
  );
  if (!order || !cancellation) return [];
  const [first, second] = [order, cancellation].map(({ timestamp }) => formatStamp(timestamp));
  const sentences = [
    `“Cancelled” looks older, because ${second} is before ${first}.`,
    `Both are stamped ${first}, and B’s write wins a tie.`,
    order.timestamp.l === cancellation.timestamp.l
      ? '“Cancelled” is newer: same time, larger counter.'
      : `“Cancelled” is newer, because ${second} is after ${first}.`,
  ];
  const text = sentences[1 + Number(hybridClock.compare(cancellation.timestamp, order.timestamp))] ?? '';
  return [{ type: 'text', at: [212, 236], size: 15, text, tone: markWrite(run, cancellation.call, 'plain') }];
}

function drawReplica(run: SceneRun, replica: NodeView): Mark[] {
  const node = replica.id;
  const stored = getStored(run, node);
  const tone = markStored(run, node);
  const timer = replica.timers.find(({ name }) => isCommitWaitTimer(name));
  const [x, y] = run.at(node, node === 'A' ? -70 : 70, 56);
  // A write that is still hidden is drawn as an outline.
  const shown = stored ?? (timer && getStamps(run).findLast((stamp) => stamp.node === node)?.value);
  const line = { type: 'text', node, size: 15 } as const;
  const marks: Mark[] = [
    ...drawClock(run, node, DIAL_SIZE, DIAL_PERIOD_US, {
      name: `Server ${node}`,
      nameAt: [x, y - 24],
      // Once both writes have their timestamps, the readings decide nothing more.
      hasDigits: !run.hasEnded && getStamps(run).length < 2,
      pin: node === 'B' ? getPin(run) : undefined,
    }),
    {
      type: 'token',
      node,
      at: [x, y],
      width: 84,
      size: 15,
      tone,
      text: shown ? formatValue(shown.value) : 'empty',
      look: stored ? 'tint' : 'ghost',
    },
    {
      ...line,
      at: [x, y + 24],
      size: 14,
      tone,
      text: shown ? `stamped ${formatStamp(shown.timestamp)}` : '',
    },
    { ...line, at: [x, y + 43], tone: 'waiting', text: describeWait(replica) },
  ];
  if (timer) marks.push({ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
  return marks;
}

/** Pins the order's timestamp on B's dial. With wall clocks, the cancellation wins only if B's hand has passed it. */
function getPin(run: SceneRun) {
  const stamp = getStamps(run).find(({ node }) => node === 'A')?.value.timestamp;
  if (!stamp || run.params.timestamps !== 'wall clock') return undefined;
  return {
    readingUs: stamp.l,
    text: formatStamp(stamp),
    size: 14,
    height: 22,
    tone: 'stored',
    look: 'solid',
  } as const;
}

function drawClient(run: SceneRun, node: string): Mark[] {
  const { at, mark, getName } = run;
  const heard = describeWrite(run, node);
  const { startedAt = 0, endedAt = null, outcome } = heard?.write ?? {};
  const text =
    outcome === 'ok' ? `done in ${formatDuration(Number(endedAt) - startedAt)}` : (heard?.text ?? '');
  const isShop = node === 'shop';
  return [
    ...(isShop ? [{ type: 'glyph', node, at: at(node, -22), glyph: 'pizza', size: 22 } as const] : []),
    { type: 'text', node, at: at(node, isShop ? 12 : 0), text: getName(node) },
    {
      type: 'text',
      node,
      at: at(node, isShop ? -36 : 36, 30),
      text,
      size: 15,
      // Never green: a write that is done may still be too slow, or lose.
      tone: mark(heard?.write, outcome === 'ok' ? 'plain' : heard?.tone),
    },
  ];
}

/** The bank is outside the system, so it is no node, and no timestamp passes through it. */
function drawBank({ at, history }: SceneRun): Mark[] {
  const [[left, y], [right]] = [at('shop'), at('bank')];
  const centre = (left + right) / 2;
  const hasDeclined = history.requests.some(({ node }) => node === 'bank');
  const tone = hasDeclined ? 'waiting' : 'plain';
  return [
    { type: 'glyph', at: [centre, y], glyph: 'card', size: 42 },
    { type: 'text', at: [centre, y + 30], text: hasDeclined ? 'Bank rejects card' : 'Bank', size: 15 },
    { type: 'arrow', at: [left + 46, y], to: [centre - 28, y], tone },
    { type: 'arrow', at: [centre + 28, y], to: [right - 46, y], tone },
  ];
}

function drawNode(run: SceneRun, node: NodeView): Mark[] {
  const { id, role } = node;
  if (role === 'replica') return drawReplica(run, node);
  if (role === 'client') return drawClient(run, id);
  return [
    { type: 'body', node: id, tone: run.params.timestamps === 'oracle' ? 'stored' : 'plain' },
    { type: 'text', node: id, at: run.at(id), text: 'T' },
  ];
}

export const orderScene: Scene = {
  size: [424, 246],
  maxBend: 8,
  place: () => ({
    A: placeCircle([126, 55], DIAL_SIZE),
    B: placeCircle([298, 55], DIAL_SIZE),
    time: placeCircle([212, 19], 34),
    shop: { at: [126, 184], shape: 'box', size: [76, 34] },
    bank: { at: [298, 184], shape: 'box', size: [76, 34] },
  }),

  draw: (run) => [
    ...run.view.nodes.flatMap((node) => drawNode(run, node)),
    ...drawBank(run),
    ...drawComparison(run),
    COOK,
  ],
  drawMessage: drawStoreMessage,
  isQuietLink: (a, b) => a === 'time' || b === 'time',
};
