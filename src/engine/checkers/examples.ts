/**
 * Example histories for the model lattice. Each implication has an example that satisfies the weaker model
 * but not the stronger one. Each session guarantee has an anomaly that violates only that guarantee. All use
 * registers with initial value 0.
 */

import type { ModelName } from './names';
import type { History, HistoryOperation } from './operation-history';

export interface Example {
  readonly weaker: ModelName;
  readonly stronger: ModelName;
  /** The common name of the anomaly. */
  readonly name: string;
  /** A one-sentence description, shown to learners. */
  readonly caption: string;
  readonly history: History;
}

export interface Anomaly {
  readonly violatedModel: ModelName;
  readonly name: string;
  readonly caption: string;
  readonly history: History;
}

/** Parses `P0 writes x 1 0-8`: process, verb, key, value and interval. */
function parseOperation(line: string): HistoryOperation {
  const [process, verb, key, value, times] = line.split(' ') as [string, string, string, string, string];
  const [start, end] = times.split('-').map(Number) as [number, number];
  const type = verb === 'writes' ? 'write' : 'read';
  return { process, type, key, value: Number(value), start, end, outcome: 'ok' };
}

const createHistory = (name: string, lines: readonly string[]): History => ({
  name,
  initial: 0,
  operations: lines.map(parseOperation),
});

const staleRead = createHistory('stale read', [
  'P0 writes x 1 0-10',
  'P1 reads x 0 20-30',
  'P1 reads x 1 40-50',
]);

const storeBuffering = createHistory('store buffering', [
  'P0 writes x 1 0-10',
  'P0 reads y 0 20-30',
  'P1 writes y 1 0-10',
  'P1 reads x 0 20-30',
]);

const independentReads = createHistory('independent reads of independent writes', [
  'P0 writes x 1 0-10',
  'P1 writes y 1 0-10',
  'P2 reads x 1 20-30',
  'P2 reads y 0 40-50',
  'P3 reads y 1 20-30',
  'P3 reads x 0 40-50',
]);

const replyWithoutPost = createHistory('a reply without its post', [
  'Ann writes post 1 0-10',
  'Bob reads post 1 20-30',
  'Bob writes reply 1 40-50',
  'Cem reads reply 1 60-70',
  'Cem reads post 0 80-90',
]);

const alternatingReads = createHistory('a change of mind', [
  'P0 writes x 1 0-10',
  'P1 writes x 2 0-10',
  'P1 reads x 1 20-30',
  'P1 reads x 2 40-50',
]);

const crossedWrites = createHistory('crossed writes', [
  'P0 writes x 1 0-10',
  'P0 reads x 2 20-30',
  'P1 writes x 2 0-10',
  'P1 reads x 1 20-30',
]);

const messagePassing = createHistory('message passing', [
  'P0 writes data 1 0-10',
  'P0 writes flag 1 20-30',
  'P1 reads flag 1 40-50',
  'P1 reads data 0 60-70',
]);

const forgottenWrite = createHistory('a forgotten write', ['P0 writes x 1 0-10', 'P0 reads x 0 20-30']);

const readingBackwards = createHistory('reading backwards', [
  'P0 writes x 1 0-10',
  'P1 reads x 1 20-30',
  'P1 reads x 0 40-50',
]);

const loadBuffering = createHistory('load buffering', [
  'P0 reads x 1 0-10',
  'P0 writes y 1 20-30',
  'P1 reads y 1 0-10',
  'P1 writes x 1 20-30',
]);

const createExample = (
  weaker: ModelName,
  stronger: ModelName,
  history: History,
  caption: string,
): Example => ({
  weaker,
  stronger,
  name: history.name,
  caption,
  history,
});

export const examples: readonly Example[] = [
  createExample(
    'sequential',
    'linearizable',
    staleRead,
    'P1 still finds 0 when the write of 1 is over; only real-time order is violated.',
  ),
  createExample(
    'causal',
    'sequential',
    storeBuffering,
    'Both write, and neither sees the other’s write: in any one order somebody was first.',
  ),
  createExample(
    'causal-convergence',
    'sequential',
    independentReads,
    'P2 sees x before y and P3 sees y before x; no write caused the other, so either may come first.',
  ),
  createExample(
    'pram',
    'causal',
    replyWithoutPost,
    'Cem sees Bob’s reply but not the post by Ann that Bob had read before he wrote it.',
  ),
  createExample(
    'weak-causal',
    'causal',
    alternatingReads,
    'Each of P1’s reads makes sense alone, but they need opposite orders of the two writes.',
  ),
  createExample(
    'weak-causal',
    'causal-convergence',
    crossedWrites,
    'Each process believes that the other wrote last, so no order of the two writes suits both.',
  ),
  createExample(
    'read-your-writes',
    'weak-causal',
    messagePassing,
    'P1 sees the flag and not the data written before it, though everybody sees what they wrote themselves.',
  ),
  createExample(
    'monotonic-reads',
    'causal-convergence',
    forgottenWrite,
    'P0 does not find its own write; with a single read nothing goes backwards.',
  ),
  createExample(
    'read-your-writes',
    'pram',
    readingBackwards,
    'P1 sees the write and then does not; it has written nothing that it could miss.',
  ),
  createExample(
    'monotonic-reads',
    'pram',
    messagePassing,
    'P1 sees the flag and not the data written before it; it reads each key once, so no key goes backwards.',
  ),
  createExample(
    'monotonic-writes',
    'pram',
    readingBackwards,
    'P1 sees the write and then does not; with a single write nothing is out of order.',
  ),
  createExample(
    'monotonic-writes',
    'weak-causal',
    replyWithoutPost,
    'Post and reply have different writers, so no process’s writes are seen out of order; cause and effect are.',
  ),
  createExample(
    'writes-follow-reads',
    'weak-causal',
    messagePassing,
    'P0 had read nothing before it wrote, yet P1 sees the later of its writes without the earlier.',
  ),
];

const createAnomaly = (violatedModel: ModelName, history: History, caption: string): Anomaly => ({
  violatedModel,
  name: history.name,
  caption,
  history,
});

/** Each violates one session guarantee and satisfies the other three. */
export const anomalies: readonly Anomaly[] = [
  createAnomaly('read-your-writes', forgottenWrite, 'P0 writes 1 and then reads 0.'),
  createAnomaly(
    'monotonic-reads',
    readingBackwards,
    'P1 reads 1 and then, from a replica that lags behind, 0.',
  ),
  createAnomaly('monotonic-writes', messagePassing, 'P1 sees the second write of P0 and then not the first.'),
  createAnomaly(
    'writes-follow-reads',
    loadBuffering,
    'Each process reads what the other writes only after having read: neither can have been first.',
  ),
];
