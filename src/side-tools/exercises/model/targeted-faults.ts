/**
 * Generates random schedules that are aimed at a learner's code. Each run adds faults or calls to the previous
 * one, at events of its trace. This finds races that last a millisecond, which faults at random times miss.
 */

import { createRng, pickLogUniform, pickOne, pickSubset, type Rng } from '#/engine/search/fuzz/rng';
import type { FaultEvent, FuzzCase } from '#/engine/search/trial';
import type { Command, Entry, EntryOf, Micros, NodeId, Verb } from '#/engine/sim';
import { byTime, type FaultModel, generateWorkload } from './random-workload';
import { getCrashPoints, getDelayedCopy, isSameMessage, toMessageRef } from './systematic-faults';

interface TargetingOptions extends FaultModel {
  /** The trials from which a sequence of changes may start. */
  readonly starts: readonly FuzzCase[];
}

interface Context extends TargetingOptions {
  readonly rng: Rng;
  readonly trial: FuzzCase;
  readonly trace: readonly Entry[];
  /** The node that most changes of this sequence affect. */
  readonly focus: NodeId;
}

/** Returns the changed trial, or null if the trace has no suitable event. */
type Mutation = (context: Context) => FuzzCase | null;

export const RUNS_PER_SEQUENCE = 6;
/** How many of the events after a call or fault are candidates. Later ones are mostly periodic traffic. */
const CANDIDATE_COUNT = 8;
const MAX_REPLAYED_MESSAGES = 6;
const MAX_FAULT_US = 4_000_000;

const withFaults = (trial: FuzzCase, faults: readonly FaultEvent[]): FuzzCase => ({
  ...trial,
  faults: [...trial.faults, ...faults].sort(byTime),
});

const pickDuration = (rng: Rng): Micros => Math.floor(pickLogUniform(rng, 60_000, MAX_FAULT_US));

/** Picks how long after another event something happens. */
const pickOffset = (rng: Rng): Micros => pickOne(rng, [1, 1, 1_000, 1 + rng(30_000)]);

const isDelivery = (entry: Entry): entry is EntryOf<'delivered'> => entry.type === 'delivered';
const isHandlerStart = (entry: Entry): entry is Entry =>
  ['delivered', 'invoked', 'timer fired', 'restarted'].includes(entry.type);

const getKind = (entry: Entry): string => ('kind' in entry ? entry.kind : entry.type);

/** Picks one of the first matching entries after a call or a fault, usually on the focus node. */
function pickEntry<Match extends Entry>(
  { rng, trace, focus }: Context,
  isMatch: (entry: Entry) => entry is Match,
): Match | undefined {
  const anchor = pickOne(
    rng,
    trace.filter(({ type }) => type === 'invoked' || type === 'command'),
  );
  const matches = trace.slice(anchor?.id).filter(isMatch);
  // Picking a kind first makes a rare message as likely as a common one.
  const kind = rng(2) === 0 ? pickOne(rng, [...new Set(matches.map(getKind))]) : undefined;
  const later = matches.filter((entry) => kind === undefined || getKind(entry) === kind);
  const focused = rng(4) > 0 ? later.filter(({ node }) => node === focus) : [];
  const candidates = focused.length > 0 ? focused : later;
  return candidates[rng(1 + rng(Math.min(CANDIDATE_COUNT, candidates.length) || 1))];
}

/** Picks a later handler on the same node: one of the next few, or a user's call. */
function pickLaterHandler({ rng, trace }: Context, { id, node }: Entry): Entry | undefined {
  const later = trace.slice(id + 1).filter((entry) => entry.node === node && isHandlerStart(entry));
  const calls = later.filter(({ type }) => type === 'invoked');
  return pickOne(rng, calls.length > 0 && rng(3) === 0 ? calls : later.slice(0, CANDIDATE_COUNT));
}

const getSendTime = (trace: readonly Entry[], delivery: EntryOf<'delivered'>): Micros =>
  trace[delivery.cause]?.at ?? 0;

