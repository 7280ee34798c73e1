/** The scene of the backup: each step of Nora's order lands on an axis of timestamps, inside the backup or outside it. */

import { pairs } from 'd3-array';
import type { GlyphName, Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk } from '#/engine/contracts/selectors';
import type { Micros } from '#/engine/sim';
import { drawClock, placeCircle } from '../time/scenes/marks';
import { formatStamp } from '../time/timestamp';
import type { MergedLine } from './merged-log';
import { findMissingLines, getErasedWrites, getLineWrites, mergeWrittenLines } from './spec';
import { isBefore, ZERO_TIME } from './timestamps';
import type { ClockDisk, ClockMessages } from './types';

const DIAL_PERIOD_US = 1_400_000;
const DIAL_SIZE = 38;
const STEP_SIZE = 28;
const ARROW_INSET = 15;
const STEP_GLYPHS: readonly GlyphName[] = ['receipt', 'banknote', 'pizza'];
/** These times stand at these places, which leaves room for labels. Times beyond them shrink the scale. */
const AXIS = { fromUs: 940_000, toUs: 1_340_000, left: 108, right: 230 };
/** The left and top edges of the backup's box, and the axis. */
const [LEFT, TOP, BOTTOM] = [2, 97, 203];
const LIGHT_TEXT = { type: 'text', size: 14, tone: 'plain', isLight: true } as const;
const RIGHT = 418;

type GetX = (us: Micros) => number;

const formatTime = (us: Micros) => formatStamp({ l: us, c: 0 });
const getTime = ({ time = ZERO_TIME }: MergedLine) => time;
const getRowY = (step: number) => 115 + 35 * step;
const placeLabel = ([x, y]: Point, dx: number) =>
  ({ at: [x + dx, y], align: dx < 0 ? 'end' : 'start' }) as const;

/** Draws a band from a step's true time to where a wrong clock has put it, unless the step's label stands there. */
function drawClockError(line: MergedLine, trueUs: Micros, getX: GetX): Mark[] {
  const [trueX, y] = [getX(trueUs), getRowY(line.step)];
  const x = getX(line.clock);
  const width = Math.abs(trueX - x);
  const isSlow = line.clock < trueUs;
  if (width < STEP_SIZE / 2 || isSlow !== line.isInBackup) return [];
  const side = isSlow ? 1 : -1;
  const text = isSlow ? 'slow clock' : 'fast clock';
  return [
    { type: 'token', at: [(x + trueX) / 2, y], width, height: 19, tone: 'fault', look: 'tint' },
    { type: 'token', at: [trueX, y], width: 3, height: 23, tone: 'fault', look: 'solid' },
    {
      type: 'text',
      ...placeLabel([trueX, y], 9 * side),
      size: 15,
      text,
      tone: 'fault',
      alt: `${text}, at ${formatTime(trueUs)}`,
    },
  ];
}

/** Draws a step at its timestamp, and its server's clock reading if that differs. */
function drawLine({ mark, history }: SceneRun, line: MergedLine, getX: GetX): Mark[] {
  const time = getTime(line);
  const at: Point = [getX(time.l), getRowY(line.step)];
  const writes = getLineWrites(history, [line]);
  const isErased = getErasedWrites(history).some((write) => writes.includes(write));
  // The label stays on its own side of the backup's edge, so a reading on that side stands above it.
  const side = line.isInBackup ? -1 : 1;
  const clockSide = Math.sign(line.clock - time.l);
  const clockAt: Point = [getX(line.clock), at[1] - (clockSide === side ? 17 : 0)];
  const reading: Mark[] = [
    { type: 'token', at: clockAt, size: 8, tone: 'plain' },
    { ...LIGHT_TEXT, ...placeLabel(clockAt, 10 * clockSide), text: `clock ${formatTime(line.clock)}` },
  ];
  const text = `${isErased ? 'erased' : line.text} ${formatStamp(time)}`;
  return [
    ...(time.l === line.clock ? drawClockError(line, writes[0]?.at ?? line.clock, getX) : reading),
    { type: 'glyph', at, glyph: STEP_GLYPHS[line.step] ?? 'pizza', size: STEP_SIZE, count: isErased ? 0 : 1 },
    {
      type: 'text',
      ...placeLabel(at, (STEP_SIZE / 2 + 3) * side),
      size: 15,
      text,
      tone: mark(writes, line.isInBackup ? 'stored' : undefined),
      alt: `${text}, ${line.isInBackup ? 'in' : 'outside'} the backup`,
    },
  ];
}

