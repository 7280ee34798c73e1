/** The specs of the last-writer-wins store and of clock synchronization. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, type RunSnapshot } from '#/engine/contracts/spec';
import type { Json, OperationRecord } from '#/engine/sim';
import { capitalize, formatDuration, formatNamed, formatValue } from '#/engine/text';
import { explainOrder, explainSilence, findStamp } from './explain';
import { getCells } from './replica';
import type { Measurement } from './stopwatch';
import type { Cells, Discard, StoreParams } from './types';
import { endedBefore, parseWrite } from './writes';

const quote = (value: Json): string => (typeof value === 'string' ? `“${value}”` : formatValue(value));

const findSave = (run: RunSnapshot, id: unknown) =>
  getEffects<Cells>(run, 'store').find(({ value }) => Object.values(value).some(({ call }) => call === id));

/** A write whose reply was lost is still older than one that began after it was saved and given up on. */
const isOlderWrite = (run: RunSnapshot, a: OperationRecord, b: OperationRecord): boolean =>
  endedBefore(a, b) ||
  (a.node === b.node &&
    a.invokedEntry < b.invokedEntry &&
    (findSave(run, a.id)?.at ?? Infinity) <= b.invokedAt);

/** True for a read that began after a write newer than its result was acknowledged. */
function isStaleRead({ operations }: RunSnapshot, read: OperationRecord): boolean {
  if (read.f !== 'read' || read.outcome !== 'ok') return false;
  const writes = operations.flatMap(parseWrite);
  const sources = writes.filter(({ value }) => value === read.observation?.value);
  return writes.some(
    ({ op }) => endedBefore(op, read) && sources.every((source) => endedBefore(source.op, op)),
  );
}

