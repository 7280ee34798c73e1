/** The scene of the backup: each step of Nora's order lands on an axis of timestamps, inside the backup or outside it. */

import { pairs, ticks } from 'd3-array';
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
const DIAL_SIZE = 46;
const STEP_GLYPHS: readonly GlyphName[] = ['receipt', 'banknote', 'pizza'];
/** These times stand at these places, which leaves room for labels. Times beyond them shrink the scale. */
const AXIS = { fromUs: 940_000, toUs: 1_340_000, left: 100, right: 266 };
/** The edges of the backup's box. */
const [LEFT, TOP, BOTTOM] = [2, 98, 226];
const LIGHT_TEXT = { type: 'text', size: 14, tone: 'plain', isLight: true } as const;

type GetX = (us: Micros) => number;

const formatTime = (us: Micros) => formatStamp({ l: us, c: 0 });
const getTime = ({ time = ZERO_TIME }: MergedLine) => time;
const getRowY = (step: number) => 132 + 39 * step;
const placeLabel = ([x, y]: Point, dx: number) =>
  ({ at: [x + dx, y], align: dx < 0 ? 'end' : 'start' }) as const;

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
    ...(time.l === line.clock ? [] : reading),
    { type: 'glyph', at, glyph: STEP_GLYPHS[line.step] ?? 'pizza', size: 24, count: isErased ? 0 : 1 },
    {
      type: 'text',
      ...placeLabel(at, 15 * side),
      size: 15,
      text,
      tone: mark(writes, line.isInBackup ? 'stored' : undefined),
      alt: `${text}, ${line.isInBackup ? 'in' : 'outside'} the backup`,
    },
  ];
}

/** Joins a step to its cause. The arrow points backwards if the step has the earlier timestamp. */
function drawArrow({ mark, history }: SceneRun, cause: MergedLine, line: MergedLine, getX: GetX): Mark {
  return {
    type: 'arrow',
    at: [getX(getTime(cause).l), getRowY(cause.step) + 12],
    to: [getX(getTime(line).l), getRowY(line.step) - 13],
    tone: isBefore(line, cause) ? mark(getLineWrites(history, [line]), 'waiting') : 'plain',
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
    tone: mark(missing.request, 'waiting'),
  }));
}

export const backupScene: Scene = {
  size: [400, 248],
  maxBend: 10,
  place: () => ({
    shop: placeCircle([52, 66], DIAL_SIZE),
    payment: placeCircle([200, 66], DIAL_SIZE),
    kitchen: placeCircle([348, 66], DIAL_SIZE),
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
    const [width, height] = [getX(backupUs) - LEFT, BOTTOM - TOP];
    return [
      {
        type: 'token',
        at: [LEFT + width / 2, TOP + height / 2],
        width,
        height,
        tone: 'stored',
        look: 'tint',
      },
      {
        type: 'text',
        at: [LEFT + 6, TOP + 12],
        align: 'start',
        size: 14,
        tone: 'stored',
        text: `Backup to ${formatTime(backupUs)}`,
      },
      { type: 'arrow', at: [LEFT, BOTTOM], to: [396, BOTTOM] },
      { ...LIGHT_TEXT, at: [396, BOTTOM + 13], align: 'end', text: 'timestamp', alt: '' },
      ...ticks(fromUs, toUs, 2).map(
        (us): Mark => ({ ...LIGHT_TEXT, at: [getX(us), BOTTOM + 13], text: formatTime(us), alt: '' }),
      ),
      ...run.view.nodes.flatMap(({ id }) =>
        drawClock(run, id, DIAL_SIZE, DIAL_PERIOD_US, { nameAt: run.at(id, 0, -57) }),
      ),
      ...pairs(lines, (cause, line) => drawArrow(run, cause, line, getX)),
      ...lines.flatMap((line) => drawLine(run, line, getX)),
      ...drawMissing(run, lines.length),
      { type: 'person', at: [379, 136], name: 'Nora', mood: 'calm', size: 40 },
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
