import { group } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  crash,
  playRuns,
  playScript,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import {
  type Claim,
  checkLimit,
  parseMs,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry, Params } from '#/engine/sim';
import { bulkheadSpec } from '../../spec';
import { pools, TIMEOUT_US } from './pools';
import type { PoolsFacts } from './pools-judge';

const DESIGNS = [
  { params: { layout: 'shared', lookupTimeoutUs: TIMEOUT_US } },
  { params: { layout: 'split', lookupTimeoutUs: 0 } },
  { params: { layout: 'split', lookupTimeoutUs: TIMEOUT_US } },
];
const TIME = '([\\d.]+\\sm?s)';

// Random play seldom crashes Reviews while it works on calls.
const runs = playRuns(pools, DESIGNS, 40, [[set('time', 2200), 4, crash('reviews'), 14]]);

const getBody = ({ sent }: TracedMessage) => sent.body as { call: string; heavy?: boolean; reason?: string };
const getDelivery = (message?: TracedMessage) => (message?.fate === 'delivered' ? message.end : undefined);
const expectTime = (text: string, us: number) => expect(parseMs(text)).toBeCloseTo(us / 1000);

/** Rebuilds every visit from a whole raw trace, as the interval in which it held a worker. */
function readVisits(trace: readonly Entry[]) {
  const crashes = trace.filter(({ type }) => type === 'crashed');
  const findCrash = (node: string, after?: Entry) =>
    after && crashes.find((crash) => crash.node === node && crash.id > after.id);
  return [...group(traceMessages(trace), (message) => getBody(message).call)].map(([id, messages]) => {
    const find = (...kinds: string[]) => messages.find(({ sent }) => kinds.includes(sent.kind));
    const [request, lookup, found, reply] = [
      find('request'),
      find('lookup'),
      find('found'),
      find('answer', 'rejection'),
    ];
    const arrival = getDelivery(request);
    const dropped = [lookup, found].find((message) => message?.end?.type === 'dropped');
    const crash = found ? undefined : findCrash('reviews', getDelivery(lookup));
    return {
      id,
      isReview: Boolean(request && getBody(request).heavy),
      request,
      lookup,
      found,
      arrival,
      reason: reply ? (getBody(reply).reason ?? 'answer') : 'silence',
      release: reply?.sent ?? findCrash('shop', arrival),
      loss: { id: (dropped?.end ?? crash)?.id ?? Infinity, fate: dropped?.fate ?? 'crash' },
    };
  });
}

function rebuildVisit(
  visits: ReturnType<typeof readVisits>,
  id: string,
  endEvent: number,
  endUs: number,
  params: Params,
) {
  const visit = visits.find((other) => other.id === id) ?? expect.unreachable();
  const { isReview, request, lookup, found, arrival, reason, release, loss } = visit;
  const isSplit = params.layout === 'split';
  const listBusy = (event: number) =>
    visits.filter(
      (other) => Number(other.arrival?.event) < event && (other.release?.event ?? Infinity) >= event,
    );
  const busy = listBusy(Number(arrival?.event));
  const held = busy.filter((other) => !isSplit || other.isReview === isReview);
  const lost = held.filter((other) => other.loss.id < Number(arrival?.id));
  const orderCount = held.filter((other) => !other.isReview).length;
  const size = isSplit ? 3 : 6;
  const side = isReview ? 'workers for reviews' : 'workers for orders';
  const pool = [size, isSplit ? side : 'shared workers'];
  const callUs = Number(release?.at) - Number(lookup?.sent.at);
  const isLost = loss.id < (release?.id ?? Infinity);
  const expectLoss = (fate: string) => () => expect([isLost, loss.fate]).toEqual([true, fate]);
  const claims: Claim[] = [
    [
      /(\d) of the (\d) (shared workers|workers for \w+) (?:was|were) free/,
      (free, all, name) => expect([Number(free), Number(all), name]).toEqual([size - held.length, ...pool]),
    ],
    [
      /An order needs a worker, but no call to Reviews/,
      () => expect([isReview, lookup]).toEqual([false, undefined]),
    ],
    [
      new RegExp(`Reviews replied after ${TIME}, and a worker waited all that time`),
      (time) => [expectTime(time, callUs), expect(getDelivery(found)?.at).toBe(release?.at)],
    ],
    [
      /All (\d) (shared workers|workers for \w+) were busy:/,
      (all, name) => expect([held.length, Number(all), name]).toEqual([size, ...pool]),
    ],
    [
      /(?:and )?(\d) waited for Reviews/,
      (count) => expect(Number(count)).toBe(size - lost.length - orderCount),
    ],
    [
      /(?:and )?(\d) waited for a reply that would never come/,
      (count) =>
        expect(lost.map((other) => getDelivery(other.found))).toEqual(Array(Number(count)).fill(undefined)),
    ],
    [/(?:and )?(\d) worked on an order/, (count) => expect(Number(count)).toBe(orderCount)],
    [
      /A worker of the other pool was idle/,
      () => expect(isSplit && busy.length - held.length < 3).toBe(true),
    ],
    [
      new RegExp(`The worker gave up at its timeout of ${TIME}, and was free again:`),
      (time) => [expectTime(time, callUs), expect(reason).toBe('late')],
    ],
    [
      /Reviews was only slow, and its reply hadn’t arrived yet/,
      () => expect([isLost, Boolean(getDelivery(lookup))]).toEqual([false, true]),
    ],
    [/the link had lost a message/, expectLoss('lost')],
    [/the cut had stopped a message/, expectLoss('cut')],
    [/Reviews was down/, expectLoss('receiver down')],
    [/Reviews had crashed during the call/, expectLoss('crash')],
    [
      new RegExp(`The (visitor|customer) gave up after ${TIME}:`),
      (who, time) => [
        expect([who === 'visitor', reason]).toEqual([isReview, 'silence']),
        expectTime(time, endUs - Number(request?.sent.at)),
      ],
    ],
    [/the shop was down when the request arrived/, () => expect(request?.fate).toBe('receiver down')],
    [
      /the shop crashed before it could answer/,
      () => expect(release?.type === 'crashed' && release.at <= endUs).toBe(true),
    ],
    [
      /Without a timeout, the worker keeps waiting/,
      () => expect([params.lookupTimeoutUs, listBusy(endEvent).includes(visit)]).toEqual([0, true]),
    ],
  ];
  const causes = Object.entries({
    leaked: reason === 'full' && lost.filter((other) => other.loss.fate === 'lost').length === size,
    'beside idle': reason === 'full' && busy.length < 6,
  }).flatMap(([tag, isTrue]) => (isTrue ? tag : []));
  const status = { answer: 'right', silence: 'unknown' }[reason] ?? 'error';
  return { claims, tags: [status, reason, ...causes], busyAtEnd: listBusy(endEvent) };
}

