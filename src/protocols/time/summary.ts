/** Result summaries for the time protocols. */

import type { OperationRecord, View } from '#/sim';
import { getNodeDisk, getRoleNodes } from '../selectors';
import type { Summarizer } from '../summarizer';
import { getCells } from './replica';
import { findUnrecoverableWrites, parseWrite, replicasAgree } from './store-properties';
import { formatValue } from './timestamp';

const formatWrittenValue = (op: OperationRecord | undefined): string =>
  op === undefined ? '' : (parseWrite(op).map(({ value }) => formatValue(value))[0] ?? '');

/** Returns the value stored under a write's key by the first replica that has one. */
function formatStoredValue(view: View, op: OperationRecord): string {
  const key = parseWrite(op)[0]?.key ?? '';
  const cell = getRoleNodes(view, 'replica').flatMap((node) => getCells(getNodeDisk(node))[key] ?? [])[0];
  return cell === undefined ? '' : formatValue(cell.value);
}

const getLatencyUs = ({ outcome, invokedAt, completedAt }: OperationRecord): number =>
  outcome === 'ok' && completedAt !== null ? completedAt - invokedAt : 0;

/** Reports whether the latest write was replicated or lost to an older one. */
export const latestWriteSummarizer: Summarizer = {
  outcomes: {
    'nothing written': { text: 'No value has been written yet.', tone: 'plain' },
    writing: { text: '{node} writes {value}.', tone: 'waiting' },
    replicating: { text: '{value} is written. Not every replica has it yet.', tone: 'waiting' },
    converged: { text: 'Every replica has the newest write: {value}.', tone: 'good' },
    diverged: { text: 'The replicas disagree about the newest write.', tone: 'apart' },
    unknown: { text: '{node} wrote {value}, and got no answer.', tone: 'apart' },
    lost: { text: 'The newest write, {lost}, is gone. {node} doesn’t know.', tone: 'bad' },
  },
  summarize({ view, operations }) {
    const writes = operations.filter(({ f }) => f === 'write');
    const [newest, previous] = [writes.at(-1), writes.at(-2)];
    const lostWrite = findUnrecoverableWrites(view, operations).at(-1);
    const reportedWrite = lostWrite ?? newest;
    const clockErrorsUs = getRoleNodes(view, 'replica').map(({ offsetUs }) => Math.abs(offsetUs));
    const values = {
      // Capitalized because it starts a sentence.
      node:
        reportedWrite === undefined
          ? ''
          : `${reportedWrite.node.slice(0, 1).toUpperCase()}${reportedWrite.node.slice(1)}`,
      value: formatWrittenValue(newest),
      lost: formatWrittenValue(lostWrite),
      stored: lostWrite === undefined ? formatWrittenValue(newest) : formatStoredValue(view, lostWrite),
      clockErrorMs: Math.max(0, ...clockErrorsUs) / 1000,
      /** The latency of the slowest acknowledged write. */
      writeMs: Math.max(0, ...writes.map(getLatencyUs)) / 1000,
      gapMs: newest && previous ? (newest.invokedAt - previous.invokedAt) / 1000 : 0,
    };
    if (newest === undefined) return { outcome: 'nothing written', values };
    if (newest.outcome === 'open') return { outcome: 'writing', values };
    if (lostWrite !== undefined) return { outcome: 'lost', values };
    if (newest.outcome !== 'ok') return { outcome: 'unknown', values };
    if (replicasAgree.holds(view, operations)) return { outcome: 'converged', values };
    const isReplicating = view.messages.some(({ kind, status }) => kind === 'gossip' && status !== 'held');
    return { outcome: isReplicating ? 'replicating' : 'diverged', values };
  },
};

/** Smaller errors are not visible in the figure. */
const TOLERANCE_US = 1_000;

/** Reports the clock that is furthest from the time server's. */
export const clockErrorSummarizer: Summarizer = {
  outcomes: {
    accurate: { text: 'Every clock is right to within 1 ms.', tone: 'good' },
    fast: { text: '{node}’s clock is the furthest off: {errorMs} ms fast.', tone: 'apart' },
    slow: { text: '{node}’s clock is the furthest off: {errorMs} ms slow.', tone: 'apart' },
  },
  summarize({ view }) {
    const referenceTimeUs = getRoleNodes(view, 'time')[0]?.wall ?? view.at;
    const offsets = getRoleNodes(view, 'client').map(({ id, wall }) => ({ id, us: wall - referenceTimeUs }));
    const [worst] = offsets.sort((a, b) => Math.abs(b.us) - Math.abs(a.us));
    if (!worst || Math.abs(worst.us) < TOLERANCE_US) return { outcome: 'accurate' };
    const values = { node: worst.id, errorMs: Math.round(Math.abs(worst.us) / 1000) };
    return { outcome: worst.us > 0 ? 'fast' : 'slow', values };
  },
};
