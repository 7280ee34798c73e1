/** Result sentences for the logical clocks scenarios. */

import { getRunParams } from '../selectors';
import type { Summarizer } from '../summarizer';
import { type MergedLine, mergeLines } from './merged-log';
import { ZERO_TIME } from './timestamps';
import { type ClockParams, formatLine } from './types';

/**
 * Returns two summary values per server: the Lamport number of its last line, and how many lines are sorted
 * below that line.
 */
function getLastLineValues(lines: readonly MergedLine[]): Readonly<Record<string, number>> {
  const lastLineIndexByNode = new Map<string, number>();
  lines.forEach(({ node, number }, i) => {
    const index = lastLineIndexByNode.get(node);
    if (index === undefined || number > (lines[index] as MergedLine).number) lastLineIndexByNode.set(node, i);
  });
  return Object.fromEntries(
    [...lastLineIndexByNode].flatMap(([node, i]) => [
      [`number of ${node}`, (lines[i] as MergedLine).number],
      [`below ${node}`, lines.length - 1 - i],
    ]),
  );
}

/** Returns the apparent duration of the first job, from the wall clock times on its first and last lines. */
function getFirstJobDurationMs(lines: readonly MergedLine[]): number {
  const [first] = lines.filter(({ step }) => step === 0).sort((a, b) => a.clock - b.clock);
  const jobLines = lines.filter(({ call }) => call === first?.call).sort((a, b) => a.step - b.step);
  return ((jobLines.at(-1)?.clock ?? 0) - (first?.clock ?? 0)) / 1000;
}

/** Reports whether the merged log shows an effect before its cause. */
export const mergedLogSummarizer: Summarizer = {
  outcomes: {
    'nothing written': { text: 'No server has written a line yet.', tone: 'plain' },
    'in order': { text: 'Every line stands below its cause.', tone: 'good' },
    misplaced: { text: 'The log says: {effect}, then {cause}.', tone: 'bad' },
  },
  summarize({ view }) {
    const lines = mergeLines(view);
    const misplacedLines = lines.filter(({ misplacedCause }) => misplacedCause !== null);
    const [first] = misplacedLines;
    const offsetsUs = view.nodes.map(({ offsetUs }) => Math.abs(offsetUs));
    const values = {
      lines: lines.length,
      effects: lines.filter(({ step }) => step > 0).length,
      /** Effects sorted above their cause. */
      misplaced: misplacedLines.length,
      effect: first ? formatLine(first) : '',
      cause: first?.misplacedCause ? formatLine(first.misplacedCause) : '',
      durationMs: getFirstJobDurationMs(lines),
      /** 1 if the list is sorted by Lamport number. */
      numbered: view.params.sort === 'number' ? 1 : 0,
      ...getLastLineValues(lines),
      /** The largest clock offset, in milliseconds. */
      maxOffsetMs: Math.max(0, ...offsetsUs) / 1000,
    };
    if (lines.length === 0) return { outcome: 'nothing written', values };
    return { outcome: misplacedLines.length > 0 ? 'misplaced' : 'in order', values };
  },
};

/**
 * Returns three summary values per server: its number of lines in the backup, and the physical time and the
 * counter of its last timestamp.
 */
const getBackupValues = (lines: readonly MergedLine[]): Readonly<Record<string, number>> =>
  Object.fromEntries(
    lines.flatMap(({ node, time = ZERO_TIME }) => [
      [`saved of ${node}`, lines.filter((line) => line.node === node && line.isInBackup).length],
      [`time of ${node}`, time.l / 1000],
      [`count of ${node}`, time.c],
    ]),
  );

/** Reports whether a backup of all lines up to a timestamp is causally consistent. */
export const backupSummarizer: Summarizer = {
  outcomes: {
    empty: { text: 'The backup is empty.', tone: 'plain' },
    whole: { text: 'The backup makes sense.', tone: 'good' },
    broken: { text: 'In the backup, {job} is {effect}, but not {cause}.', tone: 'bad' },
  },
  summarize({ view }) {
    const lines = mergeLines(view);
    const savedLines = lines.filter(({ isInBackup }) => isInBackup);
    const linesWithoutCause = savedLines.filter(({ misplacedCause }) => misplacedCause !== null);
    const [first] = linesWithoutCause;
    const aheadOfClockUs = lines.map(({ time = ZERO_TIME, clock }) => time.l - clock);
    const values = {
      lines: lines.length,
      saved: savedLines.length,
      /** Lines in the backup whose cause is missing from it. */
      broken: linesWithoutCause.length,
      job: first?.job ?? '',
      effect: first?.text ?? '',
      cause: first?.misplacedCause?.text ?? '',
      'as of': getRunParams<ClockParams>(view).backupUs / 1000,
      /** The furthest that a timestamp is ahead of its server's clock, in milliseconds. */
      ahead: Math.max(0, ...aheadOfClockUs) / 1000,
      hybrid: view.params.timestamps === 'hybrid' ? 1 : 0,
      ...getBackupValues(lines),
    };
    if (savedLines.length === 0) return { outcome: 'empty', values };
    return { outcome: linesWithoutCause.length > 0 ? 'broken' : 'whole', values };
  },
};