describe('the judge of a shop’s pools', () => {
  it('ends exactly the visits that the spec finds ended in the whole history, and in the same way', () => {
    const spec = { ...bulkheadSpec, requests: { ...bulkheadSpec.requests, ignoredOps: ['call'] } };
    for (const run of runs) {
      const { requests, shortfall } = replayRun(pools, spec, run);
      const expected = requests
        .filter(({ endedAt }) => endedAt !== null)
        .map((request) => {
          const failure = request.observation?.as === 'timeout' ? 'unknown' : 'error';
          return [
            request.id,
            request.node,
            request.startedAt,
            request.endedAt,
            shortfall.includes(request) ? failure : 'right',
          ].join();
        });
      const judged = listFinalOutcomes(run).map(({ id, node, startUs, endUs, status }) =>
        [id, node, startUs, endUs, status].join(),
      );
      expect(judged.sort()).toEqual(expected.sort());
    }
  });

  it('says only what the raw trace shows, in its tags, workers and sentences', () => {
    checkOutcomes(runs, ['leaked', 'beside idle'], ({ trace, outcomes, params }) => {
      const visits = readVisits(trace);
      return (outcome) => {
        const { view, facts } = outcome.moment;
        const { claims, tags, busyAtEnd } = rebuildVisit(
          visits,
          outcome.id,
          view.index,
          outcome.endUs,
          params,
        );
        const drawn = busyAtEnd.map(({ isReview, loss }) => {
          if (Number(trace[loss.id]?.event) <= view.index) return 'lost';
          return isReview ? 'review' : 'order';
        });
        const workers = (facts as PoolsFacts).workers.filter((held) => held !== 'idle');
        expect([workers.sort(), outcome.explain().text]).toEqual([drawn.sort(), outcomes.get(outcome)]);
        return { tags, claims };
      };
    });
  });
});

it('never rejects an order behind a bulkhead, but does without one', () => {
  const rejecting = runs.filter((run) =>
    listFinalOutcomes(run).some(({ node, status }) => node === 'customers' && status === 'error'),
  );
  expect(new Set(rejecting.map(({ params }) => params.layout))).toEqual(new Set(['shared']));
});

it.each([2700, 3200, 3700, 4200])(
  'rejects only the excess from a shared pool, of both kinds, at %i ms',
  (time) => {
    const { runs: recorded } = playScript(pools, DESIGNS, [set('time', time), 120]);
    const outcomes = [...(recorded[0]?.outcomes.keys() ?? [])].slice(-180);
    const neededCount = 2 * (Math.min(time * 1000, TIMEOUT_US) / 1e6 + 0.7);
    for (const visits of group(outcomes, ({ node }) => node).values()) {
      const admitted = visits.filter((visit) => !visit.listTags().includes('full'));
      expect(admitted.length / visits.length).toBeCloseTo(6 / neededCount, 1);
    }
  },
);

it('says that a limit is crossed exactly where a visit isn’t served', () =>
  checkLimit(pools, DESIGNS, 'time'));