/** Delays a message, by extending its delay if it has one. */
function addDelay(
  trial: FuzzCase,
  trace: readonly Entry[],
  delivery: EntryOf<'delivered'>,
  byUs: Micros,
): FuzzCase {
  const message = toMessageRef(delivery);
  let isExtended = false;
  const faults = trial.faults.map((fault) => {
    if (!('command' in fault) || fault.command.verb !== 'delay') return fault;
    if (!isSameMessage(fault.command.message, message)) return fault;
    isExtended = true;
    return { ...fault, command: { ...fault.command, byUs: fault.command.byUs + byUs } };
  });
  if (isExtended) return { ...trial, faults };
  return withFaults(trial, [{ at: getSendTime(trace, delivery), command: { verb: 'delay', message, byUs } }]);
}

const dropMessage: Mutation = (context) => {
  const delivery = pickEntry(context, isDelivery);
  if (!delivery) return null;
  const command: Command = { verb: 'drop', message: toMessageRef(delivery) };
  return withFaults(context.trial, [{ at: getSendTime(context.trace, delivery), command }]);
};

/**
 * Delays a message, and sometimes those that arrive with it, until just after a later handler of its receiver.
 * The delay can change when that handler runs. So messages that are already late are preferred: for them, the
 * trace shows the receiver's real timing.
 */
const postponeMessages: Mutation = (context) => {
  const { rng, trace, trial } = context;
  const deliveries = trace.filter(isDelivery);
  const late = deliveries.filter((delivery) => delivery.at - getSendTime(trace, delivery) > 100_000);
  const first = late.length > 0 && rng(3) > 0 ? pickOne(rng, late) : pickEntry(context, isDelivery);
  if (!first) return null;
  const windowUs = rng(2) * 40_000;
  const group = deliveries.filter(({ to, at }) => to === first.to && Math.abs(at - first.at) <= windowUs);
  const last = group.at(-1) as Entry;
  const target = rng(5) > 0 ? pickLaterHandler(context, last) : undefined;
  const arrivesAt = target ? target.at + pickOffset(rng) : last.at + pickDuration(rng);
  return group
    .slice(0, MAX_REPLAYED_MESSAGES)
    .reduce((changed, delivery) => addDelay(changed, trace, delivery, arrivesAt - delivery.at), trial);
};

/** Makes copies of earlier messages arrive just after a handler has started. */
const replayMessages: Mutation = (context) => {
  const { rng, trace, trial } = context;
  const target = pickEntry(context, isHandlerStart);
  const earlier = trace
    .slice(0, target?.id ?? 0)
    .filter(isDelivery)
    .filter(({ to, copy }) => to === target?.node && copy === 0);
  if (!target || earlier.length === 0) return null;
  const replayed = rng(2) === 0 ? earlier : pickSubset(rng, earlier);
  const start = rng(2) === 0 ? 0 : rng(replayed.length);
  const copies = replayed
    .slice(start, start + MAX_REPLAYED_MESSAGES)
    .flatMap((delivery) => getDelayedCopy(delivery, getSendTime(trace, delivery), target.at - delivery.at));
  return withFaults(trial, copies);
};

const crashInHandler: Mutation = (context) => {
  const { rng, trace, trial, mayCrash } = context;
  const type = pickOne(rng, ['persisted', 'persisted', 'sent', 'delivered']);
  const entry = pickEntry(
    context,
    (other): other is Entry =>
      other.type === type && other.event > 0 && mayCrash.includes(other.node as NodeId),
  );
  const downtimeUs = pickOne(rng, [1_000, 1_000, 50_000, pickDuration(rng)]);
  const crashes = entry ? getCrashPoints(trace, entry, downtimeUs) : [];
  return crashes.length > 0 ? withFaults(trial, pickOne(rng, crashes)) : null;
};

/** Cuts some of a node's links, from one of its handlers on. */
const cutLinks: Mutation = (context) => {
  const { rng, trial } = context;
  const start = pickEntry(context, isHandlerStart);
  if (!start) return null;
  const outgoing = context.links.filter(({ from }) => from === start.node);
  const selected = rng(2) === 0 ? outgoing : pickSubset(rng, outgoing);
  const incoming = selected.map(({ from, to }) => ({ from: to, to: from }));
  const links = pickOne(rng, [selected, incoming, [...selected, ...incoming]]);
  return withFaults(trial, [
    { at: start.at, command: { verb: 'cut', links } },
    { at: start.at + pickDuration(rng), command: { verb: 'heal', links } },
  ]);
};

