/** Explains where the merged log lists an order's lines, in at most three sentences. */

import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Params } from '#/engine/sim';
import { capitalize, formatCount, formatDuration, formatList } from '#/engine/text';
import { formatLineStamp, isByCounter } from '../scene';
import type { Inversion, Order, WrittenLine } from './order';

const getOffsetUs = ({ clock, at }: WrittenLine) => clock - at;
const isLamport = (params: Params) => isByCounter({ params }) && params.counterRule === 'larger';
const quoteLine = (line: WrittenLine, params: Params) =>
  `“${line.text}” (${formatLineStamp({ params }, line)})`;

function explainAboveOwn({ line, earlier }: Inversion, params: Params): string[] {
  const name = capitalize(line.node);
  return [
    `${name}’s new ${quoteLine(line, params)} is listed above its earlier ${quoteLine(earlier, params)}.`,
    `Between the two, its clock was set back by ${formatDuration(getOffsetUs(earlier) - getOffsetUs(line))}.`,
  ];
}

function explainAboveCause({ line, earlier }: Inversion, params: Params): string[] {
  const harm = `The log lists ${quoteLine(line, params)} above its cause, ${quoteLine(earlier, params)}.`;
  if (isByCounter({ params })) {
    // A link keeps its messages in order, so each line that the receiver lacks is an order that was dropped.
    const missed = `${formatCount(earlier.number - line.number, 'order')} from ${capitalize(earlier.node)}`;
    return [harm, `${capitalize(line.node)} counts only its own lines, and has missed ${missed}.`];
  }
  const skewed = getOffsetUs(line) === 0 ? earlier : line;
  const error = `${formatDuration(Math.abs(getOffsetUs(skewed)))} ${getOffsetUs(skewed) > 0 ? 'fast' : 'slow'}`;
  const trip = formatDuration(line.at - earlier.at);
  return [harm, `${capitalize(skewed.node)}’s clock was ${error}, and the message took only ${trip}.`];
}

export function explainDrop({ to, reason }: EntryOf<'dropped'>): string {
  const name = capitalize(to);
  const causes: Partial<Record<typeof reason, string>> = {
    lost: 'the message was lost',
    cut: 'the link was cut',
    'receiver down': `${name} was down`,
  };
  return `The order never reached ${name}, because ${causes[reason] ?? 'it was dropped'}.`;
}

function explainStamps({ lines, aboveEarlier }: Order, params: Params): string[] {
  const stamps = lines.map((line) => formatLineStamp({ params }, line));
  const list = formatList(stamps);
  if (isLamport(params)) {
    const rule = 'Each server added 1 to the largest number that it had seen.';
    return [`Causes come first: ${list}.`, ...(aboveEarlier ? [] : [rule])];
  }
  return new Set(stamps).size === stamps.length
    ? [`The lines got ${list}, so each step is listed below the one that caused it.`]
    : [`The lines got ${list}.`, 'Only the rule for ties keeps them in order: Shop, Payment, Kitchen.'];
}

function explainAboveEarlier({ line, earlier }: Inversion, params: Params): string[] {
  const other = `another order’s ${quoteLine(earlier, params)}`;
  const age = formatDuration(line.at - earlier.at);
  return [
    `The log lists ${quoteLine(line, params)} above ${other}, written ${age} earlier.`,
    // Otherwise the line would have the larger Lamport timestamp.
    ...(isLamport(params) ? [`${capitalize(line.node)} hadn’t heard of that line.`] : []),
  ];
}

export function explainOrder(order: Order, params: Params): Explanation {
  const { lines, messages, drop, aboveOwn, aboveCause, aboveEarlier } = order;
  const harm = aboveOwn ?? aboveCause;
  const ending = drop ? [explainDrop(drop)] : [];
  const sentences = harm
    ? [...(aboveOwn ? explainAboveOwn : explainAboveCause)(harm, params), ...ending]
    : [
        ...(drop ? ending : explainStamps(order, params)),
        ...(aboveEarlier ? explainAboveEarlier(aboveEarlier, params) : []),
      ];
  const shown = harm ?? aboveEarlier;
  const getTone = (line: WrittenLine) => {
    if (line === harm?.line) return 'failed';
    return line === shown?.line || line === shown?.earlier ? 'waiting' : 'stored';
  };
  return {
    text: sentences.join(' '),
    entries: listEntries(messages),
    marks: [...new Set([...(shown ? [shown.earlier] : []), ...lines])].map((line) => ({
      node: line.node,
      at: line.at,
      label: `${line.text} ${formatLineStamp({ params }, line)}`,
      tone: getTone(line),
    })),
  };
}
