import { group, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { RunSnapshot } from '#/engine/contracts';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  playRuns,
  playScript,
  REPAIR,
  set,
} from '#/engine/running/conformance.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes, type RecordedRun } from '#/engine/running/random-play.fixture';
import type { Design, Script } from '#/engine/running/session';
import { type Claim, type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, Json } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { bookingSpec } from '../spec';
import type { TripDisk } from './roles';
import { trips } from './trips';
import type { TripFacts } from './trips-judge';

const DESIGNS: readonly Design[] = [
  { params: { givesUp: true } },
  { params: {} },
  { params: { asksPeer: true } },
];
const VOTERS = ['hotel', 'airline'];
const DROP = '(got lost|hit the cut link|found the \\w+ down)';
const TIME = '([\\d.]+ m?s)';

// Random play seldom has a long outage, or crashes the site between its two commit messages.
const SCRIPTS: readonly Script[] = [
  [2.6, crash('site'), 8],
  [2.6, cut('site-airline'), 8],
  [4, crash('hotel'), 8],
  [set('loss', 30), 60],
];
const runs = playRuns(
  trips,
  DESIGNS,
  60,
  SCRIPTS.map((script) => [...script, REPAIR, 12]),
);

const toNumber = (id: string) => Number(id.split('/')[1]);
const toBooking = (value: Json) => value as TripDisk['booking'];
const isPurchase = ({ sent }: TracedMessage) => sent.from === 'ben' || sent.to === 'ben';
const describeFate = ({ sent, fate }: TracedMessage) =>
  ({ lost: 'got lost', cut: 'hit the cut link', 'receiver down': `found the ${sent.to} down` })[fate];

/** Rebuilds trips and purchases as they were after an event, from the raw trace. */
function createOracle({ trace }: RecordedRun) {
  const all = traceMessages(trace);
  const messages = group(all, isPurchase, ({ sent }) => sent.body);
  const writes = trace.filter((entry) => entry.type === 'persisted');
  const bookings = writes.filter(({ key }) => key === 'booking');
  const commits = writes.filter(({ key, node }) => key === 'committed' && node === 'site');
  const crashes = trace.filter(({ type }) => type === 'crashed');
  const timers = trace.filter((entry) => 'name' in entry).filter(({ type }) => type === 'timer fired');

  const listMessages = (isBens: boolean, number: number, event: number) =>
    (messages.get(isBens)?.get(number) ?? [])
      .filter(({ sent }) => sent.event <= event)
      .map((message) =>
        (message.end?.event ?? 0) <= event ? message : { ...message, end: undefined, fate: 'under way' },
      );

  function getHolder(node: string, event: number) {
    const last = bookings.findLast((write) => write.node === node && write.event <= event);
    return last && toBooking(last.value).status === 'prepared' ? toBooking(last.value).trip : undefined;
  }

  function readTrip(number: number, event: number) {
    const own = listMessages(false, number, event);
    const find = (kinds: string, end: string) =>
      own.find(
        ({ sent }) => kinds.split(' ').includes(sent.kind) && [sent.from, sent.to].includes(end as never),
      );
    const startId = find('prepare', 'hotel')?.sent.id ?? Infinity;
    const ownCrashes = crashes.filter((entry) => entry.id > startId && entry.event <= event);
    const findTimer = (name: string) =>
      timers.find(
        (timer) => timer.node === 'site' && timer.name === `${name} ${number}` && timer.event <= event,
      );
    const answer = find('answer', 'nora');
    const parts = VOTERS.map((node) => {
      const [lock, unlock] = bookings.filter(
        (write) => write.node === node && toBooking(write.value).trip === number && write.event <= event,
      );
      const decidedIn = node === 'hotel' ? answer?.sent.event : findTimer('send')?.event;
      return {
        node,
        status: lock && toBooking((unlock ?? lock).value).status,
        duration: formatDuration((unlock?.at ?? 0) - (lock?.at ?? 0)),
        resolver: own.find(({ end }) => unlock && end?.event === unlock.event),
        announcement: own.find(({ sent }) => sent.to === node && sent.event === decidedIn),
        isOverdue:
          own.some(({ sent }) => sent.kind === 'inquiry' && sent.from === node) ||
          ownCrashes.some((entry) => entry.node === node && getHolder(node, entry.event) === number),
      };
    });
    return {
      number,
      find,
      parts,
      answer,
      timeout: findTimer('timeout'),
      noVote: own.find(({ sent, end }) => sent.kind === 'no' && answer && end?.event === answer.sent.event),
      hasSiteCrashed: ownCrashes.some(({ node }) => node === 'site'),
      isCommitted: commits.some((write) => write.value === number && write.event <= event),
      faults: new Set([
        ...ownCrashes.map(({ node }) => node),
        ...own.filter(describeFate).map(({ sent, fate }) => (fate === 'receiver down' ? sent.to : fate)),
      ]),
    };
  }

  function readPurchase(number: number, event: number) {
    const [request, reply] = listMessages(true, number, event);
    const holder = request?.fate === 'delivered' ? getHolder('airline', request.end?.event ?? 0) : undefined;
    return { request, reply, holder, waitUs: (reply?.sent.at ?? 0) - (request?.end?.at ?? 0) };
  }

  const countBroken = (event: number) =>
    commits.filter(({ value }) =>
      bookings.some(
        (write) =>
          write.event <= event &&
          toBooking(write.value).trip === value &&
          toBooking(write.value).status === 'gave up',
      ),
    ).length;
  const countBlocked = (event: number) =>
    all.filter(({ sent }) => sent.kind === 'busy' && sent.event <= event).length;
  const outages = trace.filter(
    ({ type, node }) => node === 'site' && (type === 'crashed' || type === 'restarted'),
  );
  const isSiteDown = (event: number) => outages.findLast((entry) => entry.event <= event)?.type === 'crashed';
  const isAirlineCrash = (event: number) =>
    crashes.some((entry) => entry.event === event && entry.node === 'airline');
  return {
    readTrip,
    readPurchase,
    getHolder,
    countBroken,
    countBlocked,
    isSiteDown,
    isAirlineCrash,
    bookings,
    commits,
  };
}
type Oracle = ReturnType<typeof createOracle>;

