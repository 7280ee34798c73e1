import { cross, max, range, sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  cut,
  playRuns,
  playScript,
  REPAIR,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type Claim, parseMs, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { second } from '#/engine/units';
import { billSpec, isOverdue, measureBill } from '../../spec';
import { tracking as system } from './tracking';
import type { TrackingFacts } from './tracking-judge';

const DESIGNS = [
  { params: {} },
  { params: { hasConditionalPolls: true } },
  { params: { hasConditionalPolls: true, delivery: 'both' } },
];
const FATES: Readonly<Record<string, string>> = {
  'got lost': 'lost',
  'hit the cut link': 'cut',
  found: 'receiver down',
};

// Random play seldom keeps rare polls or a cut for long.
const runs = playRuns(system, DESIGNS, 20, [
  [set('reports', 2), 3, cut('tracker-phone'), 24, REPAIR, 6],
  [set('poll', 5), 18, set('reports', 2), 9],
]);

const expectUs = (text: string, us: number) =>
  expect(Math.abs(parseMs(text) - us / 1000)).toBeLessThanOrEqual(us < 999_500 ? 0.5 : 50);

/** Rebuilds a report and the gauges from the trace up to a moment. */
function readTracking(trace: readonly Entry[], id: string, nowUs: number) {
  const messages = traceMessages(trace).map((message) => ({
    ...message,
    number: (message.sent.body as { sequenceNumber: number } | null)?.sequenceNumber ?? 0,
  }));
  const replies = messages.filter(({ sent }) => sent.from === 'tracker');
  const arrived = replies
    .filter(({ fate }) => fate === 'delivered')
    .sort((a, b) => Number(a.end?.id) - Number(b.end?.id));
  const reports = messages.filter(({ sent }) => sent.kind === 'report');
  const findArrival = (number: number) => arrived.find((page) => page.number >= number);
  const getWaitUs = ({ number, sent }: (typeof reports)[number]) =>
    (findArrival(number)?.end?.at ?? nowUs) - sent.at;
  const number = Number(id.split('/')[1]);
  const report = reports[number - 1] ?? expect.unreachable();
  const arrival = findArrival(number);
  const pages = replies.filter((page) => page.number === number);
  const getShownBefore = (page: (typeof replies)[number]) =>
    max(arrived.slice(0, Math.max(0, arrived.indexOf(page))), (other) => other.number) ?? 0;
  const claims: Claim[] = [
    [
      /After 5 s, Nora hasn’t got #(\d+)/,
      (own) =>
        expect([Number(own), arrival, getWaitUs(report) > 5 * second]).toEqual([number, undefined, true]),
    ],
    [
      /Nora missed #(\d+), and got #(\d+) after (\S+ m?s)/,
      (own, next, wait) => {
        expect([Number(own), Number(next), Number(next) > number]).toEqual([number, arrival?.number, true]);
        expectUs(wait, getWaitUs(report));
      },
    ],
    [
      /#(\d+) reached Nora after (\S+ m?s), (in the answer to a poll|by push)/,
      (own, wait, way) => {
        expect([Number(own), way === 'by push']).toEqual([arrival?.number, arrival?.sent.kind === 'change']);
        expect(Number(own)).toBe(number);
        expectUs(wait, getWaitUs(report));
      },
    ],
    [
      /Its page came late, when the phone already showed #(\d+), so the phone ignored that page/,
      (newer) => expect(pages.map(getShownBefore).filter((shown) => shown > number)).toContain(Number(newer)),
    ],
    [/The report found the tracker down/, () => expect(report.fate).toBe('receiver down')],
    [/Its first page (got lost|hit the cut link)/, (fate) => expect(pages[0]?.fate).toBe(FATES[fate])],
    [
      /A poll (got lost|hit the cut link|found)(?: the tracker down)?/,
      (fate) => {
        const polls = messages.filter(
          ({ sent, end }) =>
            sent.kind === 'question' &&
            Number(end?.id) > Number(report.end?.id) &&
            Number(end?.id) < (pages[0]?.sent.id ?? Infinity),
        );
        expect(polls.map((poll) => poll.fate)).toContain(FATES[fate]);
      },
    ],
    [
      /No poll (?:fetched it|has fetched it yet)/,
      () => expect([report.fate, pages]).toEqual(['delivered', []]),
    ],
    [/Its first page is still on its way/, () => expect(pages[0]?.fate).toBe('under way')],
    [
      /It waited (\S+ m?s) for a poll/,
      (wait) => {
        expect(pages[0]?.sent.kind).toBe('answer');
        expectUs(wait, Number(pages[0]?.sent.at) - Number(report.end?.at));
      },
    ],
    [
      /The shop paid \$([\d.]+) to send it (once|twice|\d+ times)/,
      (dollars, times) => {
        expect(times).toBe(['once', 'twice'][pages.length - 1] ?? `${pages.length} times`);
        expect(Number(dollars)).toBeCloseTo(1.8 * pages.length);
      },
    ],
  ];
  const tags = {
    right: getWaitUs(report) <= 5 * second,
    unknown: getWaitUs(report) > 5 * second,
    repeated: pages.filter(({ fate }) => fate === 'delivered').length >= 3,
    repaired:
      arrival?.number === number &&
      arrival.sent.kind === 'answer' &&
      pages.some(({ sent, end }) => sent.kind === 'change' && end?.type === 'dropped'),
  };
  const billed = replies.filter(({ sent }) => sent.at > nowUs - 12 * second);
  const getCost = ({ sent }: (typeof replies)[number]) => (sent.kind === 'not modified' ? 0.045 : 1.8);
  return { claims, tags, bill: sum(billed, getCost), paid: sum(replies, getCost), waitUs: getWaitUs(report) };
}

describe('the judge of the courier’s reports', () => {
  it('finds exactly the late reports and the charges that the spec finds in the whole history', () => {
    for (const run of runs) {
      const snapshot = replayRun(system, billSpec, run);
      const { reports } = measureBill(snapshot);
      const outcomes = listFinalOutcomes(run);
      const listIds = (status: string) =>
        outcomes.flatMap((outcome) => (outcome.status === status ? outcome.id : [])).sort();
      const getIds = (some: typeof reports) => some.map(({ request }) => request.id).sort();
      expect(listIds('unknown')).toEqual(getIds(reports.filter((report) => isOverdue(report, false))));
      expect(listIds('right')).toEqual(
        getIds(reports.filter((report) => !report.isPending && !isOverdue(report, false))),
      );
      const shown = snapshot.effects.flatMap(({ name, value }) => (name === 'shown' ? Number(value) : []));
      expect(shown).toEqual(shown.toSorted((a, b) => a - b));
      const billed = snapshot.effects.filter(({ name }) => name === 'billed');
      for (const { moment } of outcomes)
        for (const { atUs, bytes } of (moment.facts as TrackingFacts).charges)
          expect(billed.some(({ at, value }) => at === atUs && value === bytes)).toBe(true);
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['right', 'unknown', 'repeated', 'repaired'], (run) => (outcome) => {
      const { view, facts } = outcome.moment;
      const trace = run.trace.filter(({ event }) => event <= view.index);
      const { claims, tags, bill, paid } = readTracking(trace, outcome.id, view.at);
      const read = (id: string) => Number(system.gauges[id]?.read(facts as TrackingFacts, view.at).value);
      expect(Math.abs(read('bill') - bill)).toBeLessThan(0.0051);
      expect(Math.abs(read('paid') - paid)).toBeLessThan(0.0051);
      return { claims, tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])) };
    });
  });
});

it('states a limit that no polled report exceeds', () => {
  for (const [poll, delay] of cross(range(1, 8, 2), range(400, 2001, 800))) {
    const { session, runs: recorded } = playScript(system, DESIGNS.slice(0, 1), [
      set('poll', poll),
      set('delay', delay),
      20,
    ]);
    const { text = '', isCrossed } = system.sliders.poll?.describeLimit?.(session.settings.values) ?? {};
    const limitMs = parseMs(/up to (\S+ s)/.exec(text)?.[1] ?? '');
    expect(isCrossed).toBe(limitMs > 5000);
    for (const run of recorded)
      for (const { id, startUs } of listFinalOutcomes(run))
        if (startUs > 6 * second)
          expect(readTracking(run.trace, id, session.nowUs).waitUs / 1000).toBeLessThanOrEqual(limitMs);
  }
});
