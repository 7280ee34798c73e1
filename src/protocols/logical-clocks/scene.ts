/** The scene of the merged log: each server is a clock or a counter, and its lines land in one sorted list. */

import type { GlyphName, Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { placeCircle } from '../time/scenes/marks';
import { findLaterCause, type MergedLine } from './merged-log';
import { findMissingLines, getErasedWrites, getLineWrites, mergeWrittenLines } from './spec';
import { type ClockMessages, formatLine, isCause, type LogLine, type ServerState } from './types';

const DIAL_PERIOD_US = 1_000_000;
/** The rows of a run in which every step is logged once. More rows move closer together. */
const ROW_COUNT = 7;
export const JOB_GLYPHS: Readonly<Record<string, GlyphName>> = { pizza: 'pizza', taco: 'taco', door: 'door' };
export const SERVER_SIZE = 46;

export const isByCounter = ({ params }: Pick<SceneRun, 'params'>) => params.sort === 'number';
const getMissingLines = ({ hasEnded, history }: SceneRun) => (hasEnded ? findMissingLines(history) : []);

/** Formats what the log is sorted by: a line's counter, or its wall clock time in milliseconds. */
export const formatLineStamp = (run: Pick<SceneRun, 'params'>, { number, clock }: LogLine): string =>
  `${isByCounter(run) ? number : Math.round(clock / 1000)}`.replace('-', '−');

/** Returns the positions of the list's columns and rows, between the centres of its first and last row. */
export function layOutList(rowCount: number, firstY = 58, lastY = 235) {
  const step = (lastY - firstY) / (rowCount - 1);
  return {
    stampX: 248,
    lineX: 333,
    row: { width: 98, height: Math.min(29, step - 2), size: 15 },
    getY: (index: number) => firstY + index * step,
  };
}

type ListLayout = ReturnType<typeof layOutList>;

/** Draws a server as what the log is sorted by: its wall clock or its counter. */
export function drawServer(run: SceneRun, server: NodeView, nameDy = 35): Mark[] {
  const node = server.id;
  const at = run.at(node);
  const counter = getNodeState<ServerState>(server)?.number;
  const alt = counter === undefined ? '' : `counter ${counter}`;
  return [
    { type: 'text', node, at: run.at(node, 0, nameDy), text: run.getName(node) },
    isByCounter(run)
      ? { type: 'text', node, at, text: `${counter ?? '–'}`, size: 22, tone: 'stored', alt }
      : { type: 'dial', node, at, size: SERVER_SIZE, periodUs: DIAL_PERIOD_US },
  ];
}

/** Returns the keys of a row's timestamp and text. */
const getRowKeys = (node: string, nth: number) =>
  ['stamp', 'line'].map((column) => `${column} ${node} ${nth}`);

function drawRows(run: SceneRun, lines: readonly MergedLine[], list: ListLayout): Mark[] {
  const { history, view, mark, at } = run;
  const erased = getErasedWrites(history);
  return view.nodes.flatMap(({ id }) => {
    const writes = getEffects<LogLine>(history, 'log').filter(({ node }) => node === id);
    const rows = writes.flatMap((write, nth): Mark[] => {
      const line = write.value;
      const index = lines.findIndex(
        ({ node, call, clock }) => node === id && call === line.call && clock === line.clock,
      );
      const y = list.getY(index);
      const stamp = formatLineStamp(run, line);
      const [stampKey, key] = getRowKeys(id, nth);
      const isErased = erased.includes(write);
      // A misplaced line may have a right clock reading, so then only its arrow is red.
      const stampTone = isByCounter(run) ? mark(write, 'stored') : 'stored';
      const tone = isErased ? mark(write, undefined) : undefined;
      return [
        { type: 'text', key: stampKey, at: [list.stampX, y], text: stamp, tone: stampTone, alt: '' },
        {
          type: 'token',
          key,
          at: [list.lineX, y],
          glyph: JOB_GLYPHS[line.job],
          ...list.row,
          tone,
          text: isErased ? 'erased' : line.text,
          look: isErased ? 'ghost' : 'outline',
          alt: `line ${index + 1}: ${formatLine(line)}${isErased ? ', erased' : ''}, timestamp ${stamp}`,
        },
      ] as Mark[];
    });
    // The server's next row waits here, empty, so that it glides from beside the server into the list.
    const nextRow = getRowKeys(id, writes.length).map(
      (key): Mark => ({ type: 'text', key, at: at(id, 74), text: '' }),
    );
    return [...rows, ...nextRow];
  });
}

/** Places an arrow between two rows. One that points down is on the left, and one that points up on the right. */
export function placeArrow(list: ListLayout, from: number, to: number) {
  const x = list.lineX + Math.sign(from - to) * (list.row.width / 2 + 2);
  const bend = Math.min(14, 8 + 2 * Math.abs(to - from));
  return { type: 'arrow', at: [x, list.getY(from)], to: [x, list.getY(to)], bend } as const;
}

/** Joins each line to its cause. */
function drawArrows(run: SceneRun, lines: readonly MergedLine[], list: ListLayout): Mark[] {
  return lines.flatMap((line, to) => {
    const laterCause = findLaterCause(lines, to);
    return lines.flatMap((cause, from) => {
      const isLaterCause =
        from > to &&
        cause.call === laterCause?.call &&
        cause.step === laterCause.step &&
        cause.clock === laterCause.clock;
      if (!isLaterCause && !(from < to && isCause(cause, line))) return [];
      const isTied = isByCounter(run) && cause.number === line.number;
      return {
        ...placeArrow(list, from, to),
        key: `arrow ${[cause, line].map(({ node, call, clock }) => `${node} ${call} ${clock}`)}`,
        tone: isLaterCause || isTied ? run.mark(getLineWrites(run.history, [line]), 'waiting') : 'ok',
        alt: isLaterCause ? `${formatLine(line)} is above its cause` : '',
      } as const;
    });
  });
}

export const mergedLogScene: Scene = {
  size: [400, 250],
  maxBend: 14,
  place: () => ({
    shop: placeCircle([40, 50], SERVER_SIZE),
    payment: placeCircle([168, 116], SERVER_SIZE),
    kitchen: placeCircle([40, 182], SERVER_SIZE),
    door: placeCircle([172, 206], SERVER_SIZE),
  }),

  draw(run) {
    const lines = mergeWrittenLines(run.history);
    const missing = getMissingLines(run);
    const hasDoor = run.view.nodes.some(({ id }) => id === 'door');
    const expectedCount = hasDoor ? ROW_COUNT : ROW_COUNT - 1;
    const list = layOutList(Math.max(expectedCount, lines.length + missing.length));
    const order = isByCounter(run) ? 'by counter' : 'by time, in ms';
    const freeRows = Array.from(
      { length: Math.max(expectedCount - lines.length, missing.length) },
      (_, i): Mark => {
        const ghost = {
          type: 'token',
          at: [list.lineX, list.getY(lines.length + i)],
          look: 'ghost',
          ...list.row,
        } as const;
        const line = missing[i];
        if (!line) return ghost;
        const tone = run.mark(line.request, 'waiting');
        return {
          ...ghost,
          glyph: JOB_GLYPHS[String(line.request.value)],
          text: 'missing',
          tone,
          alt: `${line.text} is missing`,
        };
      },
    );
    return [
      ...run.view.nodes.flatMap((server) => drawServer(run, server)),
      { type: 'text', at: [list.lineX, 11], text: 'Merged log' },
      { type: 'text', at: [list.lineX, 30], text: order, size: 15, tone: 'plain', isLight: true },
      ...freeRows,
      ...drawArrows(run, lines, list),
      ...drawRows(run, lines, list),
    ];
  },

  drawMessage(message, run) {
    const { kind, body } = asMessage<ClockMessages>(message);
    const glyph = kind === 'job' ? JOB_GLYPHS[body.job] : 'key';
    return isByCounter(run) ? { glyph, text: `${body.number}`, tone: 'stored' } : { glyph, size: 30 };
  },

  describeEvent({ trigger, entries, before, after, getName }) {
    const name = getName(trigger.node as string);
    const [earlier, counter] = [before, after].map(
      ({ nodes }) => getNodeState<ServerState>(nodes.find(({ id }) => id === trigger.node))?.number,
    );
    if (!entries.some((entry) => entry.type === 'persisted' && entry.key === 'log')) return null;
    if (trigger.type !== 'delivered') return `${name}’s last line has the number ${counter}.`;
    const { number } = asMessage<ClockMessages>(trigger).body;
    return `${name} has ${earlier} and receives ${number}. The larger number plus 1 is ${counter}.`;
  },
};