function readOutcome(oracle: Oracle, { id, node, moment }: KeptOutcome) {
  const event = moment.view.index;
  const purchase = node === 'ben' ? oracle.readPurchase(toNumber(id), event) : undefined;
  return { event, purchase, trip: oracle.readTrip(purchase ? (purchase.holder ?? 0) : toNumber(id), event) };
}

function listTags(oracle: Oracle, outcome: KeptOutcome): string[] {
  const { event, purchase, trip } = readOutcome(oracle, outcome);
  if (purchase) {
    const kind = purchase.reply?.sent.kind;
    if (kind !== 'sold') return kind ? ['error', 'blocked'] : ['error'];
    return !purchase.holder && oracle.isSiteDown(event) ? ['right', 'unlocked'] : ['right'];
  }
  const statuses = trip.parts.map(({ status }) => status);
  if (trip.isCommitted && statuses.includes('gave up')) return ['wrong'];
  if (statuses.includes('prepared'))
    return [trip.parts.some(({ isOverdue }) => isOverdue) ? 'unknown' : 'open'];
  if (statuses.join() === 'committed,committed') return ['right'];
  if (statuses.includes('committed')) return ['split'];
  const vote = trip.noVote?.sent;
  const blocker = vote && oracle.readTrip(oracle.getHolder(vote.from, vote.event) ?? 0, vote.event);
  return blocker?.faults.size === 0 && trip.faults.size === 0 ? ['error', 'contended'] : ['error'];
}

