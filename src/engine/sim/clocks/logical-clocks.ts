/**
 * Lamport, vector and hybrid logical clocks behind one interface. Each rule is a pure function that returns
 * the event's timestamp, which becomes the node's current one.
 */

/** The node at which an event occurs, and its wall clock in any consistent unit. */
interface EventSite {
  readonly node: string;
  readonly wall: number;
}

/** Less, equal or greater; null if the timestamps are incomparable. */
type TimestampOrder = -1 | 0 | 1 | null;

export interface LogicalClock<S> {
  /** Returns a node's timestamp before its first event. */
  readonly init: (nodes: readonly string[]) => S;
  readonly local: (current: S, site: EventSite) => S;
  /** Returns the timestamp of a send event, which the message carries. */
  readonly send: (current: S, site: EventSite) => S;
  readonly receive: (current: S, received: S, site: EventSite) => S;
  readonly compare: (a: S, b: S) => TimestampOrder;
}

function compareNumbers(a: number, b: number): -1 | 0 | 1 {
  if (a < b) return -1;
  if (a > b) return 1;
  return 0;
}

/**
 * A hybrid logical clock timestamp (Kulkarni, Demirbas et al., "Logical physical clocks", OPODIS 2014, figure
 * 5). `l` is the largest physical time seen, counted from 0, and `c` orders events with equal `l`.
 *
 * e → f implies that e has the smaller (l, c). `l` is at least the node's physical time and exceeds it by at
 * most the clock skew ε. `c` is bounded if each node's clock advances between its events.
 */
export interface HybridTimestamp {
  readonly l: number;
  readonly c: number;
}

/** "Send or local event" of figure 5. */
function advanceHybrid(current: HybridTimestamp, { wall: pt }: EventSite): HybridTimestamp {
  const l = Math.max(current.l, pt);
  return { l, c: l === current.l ? current.c + 1 : 0 };
}

/** "Receive event of message m" of figure 5. */
function receiveHybrid(
  current: HybridTimestamp,
  m: HybridTimestamp,
  { wall: pt }: EventSite,
): HybridTimestamp {
  const l = Math.max(current.l, m.l, pt);
  if (l === current.l && l === m.l) return { l, c: Math.max(current.c, m.c) + 1 };
  if (l === current.l) return { l, c: current.c + 1 };
  if (l === m.l) return { l, c: m.c + 1 };
  return { l, c: 0 };
}

export const hybridClock: LogicalClock<HybridTimestamp> = {
  init: () => ({ l: 0, c: 0 }),
  local: advanceHybrid,
  send: advanceHybrid,
  receive: receiveHybrid,
  compare: (a, b) => compareNumbers(a.l, b.l) || compareNumbers(a.c, b.c),
};

const increment = (current: number): number => current + 1;

/**
 * Lamport's clock ("Time, clocks, and the ordering of events in a distributed system", CACM 1978, rules IR1
 * and IR2). a → b implies L(a) < L(b), but not conversely. Events are counted from 1.
 */
export const lamportClock: LogicalClock<number> = {
  init: () => 0,
  local: increment,
  send: increment,
  receive: (current, received) => Math.max(current, received) + 1,
  compare: compareNumbers,
};

/** The number of known events per node. Missing nodes count as 0. */
export type VectorTimestamp = Readonly<Record<string, number>>;

const getCount = (counts: VectorTimestamp, node: string): number =>
  Object.hasOwn(counts, node) ? (counts[node] as number) : 0;

const incrementSlot = (current: VectorTimestamp, { node }: EventSite): VectorTimestamp => ({
  ...current,
  [node]: getCount(current, node) + 1,
});

function mergeVectors(current: VectorTimestamp, other: VectorTimestamp): VectorTimestamp {
  const advancedNodes = Object.keys(other).filter((node) => getCount(other, node) > getCount(current, node));
  return advancedNodes.length === 0
    ? current
    : { ...current, ...Object.fromEntries(advancedNodes.map((node) => [node, getCount(other, node)])) };
}

const hasGreaterSlot = (a: VectorTimestamp, b: VectorTimestamp): boolean =>
  Object.keys(a).some((node) => getCount(a, node) > getCount(b, node));

function compareVectors(a: VectorTimestamp, b: VectorTimestamp): TimestampOrder {
  const [isGreater, isLess] = [hasGreaterSlot(a, b), hasGreaterSlot(b, a)];
  if (isGreater && isLess) return null;
  if (isGreater) return 1;
  if (isLess) return -1;
  return 0;
}

/**
 * Vector clocks (Fidge, "Timestamps in message-passing systems that preserve the partial ordering", 1988;
 * Mattern, "Virtual time and global states of distributed systems", 1989). V(a) < V(b) exactly when a → b.
 */
export const vectorClock: LogicalClock<VectorTimestamp> = {
  init: (nodes) => Object.fromEntries(nodes.map((node) => [node, 0])),
  local: incrementSlot,
  send: incrementSlot,
  receive: (current, received, site) => incrementSlot(mergeVectors(current, received), site),
  compare: compareVectors,
};
