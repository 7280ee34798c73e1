/** Derives faults systematically from the fault-free run of a learner's code, so that none depends on luck. */

import type { FaultEvent } from '#/engine/search/trial';
import type { Command, Entry, LinkRef, MessageRef, Micros, NodeId, Verb } from '#/engine/sim';
import { HEALTHY_LATENCY } from './exercise-run';

interface NamedFaults {
  /** Completes "It failed with …". */
  readonly name: string;
  readonly faults: readonly FaultEvent[];
}

const MAX_MESSAGES = 16;
const MAX_RACES_PER_MESSAGE = 3;
const MAX_COPIED_MESSAGES = 60;
const MAX_CRASHES = 48;
const MAX_FURTHER_CRASHES = 4;
const DELAY_US = 2_500_000;
const DOWNTIME_US = 50_000;

/** The trace entries that a crash's `afterEffect` counts. */
export const EFFECT_TYPES: ReadonlySet<Entry['type']> = new Set([
  'sent',
  'persisted',
  'completed',
  'timer set',
  'timer cancelled',
]);

export const toMessageRef = ({ from, to, kind, nth, copy }: MessageRef): MessageRef => ({
  from,
  to,
  kind,
  nth,
  ...(copy && { copy }),
});

export const isSameMessage = (a: MessageRef, b: MessageRef): boolean =>
  a.from === b.from &&
  a.to === b.to &&
  a.kind === b.kind &&
  a.nth === b.nth &&
  (a.copy ?? 0) === (b.copy ?? 0);

/** Duplicates a message when it is sent. The copy arrives at least `afterUs` after the original. */
export const getDelayedCopy = (original: MessageRef, sentAt: Micros, afterUs: Micros): FaultEvent[] => {
  const message = toMessageRef(original);
  const byUs = Math.max(1, afterUs - HEALTHY_LATENCY.minUs);
  return [
    { at: sentAt, command: { verb: 'duplicate', message } },
    { at: sentAt, command: { verb: 'delay', message: { ...message, copy: 1 }, byUs } },
  ];
};

/** Returns a crash and a restart for each effect of the handler that produced an entry. */
export function getCrashPoints(
  trace: readonly Entry[],
  { event, node, at }: Entry,
  downtimeUs: Micros,
): readonly FaultEvent[][] {
  if (node === null) return [];
  return trace
    .filter((entry) => entry.event === event && EFFECT_TYPES.has(entry.type))
    .map((_, i) => [
      { at: at - 1, command: { verb: 'crash', node, disk: 'kept', afterEffect: i + 1 } },
      { at: at - 1, crashedNode: node, afterUs: downtimeUs },
    ]);
}

function getMessageFaults(trace: readonly Entry[], verbs: readonly Verb[]): NamedFaults[] {
  const sent = trace.filter((entry) => entry.type === 'sent').slice(0, MAX_MESSAGES);
  return sent.flatMap((entry) => {
    const message = toMessageRef(entry);
    const faults: [string, Command][] = [
      ['one lost message', { verb: 'drop', message }],
      ['one duplicated message', { verb: 'duplicate', message }],
      ['one late message', { verb: 'delay', message, byUs: DELAY_US }],
    ];
    return faults
      .filter(([, { verb }]) => verbs.includes(verb))
      .map(([name, command]) => ({ name, faults: [{ at: entry.at, command }] }));
  });
}

/**
 * Drops or delays the ninth and tenth message of each kind. Code that sorts counters as text works until
 * those two are out of order.
 */
export const getTwoDigitFaults = (trace: readonly Entry[], verbs: readonly Verb[]): NamedFaults[] =>
  getMessageFaults(
    trace.filter((entry) => entry.type === 'sent' && [9, 10].includes(entry.nth)),
    verbs.filter((verb) => verb !== 'duplicate'),
  );

/** Returns the first write of each handler that writes. */
function listWrites(trace: readonly Entry[], mayCrash: readonly NodeId[]): readonly Entry[] {
  const writes = trace.filter(
    ({ type, event, node }) => type === 'persisted' && event > 0 && mayCrash.includes(node as NodeId),
  );
  return writes.filter(({ event }, i) => event !== writes[i - 1]?.event).slice(0, MAX_CRASHES);
}