function listClaims(oracle: Oracle, outcome: KeptOutcome): Claim[] {
  const { event, purchase, trip } = readOutcome(oracle, outcome);
  const { entries } = outcome.explain();
  /** A message that a sentence names must be in the lanes. */
  const getFate = (message: TracedMessage | undefined) =>
    message && entries.includes(message.sent as Entry)
      ? (describeFate(message) ?? message.fate)
      : 'not shown';
  const getPart = (node: string) => trip.parts[VOTERS.indexOf(node)];
  const isOwn = (number: string) => Number(number) === trip.number;
  const hasGivenUp = (node: string, time: string) =>
    getPart(node)?.status === 'gave up' && getPart(node)?.duration === time;
  const isMissed = (kind: string, node: string, fate: string) =>
    getPart(node)?.announcement?.sent.kind === kind.toLowerCase() &&
    getFate(getPart(node)?.announcement) === fate;
  const timeout = 'The site aborted after 1 s without the (\\w+)’s vote:';
  const isTimedOut = (trip.timeout?.at ?? 0) - (trip.find('prepare', 'hotel')?.sent.at ?? 0) === 1_000_000;
  return [
    claim(
      'Trip #(\\d+) found the site down, so it never began',
      (n) => isOwn(n) && getFate(trip.find('trip', 'site')) === 'found the site down',
    ),
    claim('The site logged “commit” for #(\\d+)', (n) => isOwn(n) && trip.isCommitted),
    claim(
      'The site crashed before it decided #(\\d+)',
      (n) => isOwn(n) && trip.hasSiteCrashed && !trip.answer,
    ),
    claim(
      'The (\\w+) voted no, because #(\\d+) still held its lock',
      (node, n) =>
        trip.noVote?.sent.from === node && oracle.getHolder(node, trip.noVote.sent.event) === Number(n),
    ),
    claim(
      `${timeout} “prepare” ${DROP}`,
      (node, fate) => isTimedOut && getFate(trip.find('prepare', node)) === fate,
    ),
    claim(
      `${timeout} the vote ${DROP}`,
      (node, fate) => isTimedOut && getFate(trip.find('yes no', node)) === fate,
    ),
    claim(
      `${timeout} the vote was too slow`,
      (node) => isTimedOut && (trip.find('yes no', node)?.end?.id ?? Infinity) > (trip.timeout?.id ?? 0),
    ),
    claim(
      'The site crashed before it told the airline',
      () => trip.answer && trip.hasSiteCrashed && !getPart('airline')?.announcement,
    ),
    claim(`“(Commit|Abort)” to the (\\w+) ${DROP}`, isMissed),
    claim('“(Commit|Abort)” found the (\\w+) down', (kind, node) =>
      isMissed(kind, node, `found the ${node} down`),
    ),
    claim('The (\\w+) is in doubt, and keeps its lock', (node) => getPart(node)?.status === 'prepared'),
    ...['site', '(?:hotel|airline)'].map((sender) =>
      claim(
        `The (\\w+) kept its lock for ${TIME}, until the (${sender}) said “(\\w+)”`,
        (node, time, from, kind) => {
          const { resolver, duration } = getPart(node) ?? {};
          return (
            duration === time &&
            getFate(resolver) === 'delivered' &&
            resolver?.sent.from === from &&
            resolver.sent.kind === kind
          );
        },
      ),
    ),
    claim(
      `The (\\w+) gave up after ${TIME}, so Nora’s “booked” trip has no (\\w+)`,
      (node, time, item) =>
        hasGivenUp(node, time) && trip.isCommitted && (item === 'seat') === (node === 'airline'),
    ),
    claim(
      `The (\\w+) gave up after ${TIME}, and was right by luck`,
      (node, time) => hasGivenUp(node, time) && !trip.isCommitted,
    ),
    claim('The airline crashed while Ben waited', () => purchase?.holder && oracle.isAirlineCrash(event)),
    claim(
      'Ben’s request found the airline down',
      () => getFate(purchase?.request) === 'found the airline down',
    ),
    claim(
      'No trip held the airline’s lock, so Ben got a seat at once',
      () => !purchase?.holder && purchase?.waitUs === 0,
    ),
    claim(
      'The airline still kept its lock for #(\\d+), so Ben got no seat in 1 s',
      (n) => isOwn(n) && oracle.getHolder('airline', event) === trip.number && purchase?.waitUs === 1_000_000,
    ),
    claim(
      `Ben waited ${TIME} for the lock of #(\\d+), and got a seat`,
      (time, n) =>
        isOwn(n) && purchase?.reply?.sent.kind === 'sold' && formatDuration(purchase.waitUs) === time,
    ),
  ];
}

