/** The scene of the cancelled order: the cause travels through the bank, while the timestamps come from two clocks. */

import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { formatDuration, formatValue } from '#/engine/text';
import { isCommitWaitTimer, type ReplicaState } from '../replica';
import { formatStamp } from '../timestamp';
import type { Stamp } from '../types';
import {
  describeChoice,
  describeWrite,
  drawClock,
  drawStoreMessage,
  getStored,
  markStored,
  placeCircle,
} from './marks';

const DIAL_PERIOD_US = 120_000;

const getDialSize = (pick: SceneRun['pick']) => pick(116, 80);
const getStamps = ({ history }: SceneRun) => getEffects<Stamp>(history, 'stamp');

/** Says why a replica holds a write back, or else how it chose between the two. */
function describeReplica(run: SceneRun, replica: NodeView) {
  const stamp = getStamps(run).findLast(({ node }) => node === replica.id);
  if (stamp && replica.timers.some(({ name }) => isCommitWaitTimer(name)))
    return { text: `Stamped ${formatStamp(stamp.value.timestamp)}. Wait…`, tone: 'waiting' } as const;
  if (Object.keys(getNodeState<ReplicaState>(replica)?.awaitingTimestamp ?? {}).length > 0)
    return { text: 'No timestamp yet', tone: 'waiting' } as const;
  return describeChoice(run, replica.id);
}

function drawReplica(run: SceneRun, replica: NodeView): Mark[] {
  const { at, pick } = run;
  const node = replica.id;
  const outward = node === 'A' ? -1 : 1;
  const stored = getStored(run, node);
  const tone = markStored(run, node);
  const speech = describeReplica(run, replica);
  const timer = replica.timers.find(({ name }) => isCommitWaitTimer(name));
  const [x, y] = pick(at(node, 158 * outward, -22), at(node, 6 * outward, -118));
  const marks: Mark[] = [
    ...drawClock(run, node, getDialSize(pick), DIAL_PERIOD_US, {
      name: `Server ${node}`,
      hasDigits: true,
      pin: node === 'B' ? getPin(run) : undefined,
    }),
    {
      type: 'token',
      node,
      at: [x, y],
      width: pick(120, 100),
      height: pick(44, 30),
      size: pick(20, 16),
      tone,
      ...(stored ? { text: formatValue(stored.value), look: 'tint' } : { text: 'empty', look: 'ghost' }),
    },
    {
      type: 'text',
      node,
      at: [x, y + pick(38, 27)],
      size: pick(17, 14),
      tone,
      text: stored ? `at ${formatStamp(stored.timestamp)}` : '',
    },
  ];
  if (timer) marks.push({ type: 'timer', node, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt });
  if (speech) {
    // On a phone there is room for only one bubble in a row.
    const bubbleAt = pick(at(node, -46 * outward, 94), at(node, -86 * outward, node === 'A' ? 78 : 110));
    marks.push({ type: 'token', node, at: bubbleAt, tail: at(node), size: pick(17, 14), ...speech });
  }
  return marks;
}

/** Pins the order's timestamp on B's dial. The cancellation wins only if B's hand has passed the pin. */
function getPin(run: SceneRun) {
  const stamp = getStamps(run).find(({ node }) => node === 'A')?.value.timestamp;
  if (!stamp || run.params.timestamps === 'oracle') return undefined;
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
  const { at, pick, mark, getName } = run;
  const heard = describeWrite(run, node);
  const { startedAt = 0, endedAt = null, outcome } = heard?.write ?? {};
  const text =
    outcome === 'ok' ? `done in ${formatDuration(Number(endedAt) - startedAt)}` : (heard?.text ?? '');
  return [
    { type: 'text', node, at: at(node), text: getName(node), size: pick(19, 16) },
    {
      type: 'text',
      node,
      at: at(node, 0, pick(42, 32)),
      text,
      size: pick(17, 14),
      tone: mark(heard?.write, heard?.tone),
    },
  ];
}

/** The bank is outside the system, so it is no node, and no timestamp passes through it. */
function drawBank({ at, pick, history }: SceneRun): Mark[] {
  const [[left, y], [right]] = [at('shop'), at('bank')];
  const centre = (left + right) / 2;
  const hasRefused = history.requests.some(({ node }) => node === 'bank');
  const drawArrow = (from: number, to: number, text: string): Mark[] => [
    { type: 'arrow', at: [from, y], to: [to, y], tone: 'waiting' },
    { type: 'text', at: [(from + to) / 2, y - 18], text: pick(text, ''), size: 16, tone: 'waiting' },
  ];
  const [gap, margin] = [pick(40, 28), pick(62, 46)];
  return [
    { type: 'glyph', at: [centre, y], glyph: 'card', size: pick(60, 42) },
    {
      type: 'text',
      at: [centre, y + pick(42, 32)],
      text: hasRefused ? pick('Bank: declined', 'Bank: no') : 'Bank',
      size: pick(17, 14),
    },
    ...(hasRefused
      ? [
          ...drawArrow(left + margin, centre - gap, 'charge the card'),
          ...drawArrow(centre + gap, right - margin, 'cancel the order'),
        ]
      : []),
  ];
}

export const orderScene: Scene = {
  place(pick) {
    const placeBox = (wide: Point, narrow: Point) =>
      ({ at: pick(wide, narrow), shape: 'box', size: pick<Point>([104, 52], [76, 38]) }) as const;
    return {
      A: placeCircle(pick([222, 138], [62, 146]), getDialSize(pick)),
      B: placeCircle(pick([538, 138], [298, 146]), getDialSize(pick)),
      time: placeCircle(pick([380, 40], [180, 34]), pick(52, 44)),
      shop: placeBox([90, 312], [62, 352]),
      bank: placeBox([670, 312], [298, 352]),
    };
  },

  draw(run) {
    const { view, at, pick, params } = run;
    const isAsked = params.timestamps === 'oracle';
    const note = isAsked ? pick('timestamps', '') : 'not used';
    return [
      { type: 'body', node: 'time', tone: isAsked ? 'stored' : 'plain' },
      { type: 'text', node: 'time', at: at('time'), text: 'T', size: pick(22, 18) },
      {
        type: 'text',
        node: 'time',
        at: at('time', 0, pick(42, 36)),
        text: note,
        size: 14,
        tone: 'plain',
        isLight: true,
      },
      ...view.nodes.flatMap((node) => (node.role === 'replica' ? drawReplica(run, node) : [])),
      ...['shop', 'bank'].flatMap((node) => drawClient(run, node)),
      ...drawBank(run),
    ];
  },

  drawMessage: drawStoreMessage,
  isQuietLink: (a, b) => a === 'time' || b === 'time',
};
