/** The scene of the cancelled order: the cause travels through the bank, while the timestamps come from two clocks. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, NodePlace, Scene, SceneRun } from '#/engine/contracts/scene';
import { getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { hybridClock, type NodeView } from '#/engine/sim';
import { formatDuration, formatValue } from '#/engine/text';
import { isCommitWaitTimer, type ReplicaState } from '../replica';
import { formatStamp } from '../timestamp';
import type { Stamp } from '../types';
import { describeWrite, drawClock, drawStoreMessage, getStored, markWrite, placeCircle } from './marks';

/** Puts the pinned timestamp at the side of the dial, clear of the tag below it. */
const DIAL_PERIOD_US = 200_000;
const DIAL_SIZE = 54;
const CENTRE_X = 212;
/** The two copies of the order stand side by side, so that their timestamps can be compared. */
const ROWS = { stamp: 98, plate: 142, value: 172 };

const getStamps = ({ history }: SceneRun) => getEffects<Stamp>(history, 'stamp');
const getOwnStamp = (run: SceneRun, replica: string) =>
  getStamps(run).findLast(({ node }) => node === replica)?.value;
/** Returns -1 for the left half of the stage, and 1 for the right. */
const getSide = ({ at }: SceneRun, node: string) => Math.sign(at(node)[0] - CENTRE_X);
const getPlateX = (run: SceneRun, replica: string) => CENTRE_X + 52 * getSide(run, replica);

/** Says why a replica holds a write back. Empty if it holds none. */
function describeWait(replica: NodeView): string {
  if (replica.timers.some(({ name }) => isCommitWaitTimer(name))) return 'waiting…';
  return Object.keys(getNodeState<ReplicaState>(replica)?.awaitingTimestamp ?? {}).length > 0 ? 'asks T' : '';
}

/** Returns the server whose own write has the later timestamp, once both have stamped one. B wins a tie. */
function findWinner(run: SceneRun): string | undefined {
  const [order, cancellation] = [getOwnStamp(run, 'A'), getOwnStamp(run, 'B')];
  if (!order || !cancellation) return undefined;
  return Number(hybridClock.compare(cancellation.timestamp, order.timestamp)) < 0 ? 'A' : 'B';
}

/** Returns the words after a copy's timestamp, which compare it with that of the other write. */
function describeVerdict(run: SceneRun, node: string, isOwn: boolean): string {
  const [own, winner] = [getOwnStamp(run, node), findWinner(run)];
  if (!own || !winner) return '';
  if (isOwn) return winner === node ? ' wins' : ' loses';
  return node === 'B' && winner === 'A' ? ` beat ${formatStamp(own.timestamp)}` : '';
}

/** Draws a server's copy of the order: a pizza, which a cancellation bars, and the timestamp that decides its fate. */
function drawCopy(run: SceneRun, node: string, isHeldBack: boolean): Mark[] {
  const x = getPlateX(run, node);
  const [stored, own] = [getStored(run, node), getOwnStamp(run, node)];
  const shown = stored ?? (isHeldBack ? own : undefined);
  const thing = { type: 'glyph', node, at: [x, ROWS.plate] } as const;
  const label = { type: 'text', node, at: [x, ROWS.value], size: 14 } as const;
  if (!shown)
    return [
      { ...thing, glyph: 'plate', size: 54 },
      { ...label, text: `empty at ${node}`, isLight: true },
    ];
  const writes = run.history.operations.filter(({ f }) => f === 'write');
  const index = writes.findIndex(({ id }) => id === shown.call);
  // A copy is wrong if it lacks a later write that was harmed.
  const tone = run.mark(writes.slice(index + 1), stored ? 'stored' : 'waiting');
  const [value, stamp] = [formatValue(shown.value), formatStamp(shown.timestamp)];
  const isOwn = shown.call === own?.call;
  const isMisordered = node === 'B' && findWinner(run) === 'A';
  const verdict = describeVerdict(run, node, isOwn);
  const isBlamed = isOwn && isMisordered;
  const stampTone = isBlamed ? markWrite(run, shown.call, 'failed') : tone;
  const line = { type: 'text', node, tone: stampTone, isInverse: isBlamed } as const;
  return [
    { ...thing, glyph: 'pizza', size: value === 'cancelled' ? 30 : 42 },
    ...(value === 'cancelled' ? [{ ...thing, glyph: 'no-entry', size: 44 } as const] : []),
    {
      type: 'token',
      node,
      at: [x, ROWS.stamp],
      width: 92,
      height: 38,
      tone: stampTone,
      look: isBlamed ? 'solid' : 'outline',
      ...(isOwn && { tail: run.at(node) }),
    },
    { ...line, at: [x, ROWS.stamp - 9], text: 'timestamp', size: 14, isLight: true },
    { ...line, at: [x, ROWS.stamp + 8], text: `${stamp}${verdict}`, size: 15 },
    { ...label, text: value, tone },
  ];
}

