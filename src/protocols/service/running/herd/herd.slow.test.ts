import { extent, group, max } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  crash,
  cut,
  heal,
  playRuns,
  playScript,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import type { EndlessRun, KeptOutcome } from '#/engine/running/endless-run';
import type { Script } from '#/engine/running/session';
import {
  type Claim,
  parseMs,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { second } from '#/engine/units';
import { liveScoresSpec } from '../../live-scores-spec';
import { herd } from './herd';
import type { HerdFacts } from './herd-judge';

const DESIGNS = [
  { params: { backoff: 'fixed', backoffBaseUs: second } },
  { params: { backoff: 'exponential', backoffBaseUs: second } },
  { params: { backoff: 'full jitter', backoffBaseUs: 2 * second } },
];
const TIME = '([\\d.]+\\sm?s)';

const crashFor = (seconds: number): Script => [crash('service'), seconds, restart('service'), 24];

const runs = playRuns(herd, DESIGNS, 20, [
  [cut('phones-service'), 2, heal('phones-service'), 24],
  crashFor(6),
  [set('crowd', 10), 12, set('crowd', 20), 24],
  [set('cap', 500), ...crashFor(0)],
]);

const getBody = ({ sent }: TracedMessage) => sent.body as { call: string; attempt: number; number: number };
/** Texts round to a tenth of a second. */
const expectTime = (text: string, us: unknown) =>
  expect(Math.abs(parseMs(text) - Number(us) / 1000)).toBeLessThanOrEqual(50);

/** Reads calls and outages from a whole raw trace. It follows the entries' causes, which the judge doesn't use. */
function readTrace(trace: readonly Entry[]) {
  const messages = traceMessages(trace);
  const ofKind = (kind: string) => messages.filter(({ sent }) => sent.kind === kind);
  const rejectedIds = new Set(ofKind('rejection').map(({ sent }) => sent.cause));
  const timeoutEvents = new Set(ofKind('request').map(({ sent }) => sent.event));
  const waits = trace.flatMap((entry) =>
    entry.type === 'timer set' && entry.name.startsWith('phone') && !timeoutEvents.has(entry.event)
      ? entry
      : [],
  );
  const calls = ofKind('request').map((message) => {
    const timer = trace[trace[message.sent.cause]?.cause ?? -1];
    const wait = timer?.type === 'timer set' && timer.name === getBody(message).call ? timer : undefined;
    return {
      ...message,
      ...getBody(message),
      wait,
      isRejected: rejectedIds.has(message.end?.id ?? -1),
    };
  });
  const steps = [
    ...calls.map(({ sent, call }) => ({ entry: sent, phone: call, mode: 'calling', waitUs: 0 })),
    ...waits.map((entry) => ({ entry, phone: entry.name, mode: 'waiting', waitUs: entry.delayUs })),
    ...ofKind('answer').flatMap((message) =>
      message.fate === 'delivered'
        ? { entry: message.end as Entry, phone: getBody(message).call, mode: 'online', waitUs: 0 }
        : [],
    ),
  ].sort((a, b) => a.entry.id - b.entry.id);

  function getState(beforeId: number) {
    const offline = new Map<string, (typeof steps)[number]>();
    let outage: { from: Entry; to?: (typeof steps)[number]; peak: number } | undefined;
    for (const step of steps.filter(({ entry }) => entry.id < beforeId)) {
      if (!outage || outage.to) outage = { from: step.entry, peak: 0 };
      if (step.mode === 'online') offline.delete(step.phone);
      else offline.set(step.phone, step);
      outage.peak = Math.max(outage.peak, offline.size);
      if (offline.size === 0) outage.to = step;
    }
    const rejectedCount = [...rejectedIds].filter(
      (id) => id > Number(outage?.from.id) && id < beforeId,
    ).length;
    return { offline: [...offline.values()], outage, rejectedCount };
  }
  const scores = ofKind('score').filter(
    (message) => getBody(message).number > 0 && message.fate === 'delivered',
  );
  return {
    calls,
    scores,
    getState,
    answers: ofKind('answer'),
    ticks: trace.filter((entry) => entry.type === 'invoked'),
    crashes: trace.filter(({ type }) => type === 'crashed'),
  };
}

function rebuildSecond(read: ReturnType<typeof readTrace>, { id }: KeptOutcome) {
  const index = read.ticks.findIndex(({ op }) => op === id);
  const [from, to] = read.ticks.slice(index) as [Entry, Entry];
  const endsInside = ({ end }: TracedMessage) => Number(end?.id) > from.id && Number(end?.id) < to.id;
  const calls = read.calls.filter(endsInside);
  const countFate = (fate?: string) => calls.filter((call) => call.fate === fate).length;
  const arrived = calls.filter(({ fate }) => fate === 'delivered');
  const rejected = calls.filter(({ isRejected }) => isRejected);
  const moments = [...group(arrived, ({ end }) => end?.at).values()];
  const hasScore = read.scores.some(endsInside);
  const { offline, outage, rejectedCount } = read.getState(to.id);
  const waiting = offline.filter(({ mode }) => mode === 'waiting');
  const hasReturned = Number(outage?.to?.entry.at) > from.at;
  const lastCall = read.calls.findLast(({ call, sent }) => call === outage?.to?.phone && sent.id < to.id);
  const [leastUs, mostUs] = extent(arrived, ({ wait }) => wait?.delayUs ?? 0);
  const countHeld = (beforeId: number) => {
    const crashId = read.crashes.findLast((crash) => crash.id < beforeId)?.id ?? -1;
    const count = (entries: (Entry | undefined)[]) =>
      entries.filter((entry) => entry && entry.id > crashId && entry.id < beforeId).length;
    const accepted = read.calls.filter(({ fate, isRejected }) => fate === 'delivered' && !isRejected);
    return count(accepted.map(({ end }) => end)) - count(read.answers.map(({ sent }) => sent));
  };
  const fates: Record<string, string> = {
    'found room': 'delivered',
    'found the service down': 'receiver down',
    'hit the cut': 'cut',
  };
  const claims: Claim[] = [
    [
      /(\d+) calls? arrived (at the same moment|in this second)/,
      (count, when) =>
        expect([Number(count), when === 'at the same moment']).toEqual([
          arrived.length,
          moments.length === 1 && arrived.length > 1,
        ]),
    ],
    [
      /the service rejected (\d+), because its 5 places were taken/,
      (count) =>
        expect(rejected.map(({ end }) => countHeld(Number(end?.id)))).toEqual(Array(Number(count)).fill(5)),
    ],
    [/The phones had called without any wait/, () => expect(mostUs).toBe(0)],
    [
      new RegExp(`Each phone had waited ${TIME}`),
      (time) => [leastUs, mostUs].map((us) => expectTime(time, us)),
    ],
    [
      new RegExp(`The phones had waited ${TIME} to ${TIME}`),
      (least, most) => [expectTime(least, leastUs), expectTime(most, mostUs)],
    ],
    [/(\d+) phones? (?:was|were) offline/, (count) => expect(offline).toHaveLength(Number(count))],
    [
      new RegExp(`(?:(\\d+) of them )?in a wait of (?:up to )?${TIME}`),
      (count, time) => [
        expect(waiting).toHaveLength(Number(count ?? offline.length)),
        expectTime(
          time,
          max(waiting, ({ waitUs }) => waitUs),
        ),
      ],
    ],
    [/still waiting for a reply/, () => expect(waiting).toEqual([])],
    [/In this second/, () => expect([to.at - from.at, rejected]).toEqual([second, []])],
    [/no call reached the service/, () => expect(arrived).toEqual([])],
    ...Object.entries(fates).map(
      ([words, fate]): Claim => [
        new RegExp(`(\\d+) calls? ${words}`),
        (count) => expect(Number(count)).toBe(countFate(fate)),
      ],
    ),
    [
      /No score arrived in this second\. A phone calls once it has heard nothing for 1\.5 s/,
      () => expect(hasScore).toBe(false),
    ],
    [
      new RegExp(`The last phone came back(?:, after a wait of ${TIME})?`),
      (time = '0 ms') => [expect(hasReturned).toBe(true), expectTime(time, lastCall?.wait?.delayUs ?? 0)],
    ],
    [
      new RegExp(`Reconnecting took ${TIME}`),
      (time) => expectTime(time, Number(outage?.to?.entry.at) - Number(outage?.from.at)),
    ],
    [/the service rejected (\d+|no) calls?/, (count) => expect(Number(count) || 0).toBe(rejectedCount)],
    [/Scores arrived, and all 20 phones were online/, () => expect([hasScore, offline]).toEqual([true, []])],
  ];
  const tags = Object.entries({
    right: rejected.length === 0 && hasScore && offline.length === 0,
    error: rejected.length === 0 && (!hasScore || offline.length > 0),
    wrong: rejected.length > 0,
    'first wave': rejected.some(({ wait }) => !wait),
    'later wave': rejected.some(({ wait }) => wait),
    'was flooded': rejectedCount > 0,
    'few rejected': Boolean(outage) && rejectedCount < 5,
    'spread return': hasReturned && outage?.peak === 20 && rejectedCount < 5,
  }).flatMap(([tag, isTrue]) => (isTrue ? tag : []));
  const numbers = {
    bar: {
      accepted: arrived.length - rejected.length,
      rejected: rejected.length,
      dropped: calls.length - arrived.length,
    },
    offline: offline.length,
    waiting: waiting.length,
    held: countHeld(to.id),
    latest: rejectedCount,
    outage: outage ? Math.round(((outage.to?.entry ?? to).at - outage.from.at) / second) : null,
    calls: read.calls.filter(({ sent }) => sent.id < to.id).length,
    rejected: read.calls.filter(({ isRejected, end }) => isRejected && Number(end?.id) < to.id).length,
  };
  return { claims, tags, numbers };
}

describe('the judge of a herd', () => {
  it('counts the calls, rejections and offline phones that the spec finds in the whole history', () => {
    const spec = { ...liveScoresSpec, requests: { ...liveScoresSpec.requests, ignoredOps: ['watch'] } };
    for (const run of runs) {
      const snapshot = replayRun(herd, spec, run);
      const judge = herd.createJudge(run.params, () => {});
      for (const entry of run.trace) judge.onEntry(entry);
      const facts = judge.getFacts();
      expect(spec.measure(snapshot)).toMatchObject({
        calls: facts.callCount,
        callsWithoutRoom: facts.rejectedCount,
        offline: facts.phones.filter((mode) => mode !== 'online').length,
      });
      const outcomes = [...run.outcomes.keys()];
      const isFlooded = ({ startUs, endUs }: KeptOutcome) =>
        snapshot.effects.some(({ name, at }) => name === 'no room' && at > startUs && at <= endUs);
      expect(outcomes.map(({ status }) => status === 'wrong')).toEqual(outcomes.map(isFlooded));
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(
      runs,
      ['first wave', 'later wave', 'was flooded', 'few rejected', 'spread return'],
      ({ trace, outcomes }) => {
        const read = readTrace(trace);
        return (outcome) => {
          const { claims, tags, numbers } = rebuildSecond(read, outcome);
          const facts = outcome.moment.facts as HerdFacts;
          const readGauge = (id: string) => herd.gauges[id]?.read(facts, outcome.endUs).value;
          expect(outcome.explain().text).toBe(outcomes.get(outcome));
          expect({
            bar: facts.chart.at(-2),
            offline: facts.phones.filter((mode) => mode !== 'online').length,
            waiting: facts.phones.filter((mode) => mode === 'waiting').length,
            held: facts.heldCount,
            outage: readGauge('outage'),
            latest: readGauge('latest'),
            calls: readGauge('calls'),
            rejected: readGauge('rejected'),
          }).toEqual(numbers);
          return { tags, claims };
        };
      },
    );
  });
});

it.each([0, 1, 3, 6, 12])(
  'rejects fewer calls with jitter than without, after an outage of %i s',
  (seconds) => {
    const counts = playScript(herd, DESIGNS, crashFor(seconds)).session.runs.map(
      (run) => (run.getMoment().facts as HerdFacts).rejectedCount,
    );
    expect(counts.slice(0, 2)).toEqual([30, 30]);
    expect(counts[2]).toBeLessThan(20);
  },
);

it.each([0, 5, 10, 15, 20])('drops %i phones every 10 s, and says whether they fit', (crowd) => {
  const { session } = playScript(herd, DESIGNS.slice(0, 1), [set('crowd', crowd), 30]);
  const { callCount, rejectedCount } = (session.runs[0] as EndlessRun).getMoment().facts as HerdFacts;
  expect(callCount - rejectedCount).toBe(3 * crowd);
  expect(herd.sliders.crowd?.describeLimit?.({ crowd }).isCrossed).toBe(rejectedCount > 0);
});

it('says that the cap is too low exactly where it is shorter than the work for all phones', () => {
  const { users, workUs } = herd.scenario.params as { users: number; workUs: number };
  const isCrossed = (capUs: number) => herd.sliders.cap?.describeLimit?.({ cap: capUs / 1000 }).isCrossed;
  expect([isCrossed(users * workUs - second / 2), isCrossed(users * workUs)]).toEqual([true, false]);
});