/** Crashes a node after each effect of each handler that writes. */
const getCrashes = (trace: readonly Entry[], mayCrash: readonly NodeId[]): NamedFaults[] =>
  listWrites(trace, mayCrash)
    .flatMap((write) => getCrashPoints(trace, write, DOWNTIME_US))
    .slice(0, MAX_CRASHES)
    .map((faults) => ({ name: 'one crash in the middle of a handler', faults }));

/** Crashes a node after a write, and again while a partition of `allLinks`, if any, keeps its recovery from finishing. */
export const getInterruptedRecoveries = (
  trace: readonly Entry[],
  mayCrash: readonly NodeId[],
  allLinks: readonly LinkRef[],
): NamedFaults[] =>
  listWrites(trace, mayCrash)
    .slice(0, MAX_MESSAGES)
    .map((write) => {
      const node = write.node as NodeId;
      const links = allLinks.filter(({ from }) => from === node);
      const crash: Command = { verb: 'crash', node, disk: 'kept' };
      const commands: [Micros, Command][] = [
        [0, crash],
        [DOWNTIME_US, { verb: 'cut', links }],
        [DOWNTIME_US, { verb: 'restart', node }],
        [DELAY_US / 2, crash],
        [DELAY_US / 2 + DOWNTIME_US, { verb: 'restart', node }],
        [DELAY_US, { verb: 'heal', links }],
      ];
      const faults = commands
        .filter(([, command]) => links.length > 0 || !('links' in command))
        .map(([afterUs, command]) => ({ at: write.at + afterUs, command }));
      return { name: 'a second crash during recovery', faults };
    });

/** Given a run with a restart, adds a crash after each of the first writes that follow its last fault. */
export function getFurtherCrashes(
  faults: readonly FaultEvent[],
  trace: readonly Entry[],
  mayCrash: readonly NodeId[],
): NamedFaults[] {
  if (!trace.some(({ type }) => type === 'restarted')) return [];
  const later = trace.filter(({ at }) => at > (faults.at(-1)?.at ?? 0));
  return listWrites(later, mayCrash)
    .slice(0, MAX_FURTHER_CRASHES)
    .map(({ node, at }) => ({
      name: 'another crash after recovery',
      faults: [
        ...faults,
        { at, command: { verb: 'crash', node: node as NodeId, disk: 'kept' } },
        { at: at + DOWNTIME_US, command: { verb: 'restart', node: node as NodeId } },
      ],
    }));
}

export const getSingleFaults = (
  trace: readonly Entry[],
  verbs: readonly Verb[],
  mayCrash: readonly NodeId[],
): readonly NamedFaults[] => [
  ...getMessageFaults(trace, verbs),
  ...(verbs.includes('crash') ? getCrashes(trace, mayCrash) : []),
];

/**
 * Given the run with one late or duplicated message, returns schedules in which that message arrives just after
 * another one, or after a call. This catches handlers that await between a check and a write.
 */
export function getRaces(
  [fault]: readonly FaultEvent[],
  faultFreeTrace: readonly Entry[],
  trace: readonly Entry[],
): NamedFaults[] {
  if (!fault || !('command' in fault) || !('message' in fault.command)) return [];
  const { verb, message } = fault.command;
  const arrival = faultFreeTrace.find((entry) => entry.type === 'delivered' && isSameMessage(entry, message));
  if (!arrival || verb === 'drop') return [];
  const isRival = (entry: Entry) =>
    verb === 'duplicate'
      ? entry.type === 'delivered' && isSameMessage(entry, { ...message, copy: 1 })
      : entry.type === 'invoked' || (entry.type === 'delivered' && !isSameMessage(entry, message));
  return trace
    .filter((entry) => entry.node === message.to && entry.at >= arrival.at && isRival(entry))
    .slice(0, MAX_RACES_PER_MESSAGE)
    .map((rival) => ({
      name: 'two events at almost the same moment',
      faults: [
        ...(verb === 'duplicate' ? [fault] : []),
        { at: fault.at, command: { verb: 'delay', message, byUs: rival.at + 1 - arrival.at } },
      ],
    }));
}

/** Delivers the messages a second time, much later. This catches code that forgets keys or tombstones. */
export const getLateCopies = (trace: readonly Entry[], afterUs: Micros): NamedFaults => ({
  name: 'copies of messages that arrive minutes late',
  faults: trace
    .filter((entry) => entry.type === 'sent')
    .slice(0, MAX_COPIED_MESSAGES)
    .flatMap((entry) => getDelayedCopy(entry, entry.at, afterUs)),
});
