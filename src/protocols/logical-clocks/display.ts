/** The cards of the servers, each with its timestamp and its wall clock, and the backup. */

import { cells, clock, type Display, type DisplayRun, type Item, list } from '#/engine/contracts/display';
import { asMessage, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import { formatRoundedClock } from '../time/timestamp';
import { type MergedLine, mergeLines } from './merged-log';
import { findMissingLines, getErasedWrites, getLineWrites } from './spec';
import { ZERO_TIME } from './timestamps';
import { type ClockMessages, type ClockParams, formatLine, type ServerState, type SortKey } from './types';

function formatSortedLine(line: MergedLine, sort: SortKey): string {
  const time = sort === 'clock' ? { l: line.clock, c: 0 } : (line.time ?? ZERO_TIME);
  return `${sort === 'number' ? line.number : formatRoundedClock(time)}: ${formatLine(line)}`;
}

const markLine = ({ history, mark }: DisplayRun, line: MergedLine) =>
  mark(getLineWrites(history, [line]), undefined);

/** Lists the lines that were erased, or will never be written. */
const getLostLines = ({ history, mark }: DisplayRun): readonly Item[] =>
  [
    ...getErasedWrites(history).map((write) => ({
      text: formatLine(write.value),
      note: 'erased',
      status: mark(write, undefined),
    })),
    ...findMissingLines(history).map(({ text, request }) => ({
      text,
      note: 'missing',
      status: mark(request, undefined),
    })),
  ].filter(({ status }) => status);

/** Shows the timestamp that the log is sorted by, if the message carries it. */
const formatMessage: Display['formatMessage'] = (message, { params }) => {
  const { body } = asMessage<ClockMessages>(message);
  if (params.sort === 'number') return `timestamp ${body.number}`;
  if (body.time && params.timestamps === 'hybrid') return formatRoundedClock(body.time);
  return 'job' in body ? body.job : null;
};

/** The merged log is drawn by its scene. Pictures take their icons and message wording from here. */
export const mergedLogDisplay: Display = {
  cards: { server: () => ({ icon: 'server', width: 148, views: [] }) },
  formatMessage,
};

export const backupDisplay: Display = {
  cards: {
    server(node, run) {
      const { l, c } = getNodeState<ServerState>(node)?.time ?? ZERO_TIME;
      const isHybrid = run.params.timestamps === 'hybrid';
      const text = l === 0 ? '–' : formatRoundedClock({ l, c: 0 });
      const compactText = `${isHybrid ? 'stamp' : 'timestamp'} ${text.replace(' ms', '')}`;
      const time = { text, compactText, note: 'timestamp' };
      const counter = { text: l === 0 ? '–' : `+ ${c}`, note: 'counter', isCurrent: c > 0 };
      const items = isHybrid ? [time, counter] : [time];
      const wallClock = clock(node, run, { periodUs: 2_000_000, isSmall: true });
      return {
        icon: 'server',
        width: 150,
        narrowWidth: 142,
        views: [cells({ items, hasNotes: true }), wallClock],
      };
    },
  },
  groundTruth(run) {
    const { view } = run;
    const { sort, backupUs } = getRunParams<ClockParams>(view);
    const items = mergeLines(view).map((line): Item => {
      // The label has the unit, which leaves room for a counter on a phone.
      const text = formatSortedLine(line, sort).replace(' ms', '');
      if (!line.isInBackup) return { text, note: 'not in backup', status: markLine(run, line) ?? 'gone' };
      return line.misplacedCause
        ? { text, note: `not ${line.misplacedCause.text}`, status: markLine(run, line) }
        : { text, note: 'in backup', status: markLine(run, line) };
    });
    const label = `backup as of ${formatRoundedClock({ l: backupUs, c: 0 })}`;
    return {
      width: 324,
      narrowWidth: 226,
      views: [
        list({
          label,
          hasCompactLabel: true,
          rows: 6,
          compactRows: 6,
          items: [...items, ...getLostLines(run)],
          emptyText: 'no line yet',
        }),
      ],
    };
  },
  formatMessage,
};
