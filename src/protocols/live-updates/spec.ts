/** The specs of the oven camera and the delivery tracker. In both, updates must reach the screen in time. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import {
  asMessage,
  getNodeDisk,
  getRoleNodes,
  getRoleStates,
  getRunParams,
} from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import { capitalize, formatCount, formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import type { ScreenState } from './roles';
import type { Update, UpdateDisk, UpdateMessages, UpdateParams } from './types';

const toSeconds = (us: number): number => Math.round(us / second);

/** Says why Sam has seen no picture of the done pizza. */
function explainNoSighting(run: RunSnapshot, doneAtUs: number): string {
  const { messages, nodes, links } = run.view;
  if (!getEffects(run, 'picture taken').some(({ at }) => at >= doneAtUs))
    return 'The camera stopped before the pizza was done.';
  if (nodes.some(({ role, status }) => role === 'screen' && status !== 'running'))
    return 'Sam’s tablet has stopped.';
  if (links.some(({ cut }) => cut)) return 'The link is cut, so no picture gets through.';
  if (messages.length === 0 || run.view.ledger.dropped > 0)
    return 'No picture of the done pizza has arrived.';
  if (!run.faults.some(({ kind }) => kind === 'delay'))
    return 'The picture of the done pizza is still in the queue.';
  // On a delayed link, it may have left the queue long ago.
  const { pictureBytes } = getRunParams<UpdateParams>(run.view);
  return pictureBytes > (links[0]?.rules.bandwidth?.bytesPerSecond ?? Infinity)
    ? 'The picture of the done pizza had to queue, and is still on its way.'
    : 'The picture of the done pizza is still on its way.';
}

/** Says where the time went between the pizza being done and Sam taking it out. */
function explainOven(run: RunSnapshot, isBurnt: boolean): string | null {
  const { doneAtUs, burntAtUs, pictureBytes } = getRunParams<UpdateParams>(run.view);
  const [seen] = getEffects(run, 'seen');
  const [takenOut] = getEffects(run, 'taken out');
  if (!seen) return explainNoSighting(run, doneAtUs);
  if (!takenOut && seen.at < burntAtUs) return '“Take it out” never reached the oven.';
  if (takenOut && isBurnt && seen.at < burntAtUs)
    return `“Take it out” needed another ${formatDuration(takenOut.at - seen.at)} to reach the oven.`;
  const shown = getEffects<number>(run, 'shown').find(({ event }) => event === seen.event);
  const taken = getEffects<number>(run, 'picture taken').find(({ value }) => value === shown?.value);
  if (!taken) return null;
  const [gapUs, ageUs] = [taken.at - doneAtUs, seen.at - taken.at];
  const nodes = [taken.node, seen.node];
  if (gapUs > ageUs) {
    const outage = findFault(run, nodes, { startedAt: doneAtUs + 1, endedAt: doneAtUs + ageUs }, Infinity);
    return outage
      ? `Sam missed the moment when it was done: ${formatFault(run, outage)}.`
      : `The first picture of it that Sam saw was taken ${formatDuration(gapUs)} after it was done.`;
  }
  const age = formatDuration(ageUs);
  const { bytesPerSecond = 0, queueLimit = 0 } = run.view.links[0]?.rules.bandwidth ?? {};
  // The picture arrived, so no crash or cut has met it.
  const faults = run.faults.filter(
    ({ kind, from }) => kind === 'pause' || (kind === 'delay' && from <= taken.at),
  );
  const holdUp = findFault({ faults }, nodes, { startedAt: taken.at, endedAt: seen.at });
  const isQueued =
    pictureBytes > bytesPerSecond &&
    ageUs - (holdUp?.delayUs ?? 0) > (2_000_000 * pictureBytes) / bytesPerSecond;
  if (holdUp)
    return `The picture needed ${age}: ${isQueued && holdUp.kind === 'delay' ? 'it queued, and ' : ''}${formatFault(run, holdUp)}.`;
  if (!isQueued && findFault(run, nodes, { startedAt: 0, endedAt: seen.at }))
    return `The picture needed ${age} to reach Sam.`;
  if (pictureBytes <= bytesPerSecond)
    return 'The link carries all that the camera sends, so no picture has to wait.';
  const isBufferFull = ageUs > ((queueLimit - 1) * second * pictureBytes) / bytesPerSecond;
  return isBufferFull && !isBurnt && run.view.ledger.dropped > 0
    ? 'The short buffer drops pictures, so the others don’t wait long.'
    : `The picture needed ${age}, because it queued behind older pictures.`;
}

