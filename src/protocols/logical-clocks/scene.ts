/** The scene of the merged log: each server is a clock, and each line that it writes lands in one sorted list. */

import type { GlyphName, Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { findLaterCause, type MergedLine } from './merged-log';
import { findMissingLines, getErasedWrites, getLineWrites, mergeWrittenLines } from './spec';
import { type ClockMessages, formatLine, isCause, type LogLine, type ServerState } from './types';

const DIAL_PERIOD_US = 1_000_000;
/** The rows of a run in which every step is logged once. More rows move closer together. */
const ROW_COUNT = 7;
const JOB_GLYPHS: Readonly<Record<string, GlyphName>> = { pizza: 'pizza', taco: 'taco', door: 'door' };

const getDialSize = (pick: SceneRun['pick']) => pick(108, 64);
const formatReading = ({ clock }: LogLine) => `${Math.round(clock / 1000)} ms`.replace('-', '−');
const getMissingLines = ({ hasEnded, history }: SceneRun) => (hasEnded ? findMissingLines(history) : []);

/** Returns the positions of the list's columns and rows. */
function layOutList({ pick }: SceneRun, rowCount: number) {
  const [top, height] = pick([62, 288], [189, 190]);
  const step = height / (Math.max(ROW_COUNT, rowCount) - 1);
  return {
    clockX: pick(474, 34),
    counterX: pick(545, 98),
    lineX: pick(658, 200),
    // On a phone, two waiting messages of a puzzle must fit above the headings.
    headingY: pick(20, 163),
    row: { width: pick(126, 108), height: Math.min(pick(38, 29), step - 2), size: pick(18, 15) },
    getY: (index: number) => top + index * step,
  };
}

type ListLayout = ReturnType<typeof layOutList>;

function drawServer({ at, pick, getName }: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const size = getDialSize(pick);
  const [x, y] = at(node);
  const isAbove = y < 190;
  const counter = getNodeState<ServerState>(server)?.number;
  // The counter is clear of the links, and of the tag on the top edge.
  const corner = pick<Point>([x < 190 ? 46 : -46, 46], [-19, 35]);
  const nameAt = at(node, 0, isAbove ? pick(-77, -53) : pick(72, 62));
  return [
    { type: 'text', node, at: nameAt, text: getName(node), size: pick(18, 15) },
    { type: 'dial', node, at: at(node), size, periodUs: DIAL_PERIOD_US },
    {
      type: 'token',
      node,
      at: at(node, ...corner),
      text: `${counter ?? '–'}`,
      size: pick(21, 15),
      tone: 'stored',
      look: 'solid',
      alt: counter === undefined ? '' : `counter ${counter}`,
    },
  ] as Mark[];
}

/** Returns the keys of a row's clock reading, counter and text. */
const getRowKeys = (node: string, nth: number) =>
  ['clock', 'counter', 'line'].map((column) => `${column} ${node} ${nth}`);

function drawRows(run: SceneRun, lines: readonly MergedLine[], list: ListLayout): Mark[] {
  const { history, params, view, mark, at } = run;
  const { size } = list.row;
  const erased = getErasedWrites(history);
  const isByCounter = params.sort === 'number';
  return view.nodes.flatMap(({ id }) => {
    const writes = getEffects<LogLine>(history, 'log').filter(({ node }) => node === id);
    const rows = writes.flatMap((write, nth): Mark[] => {
      const line = write.value;
      const index = lines.findIndex(
        ({ node, call, clock }) => node === id && call === line.call && clock === line.clock,
      );
      const y = list.getY(index);
      const [clockKey, counterKey, key] = getRowKeys(id, nth);
      const isErased = erased.includes(write);
      // Neither line of a backwards pair is wrong by itself, so only the arrow between them is red.
      const tone = isErased ? mark(write, undefined) : undefined;
      return [
        {
          type: 'text',
          key: clockKey,
          at: [list.clockX, y],
          text: formatReading(line),
          size,
          alt: '',
          ...(isByCounter ? { tone: 'plain', isLight: true } : { tone: isErased ? 'plain' : undefined }),
        },
        {
          type: 'token',
          key: counterKey,
          at: [list.counterX, y],
          text: `${line.number}`,
          alt: '',
          size,
          height: Math.min(list.row.height, size + 13),
          tone: 'stored',
          look: isByCounter ? 'solid' : 'tint',
        },
        {
          type: 'token',
          key,
          at: [list.lineX, y],
          glyph: JOB_GLYPHS[line.job],
          ...list.row,
          tone,
          text: isErased ? 'erased' : line.text,
          look: isErased ? 'ghost' : 'outline',
          alt: `line ${index + 1}: ${formatLine(line)}${isErased ? ', erased' : ''}, clock ${formatReading(line)}, counter ${line.number}`,
        },
      ] as Mark[];
    });
    // The server's next row waits here, empty, so that it glides from the server into the list.
    const nextRow = getRowKeys(id, writes.length).map(
      (key): Mark => ({ type: 'text', key, at: at(id), text: '' }),
    );
    return [...rows, ...nextRow];
  });
}

/** Joins each line to its cause. A job's arrows alternate between the two sides of the list. */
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
      const side = line.step % 2 === 1 ? -1 : 1;
      const x = list.lineX + side * (list.row.width / 2 + 4);
      const depth = Math.min(run.pick(28, 24), run.pick(16, 12) + 5 * Math.abs(to - from));
      return {
        type: 'arrow',
        key: `arrow ${[cause, line].map(({ node, call, clock }) => `${node} ${call} ${clock}`)}`,
        at: [x, list.getY(from)],
        to: [x, list.getY(to)],
        bend: side * Math.sign(from - to) * depth,
        tone: isLaterCause ? run.mark(getLineWrites(run.history, [line]), 'waiting') : 'ok',
        alt: isLaterCause ? `${formatLine(line)} is above its cause` : '',
      } as const;
    });
  });
}