/** Joins a step to its cause. The arrow points backwards if the step has the earlier timestamp. */
function drawArrow({ mark, history }: SceneRun, cause: MergedLine, line: MergedLine, getX: GetX): Mark {
  const [from, to] = [getX(getTime(cause).l), getX(getTime(line).l)];
  // Both ends move inwards, but never past each other.
  const shift = Math.abs(to - from) > 2 * ARROW_INSET ? ARROW_INSET * Math.sign(to - from) : 0;
  // The banknote, in the middle row, is lower than the other drawings.
  const getReach = ({ step }: MergedLine) => (step === 1 ? 10 : 15 - Math.abs(shift) / 2);
  return {
    type: 'arrow',
    at: [from + shift, getRowY(cause.step) + getReach(cause)],
    to: [to - shift, getRowY(line.step) - getReach(line)],
    tone: isBefore(line, cause) ? mark(getLineWrites(history, [line]), 'fault') : 'plain',
  };
}

/** Names the steps that never happened, in their rows. */
function drawMissing({ hasEnded, history, view, mark }: SceneRun, lineCount: number): Mark[] {
  const [missing] = hasEnded ? findMissingLines(history) : [];
  if (!missing) return [];
  return view.nodes.slice(lineCount).map((server, i) => ({
    type: 'text',
    at: [AXIS.right, getRowY(lineCount + i)],
    size: 15,
    text: `not ${getNodeDisk<ClockDisk>(server).task?.text}`,
    tone: mark(missing.request, 'failed'),
  }));
}

const drawEmptyBackup = (x: number): Mark[] => [
  { type: 'glyph', at: [x, 140], glyph: 'disk', size: 48 },
  { type: 'text', at: [x, 178], text: 'empty', size: 15, tone: 'stored', isLight: true },
];

export const backupScene: Scene = {
  size: [420, 222],
  maxBend: 10,
  place: () => ({
    shop: placeCircle([152, 60], DIAL_SIZE),
    payment: placeCircle([272, 60], DIAL_SIZE),
    kitchen: placeCircle([392, 60], DIAL_SIZE),
  }),

  draw(run) {
    const lines = mergeWrittenLines(run.history).toSorted((a, b) => a.step - b.step);
    const backupUs = Number(run.params.backupUs);
    const times = [
      AXIS.fromUs,
      AXIS.toUs,
      backupUs,
      ...lines.flatMap((line) => [line.clock, getTime(line).l]),
    ];
    const [fromUs, toUs] = [Math.min(...times), Math.max(...times)];
    const getX: GetX = (us) =>
      Math.round(AXIS.left + ((AXIS.right - AXIS.left) * (us - fromUs)) / (toUs - fromUs));
    const isHarmed = run.mark(getLineWrites(run.history, lines), null) !== null;
    const [width, height] = [getX(backupUs) - LEFT, BOTTOM - TOP];
    return [
      // Each server has a named row, so that a step doesn't seem to belong to the clock above it.
      ...run.view.nodes.flatMap(({ id }, step): Mark[] => [
        {
          type: 'token',
          at: [RIGHT, getRowY(step)],
          align: 'end',
          width: RIGHT - AXIS.left / 2,
          height: 32,
          look: 'tint',
        },
        { ...LIGHT_TEXT, at: [RIGHT - 6, getRowY(step)], align: 'end', text: run.getName(id), alt: '' },
      ]),
      {
        type: 'token',
        at: [LEFT + width / 2, TOP + height / 2],
        width,
        height,
        tone: 'stored',
        look: 'tint',
      },
      // A step or an earlier clock reading would cover it.
      ...(lines.some((line) => line.isInBackup || line.clock < getTime(line).l)
        ? []
        : drawEmptyBackup(LEFT + width / 2)),
      {
        type: 'text',
        at: [LEFT + 2, BOTTOM + 11],
        align: 'start',
        size: 14,
        tone: 'stored',
        text: `Backup to ${formatTime(backupUs)}`,
      },
      { type: 'arrow', at: [LEFT, BOTTOM], to: [RIGHT, BOTTOM] },
      { ...LIGHT_TEXT, at: [RIGHT - 12, BOTTOM + 11], align: 'end', text: 'timestamp', alt: '' },
      ...run.view.nodes.flatMap(({ id }) =>
        drawClock(run, id, DIAL_SIZE, DIAL_PERIOD_US, run.at(id, 0, -51)),
      ),
      ...pairs(lines, (cause, line) => drawArrow(run, cause, line, getX)),
      ...lines.flatMap((line) => drawLine(run, line, getX)),
      ...drawMissing(run, lines.length),
      { type: 'text', at: [18, 9], text: 'Nora', size: 15, alt: '' },
      { type: 'person', at: [19, 58], name: 'Nora', mood: isHarmed ? 'upset' : 'calm', size: 46 },
      { type: 'arrow', at: [46, 60], to: run.at('shop', -26) },
    ];
  },

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<ClockMessages>(message);
    const glyph = kind === 'job' ? STEP_GLYPHS[body.step - 1] : 'mail';
    return params.timestamps !== 'clock' && body.time
      ? { glyph, text: formatStamp(body.time), tone: 'stored', size: 15 }
      : { glyph, size: 30 };
  },
};