export function measureOven(run: RunSnapshot) {
  const { view } = run;
  const { doneAtUs, burntAtUs, pictureBytes } = getRunParams<UpdateParams>(view);
  const seenAtUs = getEffects(run, 'seen')[0]?.at;
  const takenOutAtUs = getEffects(run, 'taken out')[0]?.at;
  const nowUs = view.at;
  const lateUs = Math.max(0, (seenAtUs ?? nowUs) - doneAtUs);
  const late = toSeconds(lateUs);
  const shown = getRoleStates<ScreenState>(view, 'screen')[0]?.current;
  const isBurnt = (takenOutAtUs ?? nowUs) >= burntAtUs;
  return {
    late,
    burnt: Number(isBurnt),
    takenOutSecond: takenOutAtUs === undefined ? null : Math.floor(takenOutAtUs / second),
    cause: explainOven(run, isBurnt),
    missing: view.ledger.dropped,
    picture: pictureBytes / 1000,
    bandwidth: (view.links[0]?.rules.bandwidth?.bytesPerSecond ?? 0) / 1000,
    sighting:
      seenAtUs === undefined
        ? null
        : `Sam saw the finished pizza ${late > 0 ? `${late} s` : formatDuration(lateUs)} late.`,
    isSeenInTime: seenAtUs !== undefined && seenAtUs < burntAtUs,
    isDone: nowUs >= doneAtUs,
    isBurnt,
    isTakenOut: takenOutAtUs !== undefined,
    /** What happened to the pizza. */
    pizza: ['put in', 'seen', 'taken out'].flatMap((name) => getEffects(run, name).slice(0, 1)),
    screen: shown && { second: Math.floor(shown.at / second), age: toSeconds(nowUs - shown.at) },
  };
}

export type OvenFacts = ReturnType<typeof measureOven>;

function describeBurntPizza({ sighting, isSeenInTime }: OvenFacts): string {
  if (isSeenInTime) return 'Sam said “take it out” in time, but the pizza still burnt.';
  return sighting ? `${sighting} It’s burnt.` : 'The pizza burnt before Sam saw that it was done.';
}

export const ovenSpec = defineSpec({
  requests: { noun: ['request', 'requests'] },
  measure: measureOven,
  explain: ({ cause }) => cause,
  // No repair saves a burnt pizza, so missing this deadline is more than being late.
  safety: {
    'the pizza is taken out before it burns': {
      findViolation: (facts) =>
        facts.isBurnt ? { text: describeBurntPizza(facts), involved: facts.pizza } : null,
      isExercised: ({ isTakenOut }) => isTakenOut,
    },
  },
  liveness: {
    // A run in which nothing can happen any more ends early, while a repair could still save the pizza.
    'the pizza leaves the oven': {
      harm: 'stuck',
      findViolation: ({ isTakenOut, isBurnt, pizza }, isPermanent) =>
        isTakenOut || isBurnt
          ? null
          : {
              text: isPermanent
                ? 'Nobody will take the pizza out. It will burn.'
                : 'The pizza is still in the oven.',
              lastingText: 'The pizza will burn before Sam takes it out.',
              involved: pizza,
            },
    },
  },
  describeProgress({ sighting, screen, isDone, isTakenOut }) {
    if (sighting) return isTakenOut ? `${sighting} It’s good.` : sighting;
    const shown = screen ? `Sam still sees second ${screen.second}.` : 'Sam has no picture.';
    if (isDone) return `The pizza is done. ${shown}`;
    return screen ? `Sam sees the oven as it was ${screen.age} s ago.` : shown;
  },
  describeSuccess: ({ sighting }) => sighting && `${sighting} It’s good.`,
});

/** The bill is scaled to a million customers, at an assumed price per GB sent by the tracker. */
const CUSTOMERS = 1_000_000;
const DOLLARS_PER_GB = 0.09;
export const MAX_DELAY_US = 5_000_000;
/** The sequence number of the tracker's page before the first report. A late answer can bring it back. */
const NO_REPORT = 0;

/** Returns the bill, to the cent, if the tracker sends this much to each customer. */
export const toDollars = (bytes: number): number =>
  Math.round((bytes / 1e9) * CUSTOMERS * DOLLARS_PER_GB * 100) / 100;

export const formatDollars = (dollars: number): string =>
  `$${Number.isInteger(dollars) ? dollars : dollars.toFixed(2)}`;

export const isOverdue = (report: { delayUs: number; isPending: boolean }, hasEnded: boolean): boolean =>
  report.delayUs > MAX_DELAY_US || (report.isPending && hasEnded);