/** The spec is for one transaction, so it gets the disk writes of one trip, under the names that it knows. */
function isAtomic({ bookings, commits }: Oracle, number: number): boolean {
  const own = bookings.filter(({ value }) => toBooking(value).trip === number);
  const statuses = own.map((write) => ({ ...write, name: 'status', value: toBooking(write.value).status }));
  const log = commits
    .filter(({ value }) => value === number)
    .map((write) => ({ ...write, name: 'log', value: 'commit' }));
  const nodes = VOTERS.map((id) => ({
    id,
    role: 'participant',
    durable: { status: statuses.findLast(({ node }) => node === id)?.value },
  }));
  const snapshot = {
    effects: [...statuses, ...log],
    view: { nodes, at: 0 },
    requests: [],
    outages: [],
    faults: [],
    getName: String,
  };
  return !bookingSpec.safety.atomic?.findViolation(
    bookingSpec.measure(snapshot as unknown as RunSnapshot),
    false,
  );
}

describe('the judge of trips', () => {
  it('finds exactly the trips that violate the spec’s atomicity, and only where participants give up', () => {
    const counts = DESIGNS.map(() => 0);
    for (const run of runs) {
      const oracle = createOracle(run);
      const numbers = run.trace.flatMap((entry) =>
        entry.type === 'invoked' && entry.node === 'nora' ? toNumber(entry.op) : [],
      );
      const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
      expect(new Set(wrong.map(({ id }) => toNumber(id)))).toEqual(
        new Set(numbers.filter((number) => !isAtomic(oracle, number))),
      );
      // After the repair, no old trip still holds a lock.
      for (const node of VOTERS)
        expect(oracle.getHolder(node, Infinity) ?? Infinity).toBeGreaterThan(numbers.length - 2);
      counts[run.row] = (counts[run.row] ?? 0) + wrong.length;
    }
    expect(counts.map((count) => count > 0)).toEqual([true, false, false]);
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['contended', 'blocked', 'unlocked', 'unknown'], (run) => {
      const oracle = createOracle(run);
      return (outcome) => {
        const { brokenCount, blockedCount } = outcome.moment.facts as TripFacts;
        const event = outcome.moment.view.index;
        expect([brokenCount, blockedCount]).toEqual([oracle.countBroken(event), oracle.countBlocked(event)]);
        return { tags: listTags(oracle, outcome), claims: listClaims(oracle, outcome) };
      };
    });
  });
});

it('breaks at most one trip in a crash of the site, and none at most moments', () => {
  const counts = range(2, 4, 1 / 8).map(
    (gaps) => playScript(trips, DESIGNS.slice(0, 1), [gaps, crash('site'), 12]).session.runs[0]?.wrongCount,
  );
  expect(counts.toSorted()).toEqual([...Array(13).fill(0), ...Array(3).fill(1)]);
});

it('says that the delay crosses a limit exactly where trips fail, and how long a commit locks the airline', () => {
  const { min = 0, max = 0, step, describeLimit } = trips.sliders.delay ?? {};
  for (const value of range(min, max + 1, step)) {
    const { session, runs: recorded } = playScript(trips, DESIGNS, [set('delay', value), 12]);
    const { text = '', isCrossed } = describeLimit?.(session.settings.values) ?? {};
    expect(recorded.flatMap(listFinalOutcomes).some(({ status }) => status === 'error')).toBe(isCrossed);
    const { isCommitted, parts } = createOracle(recorded[1] as RecordedRun).readTrip(1, Infinity);
    const lockMs = /locks the airline for (\d+)/.exec(text)?.[1];
    expect(lockMs && formatDuration(1000 * Number(lockMs))).toBe(
      isCommitted ? parts[1]?.duration : undefined,
    );
  }
});