function measureStore(run: RunSnapshot) {
  const { operations, view } = run;
  const getName = (node: string) => capitalize(run.getName(node));
  const writes = operations.flatMap(parseWrite);
  const acknowledged = writes.filter(({ op }) => op.outcome === 'ok');
  const findWrite = (call: string | undefined) => writes.find(({ op }) => op.id === call);
  const diskWrites = getEffects<Cells>(run, 'store');

  const replicas = getRoleNodes(view, 'replica');
  const newest = writes.at(-1);
  const getStoredWrites = (key: string) =>
    replicas.map((node) => findWrite(getCells(getNodeDisk(node))[key]?.call));
  const stored = getStoredWrites(newest?.key ?? '').map((write) => write?.value ?? null);
  const otherIndex = stored.findIndex((value) => value !== stored[0]);

  const discards = getEffects<Discard>(run, 'discard').flatMap(({ node, value }) => {
    const [kept, lost] = [findWrite(value.kept.call), findWrite(value.discarded.call)];
    return kept &&
      lost?.op.outcome === 'ok' &&
      kept.value !== lost.value &&
      isOlderWrite(run, kept.op, lost.op)
      ? [{ replica: getName(node), writer: getName(lost.op.node), kept, lost }]
      : [];
  });
  const discard = discards.at(-1);
  const staleReads = operations.filter((read) => isStaleRead(run, read));
  const [staleRead] = staleReads;
  const unanswered = run.shortfall.find(({ f }) => f === 'write');
  const offsetsUs = replicas.map(({ offsetUs }) => offsetUs);
  const previous = writes.at(-2);
  const [olderUs, newerUs] = [previous, newest].map(
    (write) => findStamp(run, write?.op.id)?.value.timestamp.l,
  );
  return {
    run,
    previous,
    /** How far the newest write's timestamp is after the previous write's. 0 until both have one. */
    stampLeadMs: olderUs === undefined || newerUs === undefined ? 0 : (newerUs - olderUs) / 1000,
    discarded: new Set(discards.map(({ lost }) => lost)).size,
    clockErrorMs: Math.max(0, ...offsetsUs.map(Math.abs)) / 1000,
    /** The latency of the slowest acknowledged write. */
    writeMs: Math.max(
      0,
      ...run.requests
        .filter(({ f, outcome }) => f === 'write' && outcome === 'ok')
        .map(({ startedAt, endedAt }) => Math.round((Number(endedAt) - startedAt) / 1000)),
    ),
    gapMs: newest && previous ? (newest.op.invokedAt - previous.op.invokedAt) / 1000 : 0,
    newest,
    /** Each replica's value for the key of the newest write. */
    storedValues: stored,
    isNewestEverywhere: stored.every((value) => value === newest?.value),
    discard,
    /** The discarded writes, and the reads that returned an older value instead. */
    discardVictims: [
      ...new Set(discards.map(({ lost }) => lost.op)),
      ...staleReads.filter((read) =>
        discards.some(
          ({ kept, lost }) => kept.value === read.observation?.value && endedBefore(lost.op, read),
        ),
      ),
    ],
    /** The newest write that some replica has. */
    newestStored: writes.findLast((write) => getStoredWrites(newest?.key ?? '').includes(write))?.op,
    staleReads,
    shortfall: run.shortfall,
    hasAbandoned: run.abandoned.length > 0,
    isOlderEverywhere: discard?.lost === newest && stored.every((value) => value === discard?.kept.value),
    // Until the run is settled, a copy may still be in flight.
    erased: acknowledged.findLast(
      ({ op, key }) =>
        run.isSettled &&
        getStoredWrites(key).every((write) => !write || endedBefore(write.op, op)) &&
        diskWrites.some(
          ({ node, at, value }) =>
            value[key]?.call === op.id &&
            run.outages.some(
              (outage) => outage.isDiskLost && outage.node === node && (outage.to ?? Infinity) >= at,
            ),
        ),
    ),
    disagreement:
      otherIndex > 0 &&
      [0, otherIndex]
        .map((i) => `${getName(replicas[i]?.id ?? '')} has ${quote(stored[i] ?? null)}`)
        .join(', '),
    staleRead: staleRead && { reader: getName(staleRead.node), value: staleRead.observation?.value ?? null },
    unanswered: unanswered && {
      ...unanswered,
      client: getName(unanswered.node),
      wasSaved: findSave(run, unanswered.id) !== undefined,
    },
    isSettled: run.isSettled,
    hasLostDisk: hasLostDisk(run, 'replica'),
    params: getRunParams<StoreParams>(view),
  };
}

type StoreFacts = ReturnType<typeof measureStore>;

const UPDATE_MISSED = 'A replication message never arrived, and none is sent twice.';

function explainStore(facts: StoreFacts, noun: string): string | null {
  const { run, discard, erased, unanswered, disagreement, previous, newest, params } = facts;
  if (discard) return explainOrder(run, discard.kept.op.id, discard.lost.op.id, true, noun);
  if (erased || (disagreement && facts.hasLostDisk)) return 'A server lost its disk.';
  if (unanswered) return explainSilence(run, unanswered, unanswered.wasSaved, noun);
  const replicas = getRoleNodes(run.view, 'replica').map(({ id }) => id);
  const fault = findFault(run, replicas, { startedAt: run.view.at, endedAt: null });
  if (disagreement && params.gossipUs > 0 && fault)
    return `The servers haven’t synced, because ${formatFault(run, fault)}.`;
  if (disagreement && params.gossipUs > 0)
    return 'The servers resend their values, but an update hasn’t got through.';
  if (disagreement && facts.isSettled) return UPDATE_MISSED;
  const [abandoned] = run.abandoned;
  if (abandoned)
    return `${capitalize(run.getName(abandoned.node))} crashed, so a request was left unfinished.`;
  if (facts.staleRead || run.shortfall.length > 0 || !facts.isNewestEverywhere) return null;
  return explainOrder(run, previous?.op.id, newest?.op.id, false, noun);
}