/** Returns the highest sequence number that is in the network, or that the next poll will fetch. */
function getNewestReachable({ view }: RunSnapshot): number {
  const isPolling = getRunParams<UpdateParams>(view).delivery !== 'push';
  const updates = [
    ...view.messages.map((message) => asMessage<UpdateMessages>(message).body),
    ...(isPolling ? getRoleNodes(view, 'tracker').map((node) => getNodeDisk<UpdateDisk>(node).latest) : []),
  ];
  return Math.max(0, ...updates.map((update) => update?.sequenceNumber ?? 0));
}

/** Returns what each billed message was to Nora, in order of arrival. Missing messages come last. */
function listReceipts(run: RunSnapshot): readonly ('news' | 'repeat' | 'missing')[] {
  const shown = new Set<unknown>([NO_REPORT]);
  const arrived = run.effects.flatMap(({ name, value }) => {
    if (name !== 'shown') return name === 'no news' ? ('repeat' as const) : [];
    return shown.size < shown.add(value).size ? ('news' as const) : ('repeat' as const);
  });
  const inFlight = run.view.messages.filter(({ kind }) => kind !== 'question' && kind !== 'report');
  // At the end, the receipts must add up to the bill.
  const missingCount =
    getEffects(run, 'billed').length - arrived.length - (run.hasEnded ? 0 : inFlight.length);
  return [...arrived, ...Array.from({ length: Math.max(0, missingCount) }, () => 'missing' as const)];
}

export function measureBill(run: RunSnapshot) {
  const sent = getEffects<{ op: string; sequenceNumber: number }>(run, 'reported');
  const shown = getEffects<number>(run, 'shown');
  const stored = getEffects<Update>(run, 'latest');
  const newestReachable = getNewestReachable(run);
  const reports = run.requests.map((request) => {
    const { id, value, startedAt } = request;
    const sequenceNumber = sent.find((report) => report.value.op === id)?.value.sequenceNumber;
    // A newer report replaces an older one that the screen hasn't shown.
    const update = shown.find((effect) => sequenceNumber !== undefined && effect.value >= sequenceNumber);
    const storedAt = stored.find((effect) => effect.value.sequenceNumber === sequenceNumber)?.at;
    const delayUs = (update?.at ?? run.view.at) - startedAt;
    const midpoint = startedAt + delayUs / 2;
    const hop =
      storedAt !== undefined && storedAt < midpoint
        ? ['tracker', 'screen'].flatMap((role) => getRoleNodes(run.view, role).map(({ id }) => id))
        : [request.node];
    const isSkipped = update !== undefined && update.value !== sequenceNumber;
    const outage = findFault(
      run,
      hop,
      { startedAt: isSkipped ? startedAt : midpoint, endedAt: midpoint },
      Infinity,
    );
    return {
      request,
      text: String(value),
      isAbandoned: run.abandoned.includes(request),
      mayArrive: sequenceNumber !== undefined && sequenceNumber <= newestReachable,
      isSent: sequenceNumber !== undefined,
      /** Until the tracker stored it, or null if it hasn't. */
      storedAfterUs: storedAt === undefined ? null : storedAt - startedAt,
      isPending: update === undefined,
      isSkipped,
      delayUs,
      /** The fault that blocked it halfway through its wait, as a clause. */
      outage: outage && formatFault(run, outage),
    };
  });
  const sizes = getEffects<number>(run, 'billed');
  const bytes = sizes.reduce((total, { value }) => total + value, 0);
  const dollars = toDollars(bytes);
  return {
    messages: sizes.length,
    // A restarted screen shows the latest report again.
    news: new Set(shown.map(({ value }) => value).filter((value) => value !== NO_REPORT)).size,
    dollars,
    late:
      Math.round(
        Math.max(0, ...reports.map(({ delayUs, isAbandoned }) => (isAbandoned ? 0 : delayUs))) / 100_000,
      ) / 10,
    price: formatDollars(dollars),
    bill: `${formatDollars(dollars)} per million customers`,
    reports,
    unseen: reports.filter(({ isSent, isPending }) => isSent && isPending).length,
    /** True if the screen shows an older update than it has shown before. */
    isOverwritten: shown.some(({ value }) => value > Number(shown.at(-1)?.value)),
    receipts: listReceipts(run),
    delivery: getRunParams<UpdateParams>(run.view).delivery,
    hasEnded: run.hasEnded,
  };
}

export type BillFacts = ReturnType<typeof measureBill>;

const describeBill = ({ messages, news, bill }: BillFacts): string =>
  `${formatCount(messages, 'message')}, ${news} with news: ${bill}.`;

