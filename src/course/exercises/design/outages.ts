/** Derives long faults from a design's run: each declared kind, just before each handler that does something new. */

import type { FaultEvent, FuzzCase } from '#/engine/search/trial';
import type { Command, Entry, EntryOf, LinkRef, Micros, NodeId } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { byTime, type FaultModel } from '../random-workload';
import { getDelayedCopy, toMessageRef } from '../systematic-faults';
import type { NamedTrial } from '../test-part';

/** Returns a trial with one fault of this length. */
export type Outage = (lengthUs: Micros) => NamedTrial;

/** The entries of one event. The first starts a handler. */
type Handler = readonly [Entry, ...Entry[]];

const MAX_HANDLERS = 24;
const START_TYPES: readonly Entry['type'][] = ['delivered', 'invoked', 'timer fired'];

/** Ignores numbers, because a heartbeat may carry a counter or a time. */
const getShape = (entry: Entry): string =>
  JSON.stringify([
    entry.type,
    entry.node,
    'kind' in entry ? [entry.kind, entry.to, 'body' in entry && entry.body] : 'key' in entry && entry.key,
    'name' in entry ? entry.name : 'f' in entry && entry.f,
  ]).replace(/[\d.]+/g, '#');

/** Returns the first two handlers with each input and effects, in order. Further ones are periodic work. */
export function listDistinctHandlers(trace: readonly Entry[]): readonly Handler[] {
  const handlers: [Entry, ...Entry[]][] = [];
  for (const entry of trace) {
    const last = handlers.at(-1);
    if (last?.[0].event === entry.event) last.push(entry);
    else if (START_TYPES.includes(entry.type)) handlers.push([entry]);
  }
  const counts = new Map<string, number>();
  const ranked = handlers.map((handler) => {
    const shape = `${handler[0].node} ${handler.map(getShape)}`;
    counts.set(shape, (counts.get(shape) ?? 0) + 1);
    return { handler, rank: counts.get(shape) as number };
  });
  return [1, 2]
    .flatMap((wanted) => ranked.filter(({ rank }) => rank === wanted))
    .slice(0, MAX_HANDLERS)
    .map(({ handler }) => handler)
    .sort((a, b) => a[0].id - b[0].id);
}

const getTemporaryFault =
  (at: Micros, start: Command, end: Command) =>
  (lengthUs: Micros): FaultEvent[] => [
    { at, command: start },
    { at: at + lengthUs, command: end },
  ];

/** A name that the fault's length completes, and its events. */
type LongFault = readonly [name: string, getEvents: (lengthUs: Micros) => readonly FaultEvent[]];

function listNodeFaults({ verbs, mayCrash, links: allLinks }: FaultModel, node: NodeId, at: Micros) {
  const links = allLinks.filter(({ from, to }) => from === node || to === node);
  const faults: LongFault[] = [];
  if (verbs.includes('crash') && mayCrash.includes(node))
    faults.push([
      'an outage of',
      getTemporaryFault(at, { verb: 'crash', node, disk: 'kept' }, { verb: 'restart', node }),
    ]);
  if (verbs.includes('pause'))
    faults.push(['a pause of', getTemporaryFault(at, { verb: 'pause', node }, { verb: 'resume', node })]);
  if (verbs.includes('cut'))
    faults.push(['a partition of', getTemporaryFault(at, { verb: 'cut', links }, { verb: 'heal', links })]);
  if (verbs.includes('clock'))
    for (const sign of [1, -1])
      faults.push(['a clock jump of', (us) => [{ at, command: { verb: 'clock', node, stepUs: sign * us } }]]);
  return faults;
}

function listMessageFaults({ verbs }: FaultModel, delivery: EntryOf<'delivered'>, at: Micros) {
  const message = toMessageRef(delivery);
  const links: LinkRef[] = [{ from: message.from, to: message.to }];
  const setLoss = (loss: number): Command => ({ verb: 'rule', links, rules: { loss } });
  const faults: LongFault[] = [];
  if (verbs.includes('delay'))
    faults.push(['a delay of', (byUs) => [{ at, command: { verb: 'delay', message, byUs } }]]);
  if (verbs.includes('duplicate'))
    faults.push(['a copy that is late by', (us) => getDelayedCopy(message, at, us)]);
  if (verbs.includes('drop'))
    faults.push(['lost messages for', getTemporaryFault(Math.max(0, at - 1), setLoss(1), setLoss(0))]);
  return faults;
}

/** @param trace Of `baseline`, which has no faults. */
export function listOutages(
  model: FaultModel,
  baseline: FuzzCase,
  trace: readonly Entry[],
): readonly Outage[] {
  const handlers = listDistinctHandlers(trace);
  return handlers
    .flatMap(([start], index) => {
      const node = start.node as NodeId;
      const isLast = !handlers.slice(index + 1).some(([later]) => later.node === node);
      return [
        ...listNodeFaults(model, node, start.at - 1),
        ...(isLast ? listNodeFaults(model, node, start.at) : []),
        ...(start.type === 'delivered' ? listMessageFaults(model, start, trace[start.cause]?.at ?? 0) : []),
      ];
    })
    .map(([name, getEvents]) => (lengthUs) => ({
      ...baseline,
      name: `${name} ${formatDuration(lengthUs)}`,
      faults: getEvents(lengthUs),
    }));
}

/**
 * Postpones the calls that follow the start of a trial's fault. Returns null if there are none.
 * @param gapUs Added to the time between the postponed calls.
 */
export function postponeCalls(trial: NamedTrial, byUs: Micros, gapUs: Micros = 0): NamedTrial | null {
  const start = trial.faults[0]?.at ?? 0;
  const first = trial.calls.findIndex(({ at }) => at > start + 1);
  if (first < 0) return null;
  const calls = trial.calls.map((call, i) =>
    i < first ? call : { ...call, at: call.at + byUs + (i - first) * gapUs },
  );
  return { ...trial, name: `${trial.name}, with calls during it`, calls };
}

/**
 * Returns a trial for each call that precedes a trial's fault, with that call moved into the fault. A clean-up then
 * meets work that has stalled in one of its later steps.
 * @param afterUs From the start of the fault to the call.
 */
export function moveEarlierCalls(trial: NamedTrial, afterUs: Micros): NamedTrial[] {
  const start = trial.faults[0]?.at ?? 0;
  const earlier = trial.calls.filter(({ at }) => at <= start + 1);
  // One call has to stay, to start the work that stalls.
  if (earlier.length < 2) return [];
  return earlier.map((moved) => ({
    ...trial,
    name: `${trial.name}, with a call during it`,
    calls: trial.calls.map((call) => (call === moved ? { ...call, at: start + afterUs } : call)).sort(byTime),
  }));
}
