/** The scene of the backup: each log line lands on a ruler by its timestamp, inside the backup or outside it. */

import type { Mark, Point, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { type HybridTimestamp, hybridClock, type Micros, type NodeView } from '#/engine/sim';
import { drawClock, placeCircle } from '../time/scenes/marks';
import { formatRoundedClock, formatStamp } from '../time/timestamp';
import type { MergedLine } from './merged-log';
import { findMissingLines, getErasedWrites, getLineWrites, mergeWrittenLines } from './spec';
import { ZERO_TIME } from './timestamps';
import type { ClockDisk, ClockMessages, ServerState } from './types';

const DIAL_PERIOD_US = 1_400_000;
/** The ends of the ruler. A timestamp beyond them stands at the end. */
const [FROM_US, UNTIL_US] = [750_000, 1_550_000];

const getDialSize = (pick: SceneRun['pick']) => pick(84, 56);
const getRowY = ({ pick }: SceneRun, step: number) => pick(242, 246) + step * pick(57, 63);
const formatReading = (l: Micros) => formatStamp({ l, c: 0 });

function getX({ pick }: SceneRun, us: Micros): number {
  const share = Math.min(1, Math.max(0, (us - FROM_US) / (UNTIL_US - FROM_US)));
  return pick(104, 78) + share * pick(540, 194);
}

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const { at, pick, params } = run;
  const node = server.id;
  const time = getNodeState<ServerState>(server)?.time;
  const clock = drawClock(run, node, getDialSize(pick), DIAL_PERIOD_US);
  if (params.timestamps !== 'hybrid' || !time?.l) return clock;
  const text = `${pick('hybrid: ', '')}${formatStamp(time)}`;
  const place = at(node, 0, pick(52, 42));
  return [
    ...clock,
    { type: 'token', node, at: place, text, size: pick(16, 14), tone: 'stored', look: 'solid' },
  ];
}

/** Lets the server that wrote last say which rule of the hybrid clock it followed. */
function drawSpeech({ at, pick, params }: SceneRun, lines: readonly MergedLine[]): Mark[] {
  const line = lines.findLast(({ step }) => step === lines.length - 1);
  if (params.timestamps !== 'hybrid' || !line?.time || line.step === 0) return [];
  const { node, clock, time } = line;
  const text =
    time.c > 0 ? `My clock said only ${formatReading(clock)}, so I add 1` : 'My clock was later, so I use it';
  const [x] = at(node);
  const place = pick<Point>([Math.min(x, 606), 171], [Math.min(x, 208), 152]);
  return [{ type: 'token', node, at: place, tail: at(node), text, size: pick(16, 14), tone: 'plain' }];
}

const findCause = (lines: readonly MergedLine[], line: MergedLine) =>
  lines.find(({ step }) => step === line.step - 1);

/** Returns the timestamp that a hybrid clock gives a line, whichever clock the run uses. */
function getHybridTime(lines: readonly MergedLine[], line: MergedLine): HybridTimestamp {
  const cause = findCause(lines, line);
  const received = cause ? getHybridTime(lines, cause) : ZERO_TIME;
  return hybridClock.local(received, { node: line.node, wall: line.clock });
}

/** Draws the outline of a line where the other kind of clock would have put it. */
function drawAlternative(
  run: SceneRun,
  line: MergedLine,
  name: string,
  time: HybridTimestamp,
  side: 1 | -1,
): Mark[] {
  const { pick } = run;
  const [x, y] = [getX(run, time.l), getRowY(run, line.step)];
  const tone = side > 0 ? 'ok' : 'plain';
  const note = {
    type: 'text',
    size: pick(16, 14),
    align: side > 0 ? 'start' : 'end',
    tone,
    isLight: side < 0,
  } as const;
  const noteX = x + side * pick(25, 17);
  return [
    { type: 'glyph', at: [x, y], glyph: 'pizza', size: pick(36, 26), count: 0, tone },
    { ...note, at: [noteX, y - 9], text: name },
    { ...note, at: [noteX, y + 9], text: formatStamp(time) },
  ];
}