const getUnseenReports = ({ reports }: BillFacts) =>
  reports.filter(({ isSent, isPending }) => isSent && isPending);

function describePendingReport({ reports }: BillFacts): string | null {
  const report = reports.findLast(({ isPending, isAbandoned }) => isPending && !isAbandoned);
  if (!report) return null;
  return report.isSent
    ? `The courier says “${report.text}”. Nora doesn’t know.`
    : `The courier couldn’t report “${report.text}”.`;
}

function describeLateNews(facts: BillFacts): string {
  const { reports, late, bill } = facts;
  const missedCount = reports.filter(({ isSkipped }) => isSkipped).length;
  return missedCount > 0
    ? `Nora missed ${formatCount(missedCount, 'report')}. Bill: ${bill}.`
    : `Nora knew ${late} s late. Bill: ${bill}.`;
}

/** Returns a sentence if most of the bill was for messages without news. */
function describeWaste({ receipts }: BillFacts): string | null {
  const repeats = receipts.filter((kind) => kind === 'repeat').length;
  return repeats > receipts.length / 2
    ? `${repeats} messages told Nora nothing new, and each is on the bill.`
    : null;
}

const describeStoppedCourier = ({ reports }: BillFacts): string | null =>
  reports.some(({ isSent }) => !isSent) ? 'The courier has stopped, and sends no more reports.' : null;

function explainBill(facts: BillFacts): string | null {
  const { reports, delivery, hasEnded, messages, news } = facts;
  const unseen = getUnseenReports(facts).at(-1);
  if (unseen?.storedAfterUs === null)
    return 'The tracker hasn’t got the report, and the courier doesn’t repeat it.';
  if (unseen)
    return delivery === 'push'
      ? 'The phone hasn’t got the push, and it never asks.'
      : 'The tracker got the report, but no answer has brought it to Nora.';
  const stoppedCourier = describeStoppedCourier(facts);
  if (stoppedCourier) return stoppedCourier;
  const [slowest] = reports.toSorted((a, b) => b.delayUs - a.delayUs);
  if (slowest && isOverdue(slowest, hasEnded)) {
    const { text, isSkipped, storedAfterUs, delayUs, outage } = slowest;
    if (outage && storedAfterUs !== null && isSkipped && delivery === 'push')
      return `${capitalize(outage)}. A push was lost, and pushes aren’t repeated.`;
    if (isSkipped || storedAfterUs === null)
      return `“${capitalize(text)}” didn’t get through before a newer report replaced it.`;
    if (outage) return `“${capitalize(text)}” was held up: ${outage}.`;
    return `“${capitalize(text)}” took ${formatDuration(storedAfterUs)} to the tracker, and ${formatDuration(delayUs - storedAfterUs)} from there to Nora.`;
  }
  return delivery === 'push' && messages === news
    ? 'The tracker sends only when something has changed.'
    : null;
}

export const billSpec = defineSpec({
  requests: { noun: ['report', 'reports'], getDeadlineUs: () => MAX_DELAY_US },
  measure: measureBill,
  explain: explainBill,
  findCaveat: (facts) => describeStoppedCourier(facts) ?? describeWaste(facts),
  safety: {},
  liveness: {
    'the latest report is shown': {
      harm: 'lost',
      isExercised: ({ messages }) => messages > 0,
      findViolation(facts, isPermanent) {
        const unseen = getUnseenReports(facts);
        const latest = unseen.at(-1);
        if (!latest || !facts.hasEnded) return null;
        return {
          text: `The courier says “${latest.text}”. Nora ${isPermanent ? 'will never' : 'doesn’t'} know.`,
          involved: unseen.map(({ request }) => request),
        };
      },
      mayRecover: (facts) => getUnseenReports(facts).every(({ mayArrive }) => mayArrive),
    },
    'news is shown within 5 s': {
      label: 'an update is shown within 5 s',
      isExercised: ({ news }) => news > 0,
      findViolation(facts) {
        const overdue = facts.reports.filter(
          (report) => !report.isAbandoned && isOverdue(report, facts.hasEnded),
        );
        if (overdue.length === 0) return null;
        const pendingText = overdue.some(({ isPending }) => isPending) ? describePendingReport(facts) : null;
        return {
          text: pendingText ?? describeLateNews(facts),
          involved: overdue.map(({ request }) => request),
        };
      },
    },
  },
  describeProgress: (facts) =>
    describePendingReport(facts) ??
    (facts.messages > 0 ? describeBill(facts) : 'Nora’s phone knows nothing yet.'),
  describeSuccess: describeBill,
});
