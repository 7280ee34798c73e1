/** Result summaries for the time protocols. */

import type { OperationRecord, View } from '#/sim';
import { diskOf, nodesOf } from '../selectors';
import type { Summarizer } from '../summarizer';
import { getCells } from './replica';
import { findUnrecoverableWrites, parseWrite, replicasAgree } from './store-properties';
import { formatValue } from './timestamp';

const formatWrittenValue = (op: OperationRecord | undefined): string =>
  op === undefined ? '' : (parseWrite(op).map(({ value }) => formatValue(value))[0] ?? '');

/** Returns the value stored under a write's key by the first replica that has one. */
function formatStoredValue(view: View, op: OperationRecord): string {
  const key = parseWrite(op)[0]?.key ?? '';
  const cell = nodesOf(view, 'replica').flatMap((node) => getCells(diskOf(node))[key] ?? [])[0];
  return cell === undefined ? '' : formatValue(cell.value);
}

const getLatencyUs = ({ outcome, invokedAt, completedAt }: OperationRecord): number =>
  outcome === 'ok' && completedAt !== null ? completedAt - invokedAt : 0;

/** Reports whether the latest write was replicated or lost to an older one. */
export const latestWriteSummary: Summarizer = {
  outcomes: {
    'nothing written': { text: 'No value has been written yet.', tone: 'plain' },
    writing: { text: '{who} writes {value}.', tone: 'waiting' },
    spreading: { text: '{value} is written. Not every replica has it yet.', tone: 'waiting' },
    kept: { text: 'Every replica has the newest write: {value}.', tone: 'good' },
    apart: { text: 'The replicas disagree about the newest write.', tone: 'apart' },
    unknown: { text: '{who} wrote {value}, and got no answer.', tone: 'apart' },
    lost: { text: 'The newest write, {lost}, is gone. {who} doesn’t know.', tone: 'bad' },
  },
  summarize({ view, operations }) {
    const writes = operations.filter(({ f }) => f === 'write');
    const [newest, previous] = [writes.at(-1), writes.at(-2)];
    const lostWrite = findUnrecoverableWrites(view, operations).at(-1);
    const subject = lostWrite ?? newest;
    const clockErrorsUs = nodesOf(view, 'replica').map(({ offsetUs }) => Math.abs(offsetUs));
    const numbers = {
      // Capitalized because it starts a sentence.
      who: subject === undefined ? '' : `${subject.node.slice(0, 1).toUpperCase()}${subject.node.slice(1)}`,
      value: formatWrittenValue(newest),
      lost: formatWrittenValue(lostWrite),
      held: lostWrite === undefined ? formatWrittenValue(newest) : formatStoredValue(view, lostWrite),
      /** The largest clock error, in milliseconds. */
      wrong: Math.max(0, ...clockErrorsUs) / 1000,
      /** The latency of the slowest acknowledged write, in milliseconds. */
      took: Math.max(0, ...writes.map(getLatencyUs)) / 1000,
      between: newest && previous ? (newest.invokedAt - previous.invokedAt) / 1000 : 0,
    };
    if (newest === undefined) return { outcome: 'nothing written', numbers };
    if (newest.outcome === 'open') return { outcome: 'writing', numbers };
    if (lostWrite !== undefined) return { outcome: 'lost', numbers };
    if (newest.outcome !== 'ok') return { outcome: 'unknown', numbers };
    if (replicasAgree.holds(view, operations)) return { outcome: 'kept', numbers };
    const isReplicating = view.messages.some(({ kind, status }) => kind === 'news' && status !== 'held');
    return { outcome: isReplicating ? 'spreading' : 'apart', numbers };
  },
};

/** Smaller errors are not visible in the figure. */
const TOLERANCE_US = 1_000;

/** Reports the clock that is furthest from the time server's. */
export const clockErrorSummary: Summarizer = {
  outcomes: {
    right: { text: 'Every clock is right to within 1 ms.', tone: 'good' },
    fast: { text: '{who}’s clock is the furthest off: {by} ms fast.', tone: 'apart' },
    slow: { text: '{who}’s clock is the furthest off: {by} ms slow.', tone: 'apart' },
  },
  summarize({ view }) {
    const time = nodesOf(view, 'time')[0]?.wall ?? view.at;
    const offsets = nodesOf(view, 'client').map(({ id, wall }) => ({ id, us: wall - time }));
    const [worst] = offsets.sort((a, b) => Math.abs(b.us) - Math.abs(a.us));
    if (!worst || Math.abs(worst.us) < TOLERANCE_US) return { outcome: 'right' };
    const numbers = { who: worst.id, by: Math.round(Math.abs(worst.us) / 1000) };
    return { outcome: worst.us > 0 ? 'fast' : 'slow', numbers };
  },
};