function drawLine(run: SceneRun, line: MergedLine, lines: readonly MergedLine[]): Mark[] {
  const { pick, mark, history, view, params } = run;
  const cause = findCause(lines, line);
  const time = line.time ?? ZERO_TIME;
  const [x, y] = [getX(run, time.l), getRowY(run, line.step)];
  const hybridTime = getHybridTime(lines, line);
  const isTooEarly = params.timestamps !== 'hybrid' && hybridTime.l > line.clock;
  // The labels of a line that is too early leave room for its hybrid timestamp, on the right.
  const [size, gap] = [pick(36, 26), pick(25, 17) * (isTooEarly ? -1 : 1)];
  const writes = getLineWrites(history, [line]);
  const tone = mark(writes, undefined);
  const isErased = getErasedWrites(history).some((write) => writes.includes(write));
  const label = { type: 'text', size: pick(16, 14), align: isTooEarly ? 'end' : 'start' } as const;
  const marks: Mark[] = [
    { type: 'glyph', at: [x, y], glyph: 'pizza', size, count: isErased ? 0 : 1 },
    { ...label, at: [x + gap, y - 9], text: isErased ? 'erased' : line.text, tone },
    { ...label, at: [x + gap, y + 9], text: formatStamp(time), tone: tone ?? 'stored' },
  ];
  if (cause) {
    const from: Point = [getX(run, (cause.time ?? ZERO_TIME).l), getRowY(run, cause.step) + size / 2 + 2];
    const arrowTone = line.misplacedCause ? mark(writes, 'waiting') : 'plain';
    marks.push({ type: 'arrow', at: from, to: [x, y - size / 2 - 2], tone: arrowTone });
  }
  if (time.l > line.clock)
    marks.unshift(...drawAlternative(run, line, 'by clock', { l: line.clock, c: 0 }, -1));
  if (isTooEarly && (lines.length === view.nodes.length || run.hasEnded))
    marks.unshift(...drawAlternative(run, line, 'hybrid', hybridTime, 1));
  return marks;
}

/** Names the steps that never happened, in their rows. */
function drawMissing(run: SceneRun, lineCount: number): Mark[] {
  const [missing] = run.hasEnded ? findMissingLines(run.history) : [];
  if (!missing) return [];
  return run.view.nodes.slice(lineCount).map((server, i) => ({
    type: 'text',
    at: [run.pick(750, 354), getRowY(run, lineCount + i)],
    align: 'end',
    text: `not ${getNodeDisk<ClockDisk>(server).task?.text}`,
    tone: run.mark(missing.request, 'waiting'),
  }));
}

function describeEvent({ trigger, entries, after, getName }: SceneEvent): string | null {
  const server = after.nodes.find(({ id }) => id === trigger.node);
  const line = getNodeDisk<ClockDisk>(server).log?.at(-1);
  if (!server || !line?.time || !entries.some(({ type }) => type === 'persisted')) return null;
  const source = line.time.c > 0 ? 'the time in the message, plus a count' : 'the time on its own clock';
  return `${getName(server.id)} stamps “${line.text}” with ${formatStamp(line.time)}: ${source}.`;
}

export const backupScene: Scene = {
  place: (pick) => ({
    shop: placeCircle(pick([90, 78], [44, 64]), getDialSize(pick)),
    payment: placeCircle(pick([380, 78], [180, 64]), getDialSize(pick)),
    kitchen: placeCircle(pick([670, 78], [316, 64]), getDialSize(pick)),
  }),

  draw(run) {
    const { view, history, params, pick } = run;
    const lines = mergeWrittenLines(history).toSorted((a, b) => a.step - b.step);
    const backupUs = Number(params.backupUs);
    const [top, bottom] = [pick(216, 214), pick(380, 400)];
    const width = getX(run, backupUs);
    const heading = { type: 'text', size: pick(17, 15) } as const;
    return [
      {
        type: 'token',
        at: [width / 2, (top + bottom) / 2],
        width,
        height: bottom - top,
        tone: 'stored',
        look: 'tint',
      },
      {
        ...heading,
        at: [4, top - 14],
        align: 'start',
        tone: 'stored',
        text: `Backup: up to ${formatRoundedClock({ l: backupUs, c: 0 })}`,
      },
      {
        ...heading,
        at: [pick(756, 356), top - 14],
        align: 'end',
        tone: 'plain',
        isLight: true,
        size: 14,
        text: 'later timestamps →',
        alt: '',
      },
      ...view.nodes.flatMap((server) => drawServer(run, server)),
      ...drawSpeech(run, lines),
      ...lines.flatMap((line) => drawLine(run, line, lines)),
      ...drawMissing(run, lines.length),
    ];
  },

  drawMessage(message, { params }) {
    const { time } = asMessage<ClockMessages>(message).body;
    return params.timestamps === 'hybrid' && time
      ? { glyph: 'pizza', text: formatStamp(time), tone: 'stored', size: 14 }
      : { glyph: 'pizza', size: 38 };
  },

  describeEvent,
};
