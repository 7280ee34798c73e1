/** Result sentences for the logical clocks scenarios. */

import { paramsOf } from '../selectors';
import type { Summarizer } from '../summarizer';
import { type MergedLine, mergeLines } from './merged-log';
import { ZERO_TIME } from './timestamps';
import { type ClockParams, formatLine } from './types';

/** For each server: the Lamport number of its last line, and the number of lines sorted below it. */
function getLastLineNumbers(lines: readonly MergedLine[]): Readonly<Record<string, number>> {
  const newest = new Map<string, number>();
  lines.forEach(({ node, number }, i) => {
    const index = newest.get(node);
    if (index === undefined || number > (lines[index] as MergedLine).number) newest.set(node, i);
  });
  return Object.fromEntries(
    [...newest].flatMap(([node, i]) => [
      [`number of ${node}`, (lines[i] as MergedLine).number],
      [`below ${node}`, lines.length - 1 - i],
    ]),
  );
}

/** Uses the wall clocks that logged the job's first and last lines. */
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
    const misplaced = lines.filter(({ misplacedCause }) => misplacedCause !== null);
    const [first] = misplaced;
    const offsetsUs = view.nodes.map(({ offsetUs }) => Math.abs(offsetUs));
    const numbers = {
      lines: lines.length,
      effects: lines.filter(({ step }) => step > 0).length,
      /** Effects sorted above their cause. */
      misplaced: misplaced.length,
      effect: first ? formatLine(first) : '',
      cause: first?.misplacedCause ? formatLine(first.misplacedCause) : '',
      took: getFirstJobDurationMs(lines),
      /** 1 if the list is sorted by Lamport number. */
      numbered: view.params.sort === 'number' ? 1 : 0,
      ...getLastLineNumbers(lines),
      /** The largest clock offset, in milliseconds. */
      wrong: Math.max(0, ...offsetsUs) / 1000,
    };
    if (lines.length === 0) return { outcome: 'nothing written', numbers };
    return { outcome: misplaced.length > 0 ? 'misplaced' : 'in order', numbers };
  },
};

/** For each server: its number of lines in the backup, and the timestamp of its last line. */
const getBackupNumbers = (lines: readonly MergedLine[]): Readonly<Record<string, number>> =>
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
    const saved = lines.filter(({ isInBackup }) => isInBackup);
    const orphans = saved.filter(({ misplacedCause }) => misplacedCause !== null);
    const [first] = orphans;
    const leadsUs = lines.map(({ time = ZERO_TIME, clock }) => time.l - clock);
    const numbers = {
      lines: lines.length,
      saved: saved.length,
      /** Lines in the backup whose cause is missing from it. */
      broken: orphans.length,
      job: first?.job ?? '',
      effect: first?.says ?? '',
      cause: first?.misplacedCause?.says ?? '',
      'as of': paramsOf<ClockParams>(view).backupUs / 1000,
      /** The furthest that a timestamp is ahead of its server's clock, in milliseconds. */
      ahead: Math.max(0, ...leadsUs) / 1000,
      hybrid: view.params.timestamps === 'hybrid' ? 1 : 0,
      ...getBackupNumbers(lines),
    };
    if (saved.length === 0) return { outcome: 'empty', numbers };
    return { outcome: orphans.length > 0 ? 'broken' : 'whole', numbers };
  },
};
