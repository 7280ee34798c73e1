/** Says why a write to the lamp ended as it did. Every fact is from its own messages, or from those of a write that it met. */

import { asMessage } from '#/engine/contracts/selectors';
import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import { formatCell } from '../scenes/lamp';
import { formatStamp } from '../timestamp';
import type { TimeMessages } from '../types';
import { type Comparison, getClockOffsetUs, isOlder, type LoggedWrite, type StampedWrite } from './write-log';

type LaneMark = Explanation['marks'][number];

/** Events that are further apart aren't drawn together, or each message would be a sliver. */
const MAX_DRAWN_US = 1.5 * second;

const quote = ({ cell }: StampedWrite) => `“${cell.value}”`;
const getReplica = ({ cell }: StampedWrite) => cell.timestamp.writer;
const getStamp = ({ cell }: StampedWrite) => formatStamp(cell.timestamp);
const getStampedUs = ({ update }: StampedWrite) => update.sent.at;
const isCounted = ({ cell }: StampedWrite) => cell.timestamp.isCounter === true;

const formatOffset = (offsetUs: Micros): string =>
  offsetUs === 0 ? 'right' : `${formatDuration(Math.abs(offsetUs))} ${offsetUs < 0 ? 'slow' : 'fast'}`;

const describeClock = (write: StampedWrite) =>
  `${getReplica(write)}’s clock was ${formatOffset(getClockOffsetUs(write))}`;

const markCopy = (node: string, at: Micros, write: StampedWrite): LaneMark => ({
  node,
  at,
  label: `${write.cell.value} ${getStamp(write)}`,
  tone: 'stored',
});

const markStamp = (write: StampedWrite) => markCopy(getReplica(write), getStampedUs(write), write);

const markCopies = ({ copies, invoked }: LoggedWrite): LaneMark[] =>
  Object.entries(copies).flatMap(([node, copy]) => (copy ? markCopy(node, invoked.at, copy) : []));

/** Says what had become of a message that hadn't arrived before an entry. */
function describeMiss({ sent, end }: LoggedMessage, beforeId = Infinity): string {
  if (end?.type !== 'dropped' || end.id > beforeId) return 'was still on its way';
  if (end.reason === 'receiver down') return `came while ${sent.to} was down`;
  return end.reason === 'cut' ? 'was stopped by the cut' : 'was lost';
}

/** Says how a newer write got a timestamp that loses to an older write's. */
function describeReversal(older: StampedWrite, newer: StampedWrite): string {
  const [first, last] = [getReplica(older), getReplica(newer)];
  if (isCounted(newer)) {
    const cause = describeMiss(older.update, newer.update.sent.id);
    const version =
      getStamp(older) === getStamp(newer)
        ? `${getStamp(newer)} too, and ${first} wins a tie`
        : `only ${getStamp(newer)}`;
    return `Replica ${last} hadn’t heard of ${formatCell(older.cell)}, because ${first}’s update ${cause}. So ${last} gave the newer ${quote(newer)} ${version}.`;
  }
  const gap = formatDuration(getStampedUs(newer) - getStampedUs(older));
  const cause =
    first === last
      ? `${last}’s clock had been set back by ${formatDuration(getClockOffsetUs(older) - getClockOffsetUs(newer))}`
      : describeClock(getClockOffsetUs(newer) === 0 ? older : newer);
  return `Ann’s ${quote(newer)} reached ${last} ${gap} after her ${quote(older)} reached ${first}, but ${cause}. So ${quote(newer)} got the timestamp ${getStamp(newer)}, which loses to ${getStamp(older)}.`;
}

function explainLoss(write: LoggedWrite, loser: StampedWrite, loss: Comparison): Explanation {
  const { message, entry, incoming, stored = incoming } = loss;
  const winner = loss.isReplaced ? incoming : stored;
  const replica = message.sent.to;
  const text = `${describeReversal(winner, loser)} Ann heard “done”, but ${replica} threw ${quote(loser)} away.`;
  const label = `${loss.isReplaced ? 'back to' : 'keeps'} ${quote(winner)}`;
  const harm: LaneMark = { node: replica, at: entry.at, label, tone: 'harm' };
  const isDrawn = ({ request }: StampedWrite) => entry.at - request.sent.at <= MAX_DRAWN_US;
  if (!isDrawn(loser))
    return {
      text,
      entries: listEntries([message]),
      marks: [markCopy(replica, message.sent.at, stored), harm],
    };
  // A clock's timestamp doesn't depend on the update, unless that is what brought the older write.
  const update = isCounted(winner) || message === loser.request ? winner.update : undefined;
  const earlier = isDrawn(winner) ? [winner.request, update] : [];
  const ending =
    message === loser.request
      ? [{ ...harm, label: `${markStamp(loser).label}: loses` }]
      : [markStamp(loser), harm];
  return {
    text,
    entries: listEntries([...new Set([...earlier, loser.request, loser.reply, message])]),
    marks: [...(isDrawn(winner) ? [markStamp(winner)] : markCopies(write)), ...ending],
  };
}

/** Says how a write got its timestamp. */
function describeStamp(write: StampedWrite, met: StampedWrite | undefined): string {
  const replica = getReplica(write);
  if (!isCounted(write))
    return `Replica ${describeClock(write)}, and gave ${quote(write)} the timestamp ${getStamp(write)}.`;
  return `Replica ${replica} had ${met ? formatCell(met.cell) : 'nothing'}, so it gave ${quote(write)} ${getStamp(write)}.`;
}

