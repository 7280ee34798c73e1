/** The scene of a running shop: three servers in a ring, and two recent orders' lines in one sorted list. */

import { range, sort } from 'd3-array';
import type { Mark, SceneRun } from '#/engine/contracts';
import { getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { placeCircle } from '../../time/scenes/marks';
import { type MergedLine, sortLines } from '../merged-log';
import {
  drawServer,
  formatLineStamp,
  isByCounter,
  JOB_GLYPHS,
  layOutList,
  mergedLogScene,
  placeArrow,
  SERVER_SIZE,
} from '../scene';
import { type ClockParams, formatLine, isCause, type LogLine } from '../types';
import type { LogFacts } from './log-judge';
import { SERVERS, SHOWN_ORDERS } from './order';

const ROW_COUNT = SHOWN_ORDERS * SERVERS.length;
const LIST = layOutList(ROW_COUNT, 38, 184);
/** Stamps get longer as the run goes on, and grow away from the arrows. */
const STAMP_END_X = 266;

const OUT_OF_TIME = { tone: 'waiting', look: 'tint' } as const;
const LEGEND: Mark = {
  type: 'token',
  at: [154, 12],
  text: 'out of time order',
  size: 14,
  height: 22,
  alt: '',
  ...OUT_OF_TIME,
};

const getKey = ({ call, step }: LogLine) => `${call} ${step}`;

function drawRow(run: SceneRun, line: MergedLine | undefined, index: number, marked?: LogLine): Mark[] {
  const y = LIST.getY(index);
  const row = { type: 'token', at: [LIST.lineX, y], ...LIST.row } as const;
  if (!line) return [{ ...row, look: 'ghost' }];
  const isMarked = marked && getKey(marked) === getKey(line);
  const stamp = formatLineStamp(run, line);
  const alt = `line ${index + 1}: ${formatLine(line)}, timestamp ${stamp}${isMarked ? ', out of time order' : ''}`;
  return [
    {
      type: 'text',
      key: `stamp ${getKey(line)}`,
      at: [STAMP_END_X, y],
      align: 'end',
      text: stamp,
      tone: 'stored',
      alt: '',
    },
    {
      ...row,
      ...(isMarked && OUT_OF_TIME),
      key: `line ${getKey(line)}`,
      glyph: JOB_GLYPHS[line.job],
      text: line.text,
      alt,
    },
  ];
}

/** Joins each line to its order's previous step, and to its server's earlier lines that are listed below it. */
const drawArrows = (lines: readonly MergedLine[]): Mark[] =>
  lines.flatMap((line, to) =>
    lines.flatMap((cause, from): Mark[] => {
      const isUpwards = from > to;
      const isOwnEarlier = cause.node === line.node && cause.position < line.position;
      if (!isCause(cause, line) && !(isOwnEarlier && isUpwards)) return [];
      return [
        {
          ...placeArrow(LIST, from, to),
          key: `arrow ${getKey(cause)} ${getKey(line)}`,
          tone: isUpwards ? 'failed' : 'ok',
          alt: isUpwards ? `${formatLine(line)} is above ${formatLine(cause)}` : '',
        },
      ];
    }),
  );

export const logScene: RunningSystem<LogFacts>['scene'] = {
  size: [400, 200],
  place: () => ({
    shop: placeCircle([56, 43], SERVER_SIZE),
    payment: placeCircle([160, 100], SERVER_SIZE),
    kitchen: placeCircle([56, 157], SERVER_SIZE),
  }),
  draw(facts, run) {
    const byServer = sort(facts.lines, ({ step }) => step);
    const lines = sortLines(byServer, getRunParams<ClockParams>(run.view));
    const title = `Merged log, by ${isByCounter(run) ? 'counter' : 'time'}`;
    return [
      ...run.view.nodes.flatMap((server) => drawServer(run, server, server.id === 'shop' ? -34 : 34)),
      { type: 'text', at: [384, 10], align: 'end', text: title, size: 15 },
      ...(facts.outOfTimeLine ? [LEGEND] : []),
      ...drawArrows(lines),
      ...range(ROW_COUNT).flatMap((index) => drawRow(run, lines[index], index, facts.outOfTimeLine)),
    ];
  },
  drawMessage(message, run) {
    const token = mergedLogScene.drawMessage(message, run);
    // Only a Lamport clock uses the number in a message.
    const isNumberUsed = isByCounter(run) && run.params.counterRule === 'larger';
    if (message.kind === 'notify')
      return isNumberUsed ? { ...token, glyph: 'tick' } : { glyph: 'tick', size: 20, tone: 'stored' };
    return isNumberUsed ? token : { glyph: token?.glyph, size: 30 };
  },
};
