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
import { describeWrite, drawInnerClock, drawStoreMessage, getStored, markWrite, placeCircle } from './marks';

/** Puts the pinned timestamp at the side of the dial. */
const DIAL_PERIOD_US = 200_000;
const CENTRE_X = 210;

const getStamps = ({ history }: SceneRun) => getEffects<Stamp>(history, 'stamp');
const getOwnStamp = (run: SceneRun, replica: string) =>
  getStamps(run).findLast(({ node }) => node === replica)?.value;

/** Whether the cancellation has the earlier timestamp, once both servers have stamped a write. B wins a tie. */
function isMisordered(run: SceneRun): boolean {
  const [order, cancellation] = [getOwnStamp(run, 'A'), getOwnStamp(run, 'B')];
  if (!order || !cancellation) return false;
  return Number(hybridClock.compare(cancellation.timestamp, order.timestamp)) < 0;
}

/** Draws a server's copy of the order as one line, with the timestamp that decides its fate. */
function drawCopy(run: SceneRun, node: string, isHeldBack: boolean): Mark {
  const [stored, own] = [getStored(run, node), getOwnStamp(run, node)];
  const shown = stored ?? (isHeldBack ? own : undefined);
  const line = { type: 'text', node, at: run.at(node, 0, 25), size: 14 } as const;
  if (!shown) return { ...line, text: 'empty', isLight: true };
  const writes = run.history.operations.filter(({ f }) => f === 'write');
  const index = writes.findIndex(({ id }) => id === shown.call);
  // A copy is wrong if it lacks a later write that was harmed.
  const tone = run.mark(writes.slice(index + 1), stored ? 'stored' : 'waiting');
  const text = `${formatValue(shown.value)} ${formatStamp(shown.timestamp)}`;
  if (node !== 'B' || !own || !isMisordered(run)) return { ...line, text, tone };
  if (shown.call !== own.call) return { ...line, text: `${text} beat ${formatStamp(own.timestamp)}`, tone };
  return {
    ...line,
    type: 'token',
    height: 20,
    look: 'solid',
    text: `${text} loses`,
    tone: markWrite(run, shown.call, 'failed'),
  };
}

/** Says why a replica holds a write back. Empty if it holds none. */
export function describeWait(replica: NodeView): string {
  if (replica.timers.some(({ name }) => isCommitWaitTimer(name))) return 'waits';
  return Object.keys(getNodeState<ReplicaState>(replica)?.awaitingTimestamp ?? {}).length > 0 ? 'asks T' : '';
}

function drawReplica(run: SceneRun, replica: NodeView): Mark[] {
  const { at } = run;
  const node = replica.id;
  const wait = describeWait(replica);
  const pin = node === 'B' ? getPin(run) : undefined;
  const dish = getStored(run, node)?.value === 'ordered' ? 'pizza' : 'plate';
  const waitMarks: Mark[] = [
    { type: 'glyph', node, at: at(node, 43, -20), glyph: 'hourglass', size: 24, tone: 'waiting' },
    { type: 'text', node, at: at(node, 43, 3), text: wait, size: 14, tone: 'waiting' },
  ];
  return [
    { type: 'text', node, at: at(node, -57, -10), text: node, size: 18 },
    ...drawInnerClock({ node, at: at(node, -24, -10), size: 44, periodUs: DIAL_PERIOD_US, pin }),
    ...(wait ? waitMarks : [{ type: 'glyph', node, at: at(node, 45, -10), glyph: dish, size: 38 } as const]),
    drawCopy(run, node, wait !== ''),
  ];
}

/** Pins the order's timestamp on B's dial. With wall clocks, the cancellation wins only if B's hand has passed it. */
function getPin(run: SceneRun) {
  const stamp = getStamps(run).find(({ node }) => node === 'A')?.value.timestamp;
  if (!stamp || run.params.timestamps !== 'wall clock') return undefined;
  return {
    readingUs: stamp.l,
    text: formatStamp(stamp),
    size: 14,
    height: 18,
    tone: 'stored',
    look: 'solid',
  } as const;
}

function drawClient(run: SceneRun, node: string): Mark[] {
  const { at, mark, getName, params } = run;
  const heard = describeWrite(run, node);
  const name = node === 'shop' ? 'Cook' : 'Clerk';
  const [dx, align] = node === 'shop' ? ([-28, 'end'] as const) : ([28, 'start'] as const);
  const label = { type: 'text', node, align } as const;
  const marks: Mark[] = [
    { type: 'person', node, at: at(node), name, mood: getMood(heard?.write), size: 42 },
    { ...label, at: at(node, dx, -4), text: getName(node), size: 15 },
  ];
  if (!heard || heard.write.outcome === 'open') return marks;
  const { startedAt, endedAt, outcome } = heard.write;
  // Only a commit wait or a timestamp server makes the duration worth reading.
  const isTimed = outcome === 'ok' && (Number(params.commitWaitUs) > 0 || params.timestamps === 'oracle');
  const text = isTimed ? `done in ${formatDuration(Number(endedAt) - startedAt)}` : heard.text;
  // Never green: a write that is done may still be too slow, or lose.
  const tone = mark(heard.write, outcome === 'ok' ? 'plain' : 'failed');
  return [...marks, { ...label, at: at(node, dx, 14), text, size: 14, tone, isLight: true }];
}

/** The bank is outside the system, so it is no node, and no timestamp passes through it. */
function drawBank({ at, history }: SceneRun): Mark[] {
  const [[left, y], [right]] = [at('shop', 30, -8), at('bank', -30)];
  const isRejected = history.requests.some(({ node }) => node === 'bank');
  const text = isRejected ? 'Bank says no' : 'Bank';
  return [
    { type: 'glyph', at: [CENTRE_X, y], glyph: 'card', size: 36 },
    ...(isRejected
      ? [{ type: 'glyph', at: [CENTRE_X + 13, y - 7], glyph: 'cross', size: 18, tone: 'failed' } as const]
      : []),
    { type: 'text', at: [CENTRE_X, y + 22], text, size: 14, isLight: true },
    { type: 'arrow', at: [left, y], to: [CENTRE_X - 25, y] },
    { type: 'arrow', at: [CENTRE_X + 27, y], to: [right, y] },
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

const placeServer = (x: number): NodePlace => ({ at: [x, 60], shape: 'box', size: [144, 78] });
const placePerson = (x: number): NodePlace => placeCircle([x, 197], 40, 'none');

export const orderScene: Scene = {
  size: [420, 220],
  maxBend: 8,
  place: () => ({
    A: placeServer(74),
    B: placeServer(346),
    time: placeCircle([CENTRE_X, 142], 26),
    shop: placePerson(124),
    bank: placePerson(296),
  }),

  draw: (run) => [...run.view.nodes.flatMap((node) => drawNode(run, node)), ...drawBank(run)],
  drawMessage: drawStoreMessage,
  isQuietLink: (a, b) => a === 'time' || b === 'time',
};
