/** Explains what a backup makes of an order's timestamps, in at most three sentences. */

import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { capitalize, formatDuration, formatList } from '#/engine/text';
import { formatStamp } from '../../time/timestamp';
import { explainDrop } from './explain-order';
import { findOrphan, getBackupUs, listLeftOut, type StampedOrder, type Step } from './stamped-order';

const formatOffset = (node: string, offsetUs: Micros) =>
  `${capitalize(node)}’s clock was ${formatDuration(Math.abs(offsetUs))} ${offsetUs > 0 ? 'fast' : 'slow'}`;
const formatClockError = ({ node, clock, at }: Step) => formatOffset(node, clock - at);
const formatBackup = (order: StampedOrder) =>
  `A backup as of ${formatStamp({ l: getBackupUs(order), c: 0 })}`;
const quote = ({ text }: Step) => `“${text}”`;

function explainOrphan(order: StampedOrder, [cause, effect]: readonly [Step, Step]): string[] {
  const skewed = effect.clock === effect.at ? cause : effect;
  return [
    `${formatBackup(order)} has ${quote(effect)}, but not ${quote(cause)}.`,
    `${formatClockError(skewed)}, and the message took only ${formatDuration(effect.at - cause.at)}.`,
  ];
}

function explainRejection({ steps }: StampedOrder, { to, local, at }: EntryOf<'delivered'>): string[] {
  const { time } = steps.at(-1) as Step;
  const name = capitalize(to);
  return [
    `${name} rejected the timestamp ${formatStamp(time)}, which was ${formatDuration(time.l - local)} ahead of its own clock.`,
    local < at ? `${formatOffset(to, local - at)}.` : `${name}’s clock was right.`,
    ...(to === 'kitchen' ? ['The order was paid, but never baked.'] : []),
  ];
}

/** Says where a step got a time that hadn't come yet. */
function explainFutureTime(step: Step): string {
  const name = capitalize(step.node);
  if (step.time.l === step.clock) return `${formatClockError(step)}.`;
  const time = formatStamp({ l: step.time.l, c: 0 });
  return step.step === 0
    ? `${name}’s clock was right, but an earlier “ready” had brought the time ${time}.`
    : `${name} had already seen the time ${time}, and a hybrid clock never goes back.`;
}

function explainComplete(order: StampedOrder): string[] {
  const { steps } = order;
  const leftOut = listLeftOut(order);
  const future = steps.find(({ time, at }) => time.l > at);
  const [firstLeftOut] = leftOut;
  if (firstLeftOut) {
    const missing = leftOut.length === steps.length ? 'the whole order' : formatList(leftOut.map(quote));
    // Shop's time can be ahead and still be in the backup. It is then not why the later steps are left out.
    const isShopAheadToo = future?.step === 0 && future !== firstLeftOut;
    return [
      `${formatBackup(order)}, when the pizza was baked, lacks ${missing}.`,
      explainFutureTime(firstLeftOut),
      ...(isShopAheadToo ? ['A “ready” had pulled Shop ahead too.'] : []),
    ];
  }
  const opening = 'No step is stamped before its cause, so no backup can break this order.';
  const counted = steps.find(({ time }) => time.c > 0);
  const skewed = steps.find(({ clock, at }) => clock !== at);
  if (counted?.step === 0 && counted === future) return [opening, explainFutureTime(counted)];
  if (counted)
    return [
      opening,
      `${capitalize(counted.node)}’s clock said ${formatStamp({ l: counted.clock, c: 0 })}, but it stamped ${formatStamp(counted.time)}.`,
    ];
  return skewed ? [opening, `${formatClockError(skewed)}, but the delay hid that.`] : [opening];
}

function listSentences(order: StampedOrder): string[] {
  const orphan = findOrphan(order);
  if (orphan) return explainOrphan(order, orphan);
  if (order.rejection) return explainRejection(order, order.rejection);
  return order.drop ? [explainDrop(order.drop)] : explainComplete(order);
}

export function explainBackup(order: StampedOrder): Explanation {
  const { steps, messages, ready, rejection, drop } = order;
  const orphan = findOrphan(order);
  const isComplete = !orphan && !rejection && !drop;
  const getTone = (step: Step) => {
    if (step === orphan?.[1]) return 'failed';
    return (orphan || isComplete) && listLeftOut(order).includes(step) ? 'waiting' : 'stored';
  };
  const marks: Explanation['marks'] = steps.map((step) => ({
    node: step.node,
    at: step.at,
    label: `${step.text} ${formatStamp(step.time)}`,
    tone: getTone(step),
  }));
  return {
    text: listSentences(order).join(' '),
    entries: listEntries(isComplete && steps[0]?.time.c ? [ready, ...messages] : messages),
    marks: rejection
      ? [...marks, { node: rejection.to, at: rejection.at, label: 'rejects', tone: 'failed' }]
      : marks,
  };
}