/** The sentences that depend on what the store holds. */
interface StoreWording {
  /** What the lesson calls A and B. */
  readonly noun: 'Replica' | 'Server';
  readonly empty: string;
  readonly formatWriting: (value: string) => string;
  /** Every replica has the newest write. */
  readonly formatSuccess: (value: string, writeMs: number) => string;
  /** Every replica has an older write instead of the newest. */
  readonly formatLoss: (values: { kept: string; lost: string; writer: string }, writeMs: number) => string;
}

const createStoreSpec = (wording: StoreWording) =>
  defineSpec<StoreFacts>({
    requests: { noun: ['request', 'requests'] },
    measure: measureStore,
    safety: {
      'no write loses to an older one': {
        findViolation({ discard, discardVictims, isOlderEverywhere, writeMs }) {
          if (!discard) return null;
          const { replica, writer, kept, lost } = discard;
          const text = isOlderEverywhere
            ? wording.formatLoss(
                { kept: formatValue(kept.value), lost: formatValue(lost.value), writer },
                writeMs,
              )
            : `${wording.noun} ${replica} kept ${quote(kept.value)} and discarded the newer ${quote(lost.value)}.`;
          return { text, involved: discardVictims };
        },
      },
      'an acknowledged write stays on a disk': {
        findViolation: ({ erased }) =>
          erased
            ? {
                text: `${quote(erased.value)} was confirmed, but no server has it any more.`,
                involved: [erased.op],
              }
            : null,
      },
    },
    liveness: {
      'every write is answered': {
        findViolation({ unanswered, shortfall: involved }) {
          if (!unanswered) return null;
          const { id, client, value, outcome, wasSaved } = unanswered;
          if (id === null) return { text: `${client} didn’t send ${quote(value)}.`, involved };
          if (outcome === 'failed') return { text: `${client}’s ${quote(value)} was rejected.`, involved };
          const text = wasSaved
            ? `${quote(value)} was saved, but ${client} got no answer.`
            : `No server saved ${quote(value)}, and ${client} got no answer.`;
          return { text, involved };
        },
      },
      'replicas agree': {
        harm: 'lost',
        isExercised: ({ run, newestStored }) => run.counts.answered > 0 || newestStored !== undefined,
        findViolation: ({ disagreement, newestStored }, isPermanent) =>
          disagreement && newestStored
            ? {
                text: `${isPermanent ? 'Out of sync forever' : 'The servers disagree'}: ${disagreement}.`,
                involved: [newestStored],
              }
            : null,
      },
      // The store doesn't promise fresh reads, so a stale read only means that an update was late.
      'updates arrive before they are read': {
        findViolation: ({ staleRead, staleReads }) =>
          staleRead
            ? {
                text: `${staleRead.reader} read ${quote(staleRead.value)} after a newer write was done.`,
                involved: staleReads,
              }
            : null,
      },
    },
    describeProgress({ newest, isNewestEverywhere, disagreement }) {
      if (!newest) return wording.empty;
      if (newest.op.outcome === 'open') return wording.formatWriting(formatValue(newest.value));
      if (isNewestEverywhere) return `Every server has ${quote(newest.value)}.`;
      return disagreement ? `For now, ${disagreement}.` : null;
    },
    describeSuccess({ newest, isNewestEverywhere, hasAbandoned, writeMs, storedValues: [stored] }) {
      if (newest && isNewestEverywhere && !hasAbandoned)
        return wording.formatSuccess(formatValue(newest.value), writeMs);
      return hasAbandoned && stored ? `Every server has ${quote(stored)}.` : null;
    },
    explain: (facts) => explainStore(facts, wording.noun),
  });

export const storeSpec = createStoreSpec({
  noun: 'Replica',
  empty: 'No value has been written yet.',
  formatWriting: (value) => `Writing ${value}…`,
  formatSuccess: (value) => `Every replica has the newest write: ${value}.`,
  formatLoss: ({ lost, writer }) => `The newest write, ${lost}, is gone. ${writer} was told it’s saved.`,
});