const pauseNode: Mutation = (context) => {
  const start = pickEntry(context, isHandlerStart);
  if (!start?.node) return null;
  return withFaults(context.trial, [
    { at: start.at, command: { verb: 'pause', node: start.node } },
    { at: start.at + pickDuration(context.rng), command: { verb: 'resume', node: start.node } },
  ]);
};

/** Sets a clock so that a call starts at the same wall-clock time as an earlier one. */
const repeatClockTime: Mutation = ({ rng, trace, trial }) => {
  const calls = trace.filter(({ type }) => type === 'invoked');
  const call = pickOne(rng, calls);
  const earlier = calls.filter(({ at }) => at < call?.at);
  const sameNode = earlier.filter(({ node }) => node === call.node);
  const other = pickOne(rng, sameNode.length > 0 && rng(3) > 0 ? sameNode : earlier);
  if (!other || !call.node) return null;
  const command: Command = { verb: 'clock', node: call.node, stepUs: other.local - call.local };
  return withFaults(trial, [{ at: call.at - 1, command }]);
};

/** Adds or moves a call, so that it starts with another call or just after some event. */
const placeCall: Mutation = (context) => {
  const { rng, trial, callPool } = context;
  const type = pickOne(rng, ['invoked', 'completed', 'sent', 'sent', 'delivered', 'restarted']);
  const event = pickEntry(context, (entry): entry is Entry => entry.type === type);
  if (!event || callPool.length === 0) return null;
  const local = callPool.filter(({ node }) => node === event.node);
  const isLocal = local.length > 0 && rng(type === 'invoked' || type === 'completed' ? 2 : 4) > 0;
  const call = pickOne(rng, isLocal ? local : callPool);
  const at = event.at + (type === 'invoked' ? 0 : pickOffset(rng));
  return {
    ...trial,
    calls: [...trial.calls.filter(({ id }) => id !== call.id), { ...call, at }].sort(byTime),
  };
};

/** Each mutation with the fault that an exercise must allow for it. Repetitions are weights. */
const MUTATIONS: readonly (readonly [Verb | null, Mutation])[] = [
  ['drop', dropMessage],
  ['delay', postponeMessages],
  ['delay', postponeMessages],
  ['delay', postponeMessages],
  ['duplicate', replayMessages],
  ['duplicate', replayMessages],
  ['crash', crashInHandler],
  ['crash', crashInHandler],
  ['crash', crashInHandler],
  ['cut', cutLinks],
  ['pause', pauseNode],
  ['clock', repeatClockTime],
  [null, placeCall],
  [null, placeCall],
];

/**
 * Yields trials without end, in sequences that are independent of each other. The caller runs each trial, and
 * passes its trace to `next`. Deterministic.
 */
export function* generateTargetedTrials(
  options: TargetingOptions,
  seed: number,
  firstSequence: number,
): Generator<FuzzCase, never, readonly Entry[]> {
  const { verbs, starts, callPool, links } = options;
  const mutations = MUTATIONS.filter(([verb]) => verb === null || verbs.includes(verb));
  for (let sequence = firstSequence; ; sequence++) {
    // Negative, so that it differs from the generators of the untargeted schedules.
    const rng = createRng(seed, -2 - sequence);
    const focus = pickOne(rng, links).from;
    let trial = pickOne(rng, starts);
    if (rng(2) === 0) {
      const faults = rng(2) === 0 ? trial.faults : [];
      trial = { seed: rng(1 << 20), faults, calls: generateWorkload(rng, callPool, 3 + rng(6)) };
    }
    for (let run = 0; run < RUNS_PER_SEQUENCE; run++) {
      const trace = yield trial;
      for (let changes = 1 + rng(2), tries = 0; changes > 0 && tries < 10; tries++) {
        const changed = pickOne(rng, mutations)[1]({ ...options, rng, trial, trace, focus });
        if (changed) changes--;
        trial = changed ?? trial;
      }
    }
  }
}
