import { cross, group, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { createSnapshot } from '#/engine/results/snapshot';
import { checkOutcomes, playRuns, playScript, replayRun, set } from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import {
  type Claim,
  checkClaims,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry, HistoryEvent, Params } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { goodputSpec } from '../../spec';
import { deadlines } from './deadlines';
import type { DeadlinesFacts } from './deadlines-judge';
import { MARGIN_US } from './query';

const DESIGNS = [
  { params: { propagatesDeadline: false, minRemainingUs: 0 } },
  { params: { propagatesDeadline: true, minRemainingUs: 0 } },
  { params: { propagatesDeadline: true, minRemainingUs: MARGIN_US } },
];
const MS = '([\\d,]+) ms';

const runs = playRuns(deadlines, DESIGNS, 40, [
  [set('work', 400), 25, set('work', 200), 25, set('work', 100), 25],
]);

const getTravelUs = (message?: TracedMessage) => Number(message?.end?.at) - Number(message?.sent.at);
const expectMs = (text: string, us: number) =>
  expect(Number(text.replace(',', ''))).toBe(Math.round(us / ms));

/** Rebuilds every request from a whole raw trace. It follows the entries' causes, which the judge doesn't use. */
function readQueries(trace: readonly Entry[]) {
  const crashes = trace.filter(({ type }) => type === 'crashed');
  const timeouts = new Map(
    trace.flatMap((entry) => (entry.type === 'timer fired' ? [[entry.name, entry]] : [])),
  );
  const settings = trace.flatMap((entry) =>
    entry.type === 'command' && entry.command.verb === 'set'
      ? { ...entry, workUs: Number(entry.command.value) }
      : [],
  );
  const byCall = group(traceMessages(trace), ({ sent }) => (sent.body as { call: number }).call);
  return [...byCall].map(([call, [request, reply]]) => {
    const arrival = request?.fate === 'delivered' ? request.end : undefined;
    const trigger = trace[reply?.sent.cause ?? -1];
    const isAnswered = reply?.sent.kind === 'answer';
    const isFull = reply !== undefined && trigger === arrival;
    const turn = isAnswered ? trace[trigger?.cause ?? -1] : reply?.sent;
    const setting = settings.findLast(({ id }) => id < Number(turn?.id));
    const crash = arrival && !reply ? crashes.find(({ id }) => id > arrival.id) : undefined;
    return {
      call,
      request,
      reply,
      arrival,
      isAnswered,
      isFull,
      crash,
      setting,
      release: reply?.sent ?? crash,
      left: timeouts.get(`timeout of ${call}`),
      waitUs: Number(turn?.at) - Number(arrival?.at),
      workUs: isAnswered ? reply.sent.at - Number(turn?.at) : Number(setting?.workUs),
      travelUs: getTravelUs(request) + getTravelUs(reply),
    };
  });
}

type Queries = ReturnType<typeof readQueries>;

const listHeld = (queries: Queries, event: number) =>
  queries
    .filter(({ arrival, release }) => Number(arrival?.event) <= event && (release?.event ?? Infinity) > event)
    .sort((a, b) => Number(a.arrival?.id) - Number(b.arrival?.id));

/** @param events The first and the last event after which the text may have been written. */
function listClaims(
  queries: Queries,
  query: Queries[number],
  events: readonly number[],
  params: Params,
): Claim[] {
  const { request, reply, arrival, isAnswered, isFull, crash, left, waitUs, workUs, travelUs } = query;
  const listPlaces = () =>
    range(Number(events[0]), Number(events[1]) + 1).map((event) => listHeld(queries, event).indexOf(query));
  const expectParts = (wait: string, work: string) => [
    expect(isAnswered).toBe(true),
    expectMs(wait, waitUs),
    expectMs(work, workUs),
  ];
  return [
    [/The user left after 1 s/, () => expect(Number(left?.at) - Number(request?.sent.at)).toBe(second)],
    [/The database crashed, and forgot the request/, () => expect(crash).toBeDefined()],
    [/The database was down when the request arrived/, () => expect(request?.fate).toBe('receiver down')],
    [
      /The (request|answer|rejection) was (lost|stopped by the cut)/,
      (kind, fate) =>
        expect([request, reply].find((message) => message?.sent.kind === kind)?.fate).toBe(
          fate === 'lost' ? fate : 'cut',
        ),
    ],
    [/The request is still being worked on/, () => expect(listPlaces()).toContain(0)],
    [/The request is still in the queue/, () => expect(Math.max(...listPlaces())).toBeGreaterThan(0)],
    [
      /The queue was full, with 8 requests, so the database rejected this one/,
      () => expect([isFull, listHeld(queries, Number(arrival?.event)).length]).toEqual([true, 9]),
    ],
    [
      new RegExp(
        `After ${MS} in the queue, (?:the request’s deadline had passed|the request had at most ${MS} left), so the database skipped it. Its work would have taken ${MS}`,
      ),
      (wait, margin = '0', work = '') => {
        expect([reply?.sent.kind, isFull, second - waitUs <= Number(params.minRemainingUs)]).toEqual([
          'rejection',
          false,
          true,
        ]);
        expectMs(wait, waitUs);
        expectMs(margin, Number(params.minRemainingUs));
        expectMs(work, workUs);
      },
    ],
    [new RegExp(`The database finished it: ${MS} in the queue, ${MS} of work`), expectParts],
    [
      /The answer is still on its way/,
      () => expect(reply?.end?.event ?? Infinity).toBeGreaterThan(Number(events[0])),
    ],
    [
      new RegExp(`The answer came (in time|too late): ${MS} in the queue, ${MS} of work and ${MS} of travel`),
      (when, wait, work, travel) => {
        expectParts(wait, work);
        expectMs(travel, travelUs);
        expect([reply?.fate, waitUs + workUs + travelUs < second]).toEqual(['delivered', when === 'in time']);
      },
    ],
    [
      /Without a deadline, the database can’t tell when a user leaves/,
      () => expect(request?.sent.body).not.toHaveProperty('remainingUs'),
    ],
    [
      new RegExp(`When it started, the database counted ${MS} left, without the travel`),
      (time) =>
        expectMs(
          time,
          Number((request?.sent.body as { remainingUs: number } | undefined)?.remainingUs) - waitUs,
        ),
    ],
  ];
}

function listCauses({ request, reply, isAnswered, left, setting, waitUs, workUs }: Queries[number]) {
  const isDelivered = reply?.fate === 'delivered';
  const isLate = isDelivered && isAnswered && left;
  return Object.entries({
    late: isLate,
    backlog: isLate && workUs === 200 * ms && Number(setting?.at) <= Number(request?.sent.at) && waitUs > 0,
  }).flatMap(([tag, isTrue]) => (isTrue ? tag : []));
}

describe('the judge of a database', () => {
  it('ends exactly the calls that the spec finds ended in the whole history, and in the same way', () => {
    for (const run of runs) {
      // The spec gets each call's real end, instead of the completion that frees the client.
      const history = run.trace.flatMap((entry): HistoryEvent[] => {
        if (entry.type === 'late') return [{ ...entry, type: 'completed' }];
        return entry.type === 'invoked' ? [entry] : [];
      });
      const state = { view: replayRun(deadlines, goodputSpec, run).view, history, metrics: null };
      const { requests, shortfall } = createSnapshot(
        deadlines.scenario,
        deadlines.module,
        goodputSpec,
        state,
        false,
      );
      const expected = requests
        .filter(({ endedAt }) => endedAt !== null)
        .map((request) => {
          const failure = request.outcome === 'unknown' ? 'unknown' : 'error';
          return [
            request.id,
            request.startedAt,
            request.endedAt,
            shortfall.includes(request) ? failure : 'right',
          ].join();
        });
      const judged = listFinalOutcomes(run).map(({ id, startUs, endUs, status }) =>
        [id, startUs, endUs, status].join(),
      );
      expect(judged.sort()).toEqual(expected.sort());
    }
  });

  it('says only what the raw trace shows, in its tags, numbers, queue and sentences', () => {
    checkOutcomes(runs, ['late', 'backlog'], ({ trace, outcomes, params }) => {
      const queries = readQueries(trace);
      return (outcome) => {
        const query =
          queries.find(({ request }) => request?.sent.at === outcome.startUs) ?? expect.unreachable();
        const { index } = outcome.moment.view;
        const facts = outcome.moment.facts as DeadlinesFacts;
        const hasHappened = (entry?: Entry) => Number(entry?.event) <= index;
        const replied = queries.filter(({ reply }) => hasHappened(reply?.sent));
        expect({
          held: facts.held,
          wasted: deadlines.gauges.wasted?.read(facts, outcome.endUs).value,
          skipped: deadlines.gauges.skipped?.read(facts, outcome.endUs).value,
        }).toEqual({
          held: listHeld(queries, index).map(({ call, left }) => ({ call, hasLeft: hasHappened(left) })),
          wasted: replied.filter(({ isAnswered, left }) => isAnswered && hasHappened(left)).length,
          skipped: replied.filter(({ isAnswered, isFull }) => !isAnswered && !isFull).length,
        });
        const gapEnd = trace.findLast(({ at }) => at <= outcome.endUs + deadlines.gapUs);
        const lastEvent = Number(trace.at(-1)?.event);
        // A text can change, so the first and the last must each be true of their own moment.
        const first = listClaims(queries, query, [index, Number(gapEnd?.event)], params);
        checkClaims(String(outcomes.get(outcome)), first, new Set());
        checkClaims(
          outcome.explain().text,
          listClaims(queries, query, [lastEvent, lastEvent], params),
          new Set(),
        );
        const status = query.isAnswered ? 'right' : 'error';
        return { tags: [query.left ? 'unknown' : status, ...listCauses(query)], claims: first };
      };
    });
  });
});

it.each(cross([100, 200, 250, 350, 400, 600], [60, 210]))(
  'names its limits at %i ms of work and %i ms of delay',
  (work, delay) => {
    const { session } = playScript(deadlines, DESIGNS, [set('work', work), set('delay', delay), 25]);
    const [plain, , margin] = session.runs.map((run) => run.getMoment().facts as DeadlinesFacts);
    const isCrossed = (slider: string) =>
      deadlines.sliders[slider]?.describeLimit?.({ work, delay }).isCrossed;
    expect(isCrossed('work')).toBe(Number(plain?.held.length) > 2);
    if (!isCrossed('delay')) expect(margin?.wastedCount).toBe(0);
    if (work + 2 * delay > 700 && isCrossed('work'))
      expect([isCrossed('delay'), Number(margin?.wastedCount) > 0]).toEqual([true, true]);
  },
);