export const lampSpec = createStoreSpec({
  noun: 'Replica',
  empty: 'Ann hasn’t touched the lamp yet.',
  formatWriting: (value) => `Ann asks to turn the lamp ${value}.`,
  formatSuccess: (value) => `The lamp is ${value}, as Ann wanted.`,
  formatLoss: ({ kept, lost, writer }) => `The lamp is still ${kept}. ${writer} was told it’s ${lost}.`,
});

/** The only writes are "ordered" and then "cancelled". */
export const orderSpec = createStoreSpec({
  noun: 'Server',
  empty: 'Nobody has ordered a pizza yet.',
  formatWriting: (value) => `Saving “${value}”…`,
  formatSuccess: (value, writeMs) => `The order is ${value}. Saving took ${writeMs} ms.`,
  formatLoss: (_, writeMs) => `An unpaid pizza gets baked. Saving took ${writeMs} ms.`,
});

/** Smaller errors are not visible on the stage. */
const TOLERANCE_US = 1_000;

const describeAccuracy = ({ isAnyClientDown }: { readonly isAnyClientDown: boolean }): string =>
  `Every ${isAnyClientDown ? 'running ' : ''}clock is within 1 ms of the time server.`;

export const syncSpec = defineSpec({
  // A reply that arrives after the next poll is ignored. The 10% allows for a clock that runs slow.
  requests: { noun: ['request', 'requests'], getDeadlineUs: ({ pollUs }) => 1.1 * Number(pollUs) },
  measure({ view, requests, getName }) {
    const referenceUs = getRoleNodes(view, 'time')[0]?.wall ?? view.at;
    const clients = getRoleNodes(view, 'client');
    const [worst] = clients
      .filter(({ status }) => status !== 'crashed')
      .map(({ id, wall }) => ({ id, us: wall - referenceUs }))
      .sort((a, b) => Math.abs(b.us) - Math.abs(a.us));
    return {
      clockError:
        worst && Math.abs(worst.us) >= TOLERANCE_US
          ? `${formatNamed('Server', getName(worst.id))}’s clock is the furthest off: ${formatDuration(Math.abs(worst.us))} ${worst.us > 0 ? 'fast' : 'slow'}.`
          : null,
      isAnyClientDown: clients.some(({ status }) => status === 'crashed'),
      measurements: requests.flatMap((request) =>
        request.f === 'measure' && request.outcome === 'ok'
          ? [
              {
                request,
                name: formatNamed('Server', getName(request.node)),
                ...(request.observation?.value as Measurement),
              },
            ]
          : [],
      ),
    };
  },
  safety: {
    'no negative duration': {
      label: 'wall-clock durations are never negative',
      findViolation({ measurements }) {
        const negative = measurements.filter(({ wallUs }) => wallUs < 0);
        if (!negative[0]) return null;
        const { name, monotonicUs, wallUs } = negative[0];
        return {
          text: `${name}’s wall clock measured ${formatDuration(monotonicUs)} as −${formatDuration(-wallUs)}.`,
          involved: negative.map(({ request }) => request),
        };
      },
      isExercised: ({ measurements }) => measurements.length > 0,
    },
    'no negative monotonic duration': {
      label: 'monotonic durations are never negative',
      findViolation({ measurements }) {
        const negative = measurements.filter(({ monotonicUs }) => monotonicUs < 0);
        return negative[0]
          ? {
              text: `${negative[0].name}’s monotonic clock went back.`,
              involved: negative.map(({ request }) => request),
            }
          : null;
      },
      isExercised: ({ measurements }) => measurements.length > 0,
    },
  },
  liveness: {
    'every clock is accurate': {
      label: 'every running clock is accurate',
      findViolation: ({ clockError }) => (clockError ? { text: clockError, involved: [] } : null),
    },
  },
  describeProgress: (facts) => facts.clockError ?? describeAccuracy(facts),
  describeSuccess: (facts) => describeAccuracy(facts),
});
