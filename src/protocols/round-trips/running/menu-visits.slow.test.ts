import { cross, range, sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  crash,
  playRuns,
  playScript,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import {
  type Claim,
  checkOperations,
  parseMs,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { measureMenu, menuSpec } from '../spec';
import { HEDGE_US, menuVisits as system } from './menu-visits';
import type { VisitFacts } from './visits-judge';

const DESIGNS = [
  { params: { strategy: 'sequential' } },
  { params: { strategy: 'parallel' } },
  { params: { strategy: 'batched' } },
  { params: { strategy: 'batched', hedgeUs: HEDGE_US } },
];
const FATES = { 'got lost': 'lost', 'hit the cut link': 'cut', 'found the server down': 'receiver down' };

// Random play seldom has these: a crash during the work, a long menu nearby, and a mild loss.
const runs = playRuns(system, DESIGNS, 24, [
  [1.06, crash('server'), restart('server'), 2],
  [set('dishes', 30), 2, set('distance', 17_000), 2, set('loss', 25), 20],
]);

const getRange = ({ sent }: TracedMessage) => sent.body as { from: number; count: number };

/** Rebuilds a visit from the entries between its start and its end. */
function readVisit(trace: readonly Entry[], id: string) {
  const start = trace.find((entry) => entry.type === 'invoked' && entry.op === id) as Entry;
  const end = trace.find((entry) => entry.type === 'completed' && entry.op === id) as Entry;
  const own = trace.slice(start.id - (trace[0]?.id ?? 0), end.id - (trace[0]?.id ?? 0));
  const messages = traceMessages(own);
  const requests = messages.filter(({ sent }) => sent.kind === 'request');
  const answers = messages.filter(({ sent }) => sent.kind === 'answer');
  const arrived = answers.filter(({ fate }) => fate === 'delivered');
  const dishes = trace
    .flatMap((entry) =>
      entry.id < start.id && entry.type === 'command' && entry.command.verb === 'set'
        ? entry.command.value
        : [],
    )
    .at(-1);
  const isLoaded = sum(arrived, (answer) => getRange(answer).count) === dishes;
  const waitMs = Math.round((end.at - start.at) / 1000);
  const isChain = requests.every(({ sent }, i) => i === 0 || sent.at === arrived[i - 1]?.end?.at);
  const isRepeated = requests.filter((request) => getRange(request).from === 1).length === 2;
  const getWorkEndUs = (request: TracedMessage) => Number(request.end?.at) + 5000 * getRange(request).count;
  const findAnswer = (request: TracedMessage) =>
    answers.find(
      (answer) =>
        getRange(answer).from === getRange(request).from && answer.sent.at === getWorkEndUs(request),
    );
  const isFirstAnswered = findAnswer(requests[0] as TracedMessage)?.fate === 'delivered';
  const findRequest = (name: string) =>
    (name === 'repeat' ? requests[1] : requests[Number(/\d+/.exec(name) ?? 1) - 1]) as TracedMessage;
  const expectMs = (text: string, actualMs: number) =>
    expect(Math.abs(parseMs(text) - actualMs)).toBeLessThanOrEqual(actualMs < 1000 ? 1 : 6);
  const claims: Claim[] = [
    [
      /The (answer to the )?(request(?: for dish \d+)?|repeat) (got lost|hit the cut link|found the server down)/,
      (isAnswer, name, fate) =>
        expect((isAnswer ? findAnswer(findRequest(name)) : findRequest(name))?.fate).toBe(
          FATES[fate as keyof typeof FATES],
        ),
    ],
    [
      /The server crashed while it worked on the (request(?: for dish \d+)?|repeat)/,
      (name) => {
        const request = findRequest(name);
        const crash = own.find(({ type, id }) => type === 'crashed' && id > Number(request.end?.id));
        expect(crash?.at).toBeLessThanOrEqual(getWorkEndUs(request));
      },
    ],
    [/The phone asks only twice/, () => expect([isRepeated, arrived.length]).toEqual([true, 0])],
    [
      /Our phone never resends it, so the menu stayed incomplete/,
      () => expect([isRepeated, isLoaded]).toEqual([false, false]),
    ],
    [
      /Nora gave up after (\S+ s)\. Only (\d+) of (\d+) round trips in a row fitted into that time/,
      (wait, count, all) => {
        expect([parseMs(wait), Number(count), Number(all)]).toEqual([waitMs, arrived.length, dishes]);
        expect(isChain && !own.some(({ type }) => type === 'dropped')).toBe(true);
      },
    ],
    [
      /After (\d+) ms, the phone asked again/,
      (after) => expect(requests[1]?.sent.at).toBe(start.at + 1000 * Number(after)),
    ],
    [/but the first answer won/, () => expect(isFirstAnswered).toBe(true)],
    [
      /so Nora had the menu after (\d+) ms/,
      (wait) => expect([Number(wait), isLoaded, isFirstAnswered]).toEqual([waitMs, true, false]),
    ],
    [
      /(\d+) requests left together, so/,
      (count) => expect(requests.filter(({ sent }) => sent.at < start.at + 100)).toHaveLength(Number(count)),
    ],
    [
      /Nora waited for (one round trip|\d+ round trips in a row): (\S+ m?s) of travel, and (\d+) ms of work/,
      (trips, travel, work) => {
        const count = Number.parseInt(trips, 10) || 1;
        expect([isLoaded, count]).toEqual([true, isChain ? arrived.length : 1]);
        expect(Number(work)).toBe(5 * count * getRange(arrived[0] as TracedMessage).count);
        expectMs(travel, waitMs - Number(work));
      },
    ],
  ];
  const tags = {
    right: isLoaded && waitMs <= 1000,
    unsynced: isLoaded && waitMs > 1000,
    error: !isLoaded,
    'needless-hedge': isRepeated && isFirstAnswered,
    rescued: isRepeated && isLoaded && !isFirstAnswered,
  };
  return { claims, tags, isRepeated, requestCount: requests.length };
}

describe('the judge of Nora’s visits', () => {
  it('finds exactly the waits and the slow menus that the spec finds in the whole history', () => {
    for (const run of runs) {
      const { waitsMs, slowMenus } = measureMenu(replayRun(system, menuSpec, run));
      const loaded = listFinalOutcomes(run).filter(({ status }) => status !== 'error');
      expect(loaded.map(({ startUs, endUs }) => Math.round((endUs - startUs) / 1000))).toEqual(waitsMs);
      expect(loaded.filter(({ status }) => status === 'unsynced')).toHaveLength(slowMenus);
      checkOperations(run);
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['right', 'unsynced', 'error', 'needless-hedge', 'rescued'], ({ trace }) => {
      let repeatCount = 0;
      return ({ id, moment }) => {
        const { claims, tags, isRepeated, requestCount } = readVisit(trace, id);
        repeatCount += Number(isRepeated);
        const read = (gauge: string) => system.gauges[gauge]?.read(moment.facts as VisitFacts, 0).value;
        expect(['repeats', 'requests'].map(read)).toEqual([repeatCount, requestCount]);
        return { claims, tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])) };
      };
    });
  });
});

it('says that Nora gives up exactly at the distances and lengths of the menu at which she does', () => {
  for (const [distance, dishes] of cross(range(0, 17_001, 1700), range(6, 31, 6))) {
    const { session, runs: recorded } = playScript(system, DESIGNS, [
      set('distance', distance),
      set('dishes', dishes),
      0.99,
    ]);
    const tags = recorded.flatMap(listFinalOutcomes).flatMap((outcome) => outcome.listTags());
    const { isCrossed } = system.sliders.distance?.describeLimit?.(session.settings.values) ?? {};
    expect(isCrossed).toBe(tags.includes('error'));
  }
});
