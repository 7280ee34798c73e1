/** The scene of the backup: each server stamps one step of Nora's order, and the early ones glide into the backup. */

import type { GlyphName, Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk } from '#/engine/contracts/selectors';
import type { Micros, NodeView } from '#/engine/sim';
import { drawClock, placeCircle } from '../time/scenes/marks';
import { formatStamp } from '../time/timestamp';
import type { MergedLine } from './merged-log';
import { findMissingLines, getErasedWrites, getLineWrites, mergeWrittenLines } from './spec';
import { ZERO_TIME } from './timestamps';
import type { ClockDisk, ClockMessages } from './types';

const DIAL_PERIOD_US = 1_400_000;
const DIAL_SIZE = 46;
const STEP_GLYPHS: readonly GlyphName[] = ['receipt', 'banknote', 'pizza'];
const BACKUP = { x: 116, y: 205, width: 228, height: 84 };

const formatTime = (us: Micros) => formatStamp({ l: us, c: 0 });
const getStepName = (server: NodeView) => getNodeDisk<ClockDisk>(server).task?.text ?? '';

/** Draws a server's log line with its timestamp, and the clock's reading if that differs. */
function drawLine(run: SceneRun, server: NodeView, line: MergedLine | undefined): Mark[] {
  const { at, mark, history } = run;
  const node = server.id;
  const card = { type: 'token', node, at: at(node, 0, 44), width: 100, height: 26, size: 15 } as const;
  if (!line) {
    const [missing] = run.hasEnded ? findMissingLines(history) : [];
    const text = missing && `not ${getStepName(server)}`;
    return [{ ...card, look: 'ghost', text, tone: missing && mark(missing.request, 'waiting') }];
  }
  const time = line.time ?? ZERO_TIME;
  const writes = getLineWrites(history, [line]);
  const isErased = getErasedWrites(history).some((write) => writes.includes(write));
  const tone = mark(writes, line.isInBackup ? 'stored' : undefined);
  const reading = time.l === line.clock ? '' : `clock ${formatTime(line.clock)}`;
  return [
    { ...card, tone, glyph: STEP_GLYPHS[line.step], text: isErased ? 'erased' : line.text },
    { type: 'text', node, at: at(node, 0, 68), tone, text: `at ${formatStamp(time)}` },
    { type: 'text', node, at: at(node, 0, 86), size: 15, tone: 'plain', isLight: true, text: reading },
  ];
}

/** Draws a step's place in the backup: its copy, a gap if only its effect is there, or nothing. */
function drawCopy(run: SceneRun, server: NodeView, step: number, lines: readonly MergedLine[]): Mark[] {
  const key = `copy ${server.id}`;
  const x = BACKUP.x + 72 * (step - 1);
  const glyph = {
    type: 'glyph',
    at: [x, BACKUP.y + 2],
    glyph: STEP_GLYPHS[step] ?? 'pizza',
    size: 34,
  } as const;
  const label = { type: 'text', at: [x, BACKUP.y + 29], size: 15 } as const;
  const name = getStepName(server);
  if (lines.some((line) => line.step === step && line.isInBackup))
    return [
      { ...glyph, key },
      { ...label, text: name, alt: `“${name}” is in the backup` },
    ];
  // The copy waits at its line, so that it glides from there.
  const waiting: Mark = { type: 'text', key, at: run.at(server.id, 0, 44), text: '' };
  const effects = lines.filter((line) => line.step === step + 1 && line.isInBackup);
  if (effects.length === 0) return [waiting];
  const tone = run.mark(getLineWrites(run.history, effects), 'waiting');
  return [
    waiting,
    { ...glyph, count: 0, tone },
    { ...label, text: 'missing', tone, alt: `“${name}” is missing` },
  ];
}

export const backupScene: Scene = {
  size: [390, 248],
  maxBend: 10,
  place: () => ({
    shop: placeCircle([52, 66], DIAL_SIZE),
    payment: placeCircle([195, 66], DIAL_SIZE),
    kitchen: placeCircle([338, 66], DIAL_SIZE),
  }),

  draw(run) {
    const lines = mergeWrittenLines(run.history);
    const { x, y, width, height } = BACKUP;
    const title = `Backup: stamps up to ${formatTime(Number(run.params.backupUs))}`;
    const note = lines.some(({ isInBackup }) => isInBackup) ? '' : 'nothing of Nora’s order';
    return [
      { type: 'token', at: [x, y], width, height, tone: 'stored', look: 'tint' },
      { type: 'text', at: [x, y - 28], size: 15, tone: 'stored', text: title },
      { type: 'text', at: [x, y + 10], size: 15, tone: 'plain', isLight: true, text: note },
      ...run.view.nodes.flatMap((server, step) => [
        ...drawClock(run, server.id, DIAL_SIZE, DIAL_PERIOD_US, { nameAt: run.at(server.id, 0, -57) }),
        ...drawLine(
          run,
          server,
          lines.findLast(({ node }) => node === server.id),
        ),
        ...drawCopy(run, server, step, lines),
      ]),
      { type: 'person', at: [364, y - 2], name: 'Nora', mood: 'calm', size: 48 },
      { type: 'text', at: [364, y + 33], size: 15, text: 'Nora', alt: '' },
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