export const mergedLogScene: Scene = {
  place(pick) {
    const size = getDialSize(pick);
    const place = (wide: Point, narrow: Point) =>
      ({ at: pick(wide, narrow), shape: 'circle', size: [size, size] }) as const;
    return {
      shop: place([58, 90], [34, 64]),
      payment: place([290, 90], [180, 64]),
      kitchen: place([290, 294], [326, 64]),
      door: place([58, 294], [326, 300]),
    };
  },

  draw(run) {
    const lines = mergeWrittenLines(run.history);
    const missing = getMissingLines(run);
    const list = layOutList(run, lines.length + missing.length);
    const drawHeading = (text: string, x: number, isSorted: boolean): Mark =>
      ({
        type: 'text',
        at: [x, list.headingY],
        text: isSorted ? `${text} ↓` : text,
        size: 14,
        alt: '',
        ...(!isSorted && { tone: 'plain', isLight: true }),
      }) as Mark;
    const expectedCount = run.view.nodes.some(({ id }) => id === 'door') ? ROW_COUNT : ROW_COUNT - 1;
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
      drawHeading('clock', list.clockX, run.params.sort === 'clock'),
      drawHeading('counter', list.counterX, run.params.sort === 'number'),
      { type: 'text', at: [list.lineX, list.headingY], text: 'Merged log', size: run.pick(18, 15) },
      ...freeRows,
      ...drawArrows(run, lines, list),
      ...drawRows(run, lines, list),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<ClockMessages>(message);
    const glyph = kind === 'job' ? JOB_GLYPHS[body.job] : 'key';
    return { glyph, text: `${body.number}`, tone: 'stored', size: 19 };
  },

  describeEvent({ trigger, entries, before, after, getName }) {
    const name = getName(trigger.node as string);
    const [earlier, counter] = [before, after].map(
      ({ nodes }) => getNodeState<ServerState>(nodes.find(({ id }) => id === trigger.node))?.number,
    );
    const hasLogged = entries.some((entry) => entry.type === 'persisted' && entry.key === 'log');
    if (trigger.type === 'invoked')
      return hasLogged ? `${name} adds 1, and logs its line.` : `${name} sends its counter, ${counter}.`;
    if (trigger.type !== 'delivered') return null;
    const receipt = `${name} has ${earlier} and receives ${asMessage<ClockMessages>(trigger).body.number}.`;
    return hasLogged
      ? `${receipt} The larger number plus 1 is ${counter}.`
      : `${receipt} It keeps the larger number, and logs nothing.`;
  },
};