/** Says what the other replica did with a write that wasn't ignored. */
function describeArrival({ message, incoming, stored, isReplaced }: Comparison): string {
  const replica = message.sent.to;
  if (!stored) return `Replica ${replica} saved it too.`;
  const isNewest = isOlder(stored, incoming);
  const other = `${isNewest ? 'the older' : 'Ann’s newer'} ${formatCell(stored.cell)}`;
  const winner = getReplica(isReplaced ? incoming : stored);
  const tie = getStamp(stored) === getStamp(incoming) ? `, only because ${winner} wins a tie` : '';
  if (isReplaced) return `At ${replica}, it replaced ${other}${tie}.`;
  const luck = isNewest ? ', but by luck both say the same' : '';
  return `Replica ${replica} kept ${other}${tie}${luck}.`;
}

function explainSuccess(write: LoggedWrite, stamped: StampedWrite, arrival: Comparison): Explanation {
  const { message, entry, stored, isReplaced } = arrival;
  const isResent = message !== stamped.update;
  const resend = isResent
    ? ` The first update ${describeMiss(stamped.update, entry.id)}, but a resend arrived.`
    : '';
  const isOrdinary = !isResent && isReplaced && stored === write.met;
  const aside =
    isOrdinary && isCounted(stamped) && getClockOffsetUs(stamped) !== 0
      ? ` Replica ${describeClock(stamped)}, but versions don’t use a clock.`
      : '';
  const isDrawn = entry.at - write.invoked.at <= MAX_DRAWN_US;
  const kept = isReplaced || !stored ? stamped : stored;
  return {
    text: `${describeStamp(stamped, write.met)}${resend} ${describeArrival(arrival)}${aside}`,
    entries: listEntries([
      stamped.request,
      stamped.reply,
      stamped.update,
      isDrawn && isResent ? message : undefined,
    ]),
    marks: [
      ...markCopies(write),
      markStamp(stamped),
      ...(isDrawn ? [markCopy(message.sent.to, entry.at, kept)] : []),
    ],
  };
}

function explainSingleCopy(write: LoggedWrite, stamped: StampedWrite): Explanation {
  const { update, request, reply } = stamped;
  const replica = getReplica(stamped);
  return {
    text: `Replica ${replica} saved ${formatCell(stamped.cell)}, and Ann heard “done”. But ${replica}’s update ${describeMiss(update)}. So it didn’t bring this write to ${update.sent.to}, and the replicas were out of sync.`,
    entries: listEntries([request, reply, update]),
    marks: [...markCopies(write), markStamp(stamped)],
  };
}

function explainRejection(write: LoggedWrite, request: LoggedMessage, met: StampedWrite): Explanation {
  const { latestTimestamp } = asMessage<TimeMessages>(request.sent).body as TimeMessages['write'];
  const replica = getReplica(met);
  const isDrawn = request.sent.at - met.request.sent.at <= MAX_DRAWN_US;
  return {
    text: `Replica ${replica} had saved Ann’s earlier ${formatCell(met.cell)}, but its “done” ${describeMiss(met.reply)}. So this “${write.invoked.value}” was based on v${latestTimestamp.c}, and ${replica} rejected it. It wasn’t ignored silently: Ann knows, and can try again.`,
    entries: listEntries([...(isDrawn ? [met.request, met.reply] : []), request, write.reply]),
    marks: [
      isDrawn ? markStamp(met) : markCopy(replica, request.sent.at, met),
      { node: replica, at: request.end?.at ?? request.sent.at, label: 'rejects', tone: 'waiting' },
    ],
  };
}

function describeSilence(write: LoggedWrite, request: LoggedMessage, hasOneWriter: boolean): string {
  const { invoked, reply, stamped, loss } = write;
  const replica = request.sent.to;
  const value = `“${invoked.value}”`;
  const doubt = 'Ann got no answer, so she can’t tell what happened.';
  if (!reply) {
    const rule = hasOneWriter ? ` Only ${replica} may take writes, so she can’t use the other replica.` : '';
    return `Ann’s ${value} to ${replica} ${describeMiss(request)}, so no replica saved it. ${doubt}${rule}`;
  }
  if (!stamped)
    return `Replica ${replica} rejected ${value} as out of date, but its reply ${describeMiss(reply)}. ${doubt}`;
  const action =
    loss?.message === request
      ? `threw ${formatCell(stamped.cell)} away`
      : `saved ${formatCell(stamped.cell)}`;
  return `Replica ${replica} ${action}, but its “done” ${describeMiss(reply)}. ${doubt}`;
}

/** @param hasOneWriter Whether the client sends every write to the same replica. */
export function explainWrite(write: LoggedWrite, hasOneWriter: boolean): Explanation {
  const { invoked, request, completion, stamped, met, loss, arrival } = write;
  if (!request || !completion) throw new Error(`The write ${invoked.op} hasn’t ended.`);
  if (completion.outcome === 'failed' && met) return explainRejection(write, request, met);
  if (completion.outcome === 'ok' && stamped) {
    if (loss) return explainLoss(write, stamped, loss);
    return arrival ? explainSuccess(write, stamped, arrival) : explainSingleCopy(write, stamped);
  }
  return {
    text: describeSilence(write, request, hasOneWriter),
    entries: listEntries([request, write.reply]),
    marks: [
      ...markCopies(write),
      { node: invoked.node ?? '', at: completion.at, label: 'no answer', tone: 'waiting' },
    ],
  };
}