function drawReplica(run: SceneRun, replica: NodeView): Mark[] {
  const node = replica.id;
  const timer = replica.timers.find(({ name }) => isCommitWaitTimer(name));
  const [x, y] = run.at(node, 56 * getSide(run, node), 33);
  const wait = describeWait(replica);
  const marks: Mark[] = [
    ...drawClock(run, node, DIAL_SIZE, DIAL_PERIOD_US, {
      name: `Server ${node}`,
      nameAt: [x, y],
      pin: node === 'B' ? getPin(run) : undefined,
    }),
    ...drawCopy(run, node, timer !== undefined),
  ];
  if (wait) marks.push({ type: 'text', node, at: [x, y + 17], size: 14, tone: 'waiting', text: wait });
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
  const { at, mark, getName, params } = run;
  const heard = describeWrite(run, node);
  const name = node === 'shop' ? 'Cook' : 'Clerk';
  const marks: Mark[] = [
    { type: 'person', node, at: at(node), name, mood: getMood(heard?.write), size: 48 },
    { type: 'text', node, at: at(node, 56 * getSide(run, node), 14), text: getName(node), size: 15 },
  ];
  if (!heard || heard.write.outcome === 'open') return marks;
  const { startedAt, endedAt, outcome } = heard.write;
  // Only a commit wait or a timestamp server makes the duration worth reading.
  const isTimed = outcome === 'ok' && (Number(params.commitWaitUs) > 0 || params.timestamps === 'oracle');
  const text = isTimed ? `done in ${formatDuration(Number(endedAt) - startedAt)}` : heard.text;
  // Never green: a write that is done may still be too slow, or lose.
  const tone = mark(heard.write, outcome === 'ok' ? 'plain' : 'failed');
  return [...marks, { type: 'text', node, at: at(node, 0, 32), text, size: 14, tone, isLight: true }];
}

/** The bank is outside the system, so it is no node, and no timestamp passes through it. */
function drawBank({ at, history }: SceneRun): Mark[] {
  const [[left, y], [right]] = [at('shop', 34, 8), at('bank', -34)];
  const isRejected = history.requests.some(({ node }) => node === 'bank');
  const text = isRejected ? 'Bank rejects card' : 'Bank';
  return [
    { type: 'glyph', at: [CENTRE_X, y], glyph: 'card', size: 42 },
    ...(isRejected
      ? [{ type: 'glyph', at: [CENTRE_X + 17, y - 7], glyph: 'cross', size: 24, tone: 'failed' } as const]
      : []),
    { type: 'text', at: [CENTRE_X, y + 24], text, size: 14, isLight: true },
    { type: 'arrow', at: [left, y], to: [CENTRE_X - 28, y] },
    { type: 'arrow', at: [CENTRE_X + 32, y], to: [right, y] },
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

const placePerson = (x: number): NodePlace => placeCircle([x, 190], 48, 'none');

export const orderScene: Scene = {
  size: [424, 230],
  maxBend: 8,
  place: () => ({
    A: placeCircle([90, 49], DIAL_SIZE),
    B: placeCircle([334, 49], DIAL_SIZE),
    time: placeCircle([CENTRE_X, 13], 26),
    shop: placePerson(90),
    bank: placePerson(334),
  }),

  draw: (run) => [...run.view.nodes.flatMap((node) => drawNode(run, node)), ...drawBank(run)],
  drawMessage: drawStoreMessage,
  isQuietLink: (a, b) => a === 'time' || b === 'time',
};
