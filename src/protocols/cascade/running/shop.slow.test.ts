import { cross, extent, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { LoadListener } from '#/engine/contracts/meter';
import { getNodeState } from '#/engine/contracts/selectors';
import { createSnapshot } from '#/engine/results/snapshot';
import {
  checkOutcomes,
  type Expectation,
  listSeeds,
  playScript,
  set,
} from '#/engine/running/conformance.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import {
  createChangeSource,
  listFinalOutcomes,
  playRandomly,
  type RecordedRun,
  recordSession,
} from '#/engine/running/random-play.fixture';
import { KEPT_GAPS, type Script, Session } from '#/engine/running/session';
import {
  type Claim,
  splitNames,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Entry, HistoryEvent } from '#/engine/sim';
import { ms } from '#/engine/units';
import { isRetry } from '../calls';
import { createCascadeMeter } from '../meter';
import { goodputSpec } from '../spec';
import type { TierState } from '../tier';
import type { Request } from '../types';
import { shop } from './shop';
import { listRecent, type ShopFacts } from './shop-judge';

const DESIGNS = [
  { params: { retries: 1 } },
  { params: { retries: 1, budget: true } },
  { params: { retries: 0 } },
];
/** In the last, a call’s two tries fail in different ways, which is rare. */
const SEEDS = [...listSeeds(40), 245];
const plays = SEEDS.map((seed) => playRandomly(shop, DESIGNS, seed));

const getBody = ({ sent }: TracedMessage) => sent.body as unknown as Request;
const getEndId = ({ end }: TracedMessage) => end?.id ?? Number.POSITIVE_INFINITY;
const parseNode = (name: string) => name.replace('the ', '').toLowerCase();

/** Reads a raw trace as trees of requests. It follows the entries' causes, which the judge doesn't use. */
function readTrees(trace: readonly Entry[]) {
  const messages = traceMessages(trace);
  const byEnd = new Map(messages.map((message) => [message.end?.id, message]));
  const requests = new Map<string, TracedMessage>();
  const parents = new Map<TracedMessage, TracedMessage | undefined>();
  const replies = new Map<TracedMessage | undefined, TracedMessage>();
  const findTrigger = (id: number): TracedMessage | undefined =>
    id < 0 ? undefined : (byEnd.get(id) ?? findTrigger(trace[id]?.cause ?? -1));
  for (const message of messages) {
    const { from, to, kind, cause } = message.sent;
    const { call, attempt } = getBody(message);
    if (kind === 'request') {
      requests.set(`${from} ${call} ${attempt}`, message);
      const first = requests.get(`${from} ${call} 1`) as TracedMessage;
      if (from !== 'users') parents.set(message, attempt > 1 ? parents.get(first) : findTrigger(cause));
    } else {
      parents.set(message, requests.get(`${to} ${call} ${attempt}`));
      replies.set(parents.get(message), message);
    }
  }
  const listPath = (message?: TracedMessage): TracedMessage[] =>
    message ? [...listPath(parents.get(message)), message] : [];
  const paths = new Map(messages.map((message) => [message, listPath(message)]));
  const getPath = (message: TracedMessage) => paths.get(message) ?? [];
  const timeouts = trace.filter((entry) => entry.type === 'timer fired' && entry.name.startsWith('timeout'));
  const timeoutsByEvent = new Map(timeouts.map((entry) => [trace[entry.cause]?.event, entry]));
  const findTimeout = ({ sent }: TracedMessage) => timeoutsByEvent.get(sent.event);
  /** The entry at which the sender of a request stopped waiting. */
  const getWaitEndId = (request: TracedMessage) =>
    findTimeout(request)?.id ?? replies.get(request)?.end?.id ?? Number.POSITIVE_INFINITY;
  const crashes = trace.filter(({ type }) => type === 'crashed');
  const arrivals = messages.filter(({ sent, fate }) => sent.to === 'database' && fate === 'delivered');
  const listAtDatabase = (id: number) =>
    arrivals.filter(
      (request) =>
        getEndId(request) < id &&
        (replies.get(request)?.sent.id ?? Number.POSITIVE_INFINITY) > id &&
        !crashes.some((crash) => crash.node === 'database' && crash.id > getEndId(request) && crash.id < id),
    );
  const listBelow = (root: TracedMessage, beforeId: number) =>
    messages.filter(
      (message) =>
        message.sent.id < beforeId && message.sent.id >= root.sent.id && getPath(message).includes(root),
    );
  const works = trace.flatMap((entry) =>
    entry.type === 'timer set' && entry.node === 'database' ? entry : [],
  );
  return {
    trace,
    messages,
    replies,
    crashes,
    works,
    getPath,
    findTimeout,
    getWaitEndId,
    listAtDatabase,
    listBelow,
  };
}

type Trees = ReturnType<typeof readTrees>;

/** Replays a token bucket that holds 2 retries, and earns a tenth for each first try. */
function countWebRetriesLeft({ trace }: Trees, beforeId: number): number {
  let tenths = 20;
  for (const entry of trace.slice(0, beforeId)) {
    if (entry.node !== 'web') continue;
    if (entry.type === 'timer set' && entry.name.startsWith('backoff')) tenths -= 10;
    if (entry.type === 'sent' && entry.to === 'orders' && (entry.body as unknown as Request).attempt === 1)
      tenths = Math.min(20, tenths + 1);
  }
  return Math.floor(tenths / 10);
}

const SUBJECT = '([Tt]he (?:first )?request|\\w+’s? retry)';
const NODE = '(the database|\\w+)';
const TIME = '(\\d+(?: to \\d+)?) ms';

function rebuildCall(trees: Trees, outcome: KeptOutcome, row: number): Expectation {
  const { replies, getPath, findTimeout, getWaitEndId, listAtDatabase, listBelow } = trees;
  const root = trees.messages.find(
    ({ sent }) => sent.from === 'users' && sent.at === outcome.startUs,
  ) as TracedMessage;
  const reply = replies.get(root) as TracedMessage;
  const all = listBelow(root, getEndId(reply));
  const tries = all.filter(({ sent }) => sent.from === 'web' && sent.to === 'orders');
  const ends = tries.map((request) => (findTimeout(request) ? 'timeout' : replies.get(request)?.sent.kind));
  const explained = tries.at(reply.sent.kind === 'answer' ? 0 : -1) as TracedMessage;
  const endId = getWaitEndId(explained);
  const thread = listBelow(explained, endId);
  const visit = thread.findLast(
    (message) => message.sent.to === 'database' && getEndId(message) < endId,
  ) as TracedMessage;
  const ahead = visit ? listAtDatabase(getEndId(visit)) : [];
  const expectSubject = (subject: string, beforeId: number) => {
    const retry = thread.findLast(
      (message) =>
        message.sent.kind === 'request' && message.sent.id < beforeId && getBody(message).attempt > 1,
    );
    expect(subject.endsWith('retry') ? parseNode(subject.split('’')[0] ?? '') : undefined).toBe(
      retry?.sent.from,
    );
  };
  const expectDrop = (fate: string) => (prefix: string, subject: string, node: string) => {
    const last = thread.at(-1) as TracedMessage;
    expect([last.fate, last.sent.to, last.sent.kind !== 'request']).toEqual([
      fate,
      parseNode(node),
      prefix !== '',
    ]);
    expectSubject(subject, getEndId(last));
  };
  const expectVisit = (isRejected: boolean, subject: string, count: string, time: string) => {
    const own = replies.get(visit);
    const untilId = Math.min(endId, own?.sent.id ?? endId);
    const started = trees.works.filter(({ id }) => id > getEndId(visit) && id < untilId);
    const running = ahead.length > 0 ? trees.works.filter(({ id }) => id < getEndId(visit)).slice(-1) : [];
    const times = new Set(extent([...running, ...started], ({ delayUs }) => delayUs / ms));
    expect([own?.sent.kind === 'rejection', ahead.length, [...times].join(' to ')]).toEqual([
      isRejected,
      Number(count),
      time,
    ]);
    expect(thread.filter((message) => message.end?.type === 'dropped' && getEndId(message) < endId)).toEqual(
      [],
    );
    expectSubject(subject, getEndId(visit));
  };
  const parseEnd = (text: string) => (text === 'was rejected' ? 'rejection' : 'timeout');
  const END = '(timed out after 400 ms|was rejected)';
  const DROPPED = `(The reply to |)${SUBJECT}`;
  const claims: [string, Claim[1]][] = [
    [`Web’s try ${END}`, (end) => expect(ends).toEqual([parseEnd(end)])],
    [`Web tried twice, and each try ${END}`, (end) => expect(ends).toEqual([parseEnd(end), parseEnd(end)])],
    [`Web’s first try ${END}, and its second ${END}`, (...both) => expect(ends).toEqual(both.map(parseEnd))],
    ['Web never retries', () => expect(row).toBe(2)],
    [
      'its budget had no retry left',
      () => expect([row, countWebRetriesLeft(trees, reply.sent.id)]).toEqual([1, 0]),
    ],
    [`${DROPPED} was lost on its way to ${NODE}`, expectDrop('lost')],
    [`${DROPPED} hit the cut on its way to ${NODE}`, expectDrop('cut')],
    [`${DROPPED} arrived while ${NODE} was down`, expectDrop('receiver down')],
    [
      `${SUBJECT} was lost when ${NODE} crashed`,
      (subject, name) => {
        const held = thread
          .filter(
            ({ sent, fate }) =>
              sent.to === parseNode(name) && sent.kind === 'request' && fate === 'delivered',
          )
          .at(-1) as TracedMessage;
        const crash = trees.crashes.find(({ id, node }) => node === held.sent.to && id > getEndId(held));
        expect([replies.has(held), Number(crash?.id) < endId]).toEqual([false, true]);
        expectSubject(subject, Number(crash?.id));
      },
    ],
    [
      `${SUBJECT} found the database idle, and took ${TIME} there`,
      (subject, time) => expectVisit(false, subject, '0', time),
    ],
    [
      `${SUBJECT} found the database full: at ${TIME} per request, it had (\\d+) requests queued or at work`,
      (subject, time, count) => expectVisit(true, subject, count, time),
    ],
    [
      `${SUBJECT} waited at the database, at ${TIME} per request, behind (\\d+) requests?`,
      (subject, time, count) => expectVisit(false, subject, count, time),
    ],
    ['Of those', () => expect(ahead.length).toBeGreaterThan(1)],
    [
      '(\\d+) (?:was a retry|were retries)',
      (count) =>
        expect(
          ahead.filter((request) => getPath(request).some((above) => getBody(above).attempt > 1)),
        ).toHaveLength(Number(count)),
    ],
    [
      'Web had already given up on (\\d+)',
      (count) =>
        expect(
          ahead.filter((request) => getWaitEndId(getPath(request)[1] as TracedMessage) < getEndId(visit)),
        ).toHaveLength(Number(count)),
    ],
    [
      'When the call failed, the database’s queue (?:was empty|held (\\d+) requests?)',
      (count = '0') => expect(listAtDatabase(getEndId(reply)).slice(1)).toHaveLength(Number(count)),
    ],
    [
      'Web had the answer after (\\d+) ms, within its timeout of 400 ms',
      (wait) =>
        expect([ends, Math.round((Number(trees.trace[endId]?.at) - explained.sent.at) / ms)]).toEqual([
          ['answer'],
          Number(wait),
        ]),
    ],
    [
      '(Web(?:, \\w+)?(?: and \\w+)?) timed out, and Web’s retry got the answer',
      (list) => {
        const late = all.filter(
          (request) => request.sent.kind === 'request' && Number(findTimeout(request)?.id) < getEndId(reply),
        );
        expect([ends, new Set(late.map(({ sent }) => sent.from))]).toEqual([
          ['timeout', 'answer'],
          new Set(splitNames(list).map(parseNode)),
        ]);
      },
    ],
    [
      'By then, this one call had sent (\\d+) requests? to the database',
      (count) => expect(all.filter(({ sent }) => sent.to === 'database')).toHaveLength(Number(count)),
    ],
  ];
  const { entries, omitsRepeats } = outcome.explain();
  expect(omitsRepeats ?? false).toBe(
    all.some(({ sent }) => sent.to === 'database' && !entries.includes(sent)),
  );
  const status = { answer: 'right', rejection: 'error' }[reply.sent.kind] ?? 'unknown';
  return {
    // The tests of storms below check the further tags.
    tags: [status, ...outcome.listTags().slice(1)],
    claims: claims.map(([pattern, check]) => [new RegExp(pattern), check]),
  };
}

describe('the judge of a shop', () => {
  it('finds a call unserved exactly if the spec and the meter do', () => {
    const { scenario, module } = shop;
    for (const { session, runs } of plays)
      for (const [row, run] of runs.entries()) {
        const outcomes = listFinalOutcomes(run);
        const metered: unknown[] = [];
        const onCallEnd: LoadListener['onCallEnd'] = (_, outcome, durationUs) =>
          metered.push([outcome, durationUs]);
        const listener = new Proxy({}, { get: (_, name) => (name === 'onCallEnd' ? onCallEnd : () => {}) });
        const meter = createCascadeMeter(buildConfig(scenario, module, {}));
        for (const entry of run.trace) meter.process(entry, listener as LoadListener);
        const names = { right: 'ok', error: 'failed', unknown: 'unknown', wrong: 'never', unsynced: 'never' };
        expect(outcomes.map(({ status, startUs, endUs }) => [names[status], endUs - startUs])).toEqual(
          metered,
        );

        // The spec gets each call's real end, instead of the completion that frees the client.
        const history = run.trace.flatMap((entry): HistoryEvent[] => {
          if (entry.type === 'late') return [{ ...entry, type: 'completed' }];
          return entry.type === 'invoked' ? [entry] : [];
        });
        const { view } = session.runs[row]?.getMoment() ?? expect.unreachable();
        const { shortfall } = createSnapshot(
          scenario,
          module,
          goodputSpec,
          { view, history, metrics: null },
          false,
        );
        expect(new Set(shortfall.map(({ id }) => id))).toEqual(
          new Set(outcomes.filter(({ status }) => status !== 'right').map(({ id }) => id)),
        );
      }
  });

  it('says only what the raw trace shows', () => {
    const rowRuns = plays.flatMap(({ runs }) => runs.map((run, row) => ({ ...run, row })));
    checkOutcomes(rowRuns, [], ({ trace, outcomes, row }) => {
      const trees = readTrees(trace);
      return (outcome) => {
        expect(outcome.explain().text).toBe(outcomes.get(outcome));
        return rebuildCall(trees, outcome, row);
      };
    });
  });

  it('shows the queue and the budgets that the tiers have, and the requests that the trace has', () => {
    for (const seed of SEEDS.slice(0, SEEDS.length / 4)) {
      const { session, runs, wait } = recordSession(shop, DESIGNS);
      const { drawChange, drawWaitUs } = createChangeSource(shop, seed);
      for (const _ of range(16)) {
        session.apply(drawChange());
        wait(drawWaitUs());
        for (const [row, run] of session.runs.entries()) {
          const { view } = run.getMoment();
          const facts = run.getMoment().facts as ShopFacts;
          const { queue = [], running = {} } = getNodeState<TierState>(view.nodes.at(-1))?.pool ?? {};
          const jobs = [...Object.values(running), ...queue];
          expect(facts.requests.map((request) => request.isRetry)).toEqual(jobs.map(isRetry));
          for (const node of view.nodes.slice(1, -1).filter(({ status }) => status === 'running'))
            expect(facts.budgets?.[node.id]).toEqual(
              row === 1 ? getNodeState<TierState>(node)?.budget : undefined,
            );

          const getRate = (to: string, kind: string) => {
            const entries = runs[row]?.trace.filter(
              (entry) =>
                entry.type === 'delivered' &&
                entry.to === to &&
                entry.kind === kind &&
                entry.at > run.nowUs - 1000 * ms,
            );
            return entries?.length;
          };
          expect(shop.gauges.arrivals?.read(facts, run.nowUs).value).toBe(getRate('database', 'request'));
          expect(listRecent(facts.timesUs.served, run.nowUs).length).toBe(getRate('users', 'answer'));
        }
      }
    }
  });
});

describe('a shop', () => {
  /** Sets sliders and waits for gaps, and returns the statuses on each design's strip. */
  function play(...steps: (Record<string, number> | number)[]) {
    const script = steps.flatMap(
      (step): Script =>
        typeof step === 'number' ? [step] : Object.entries(step).map(([slider, value]) => set(slider, value)),
    );
    const { session, runs } = playScript(shop, DESIGNS, script);
    const areServed = session.runs.map(({ outcomes }) => [
      ...new Set(outcomes.map(({ status }) => status === 'right')),
    ]);
    return { session, runs: runs as [RecordedRun, RecordedRun, RecordedRun], areServed };
  }
  const countServed = (run: RecordedRun) =>
    listFinalOutcomes(run).filter(({ status }) => status === 'right').length;

  it('says that the capacity is crossed exactly where calls fail without a fault', () => {
    for (const [work, load] of cross(range(20, 201, 10), [5, 10, 15, 20])) {
      // Until a call has failed in this design, the others run the same.
      const session = new Session(shop, DESIGNS.slice(-1));
      session.apply({ type: 'set', slider: 'work', value: work });
      session.apply({ type: 'set', slider: 'load', value: load });
      session.advance(60 * shop.gapUs);
      const hasFailure = session.runs[0]?.outcomes.some(({ status }) => status !== 'right');
      expect(
        shop.sliders.work?.describeLimit?.(session.settings.values).isCrossed,
        `${work} ms, ${load}/s`,
      ).toBe(hasFailure);
    }
  });

  it.each([10, 5])(
    'stays down after a slowdown at %i calls per second, only with unlimited retries',
    (load) => {
      expect(play({ work: 200 }, 10, { work: 60, load }, 300).areServed).toEqual([[false], [true], [true]]);
    },
  );

  it('recovers in every design if it is closed until the queues are empty', () => {
    const { areServed } = play({ work: 200 }, 20, { work: 60, load: 0 }, KEPT_GAPS, { load: 10 }, 30);
    expect(areServed).toEqual([[true], [true], [true]]);
  });

  it('hides the most losses with unlimited retries, while the database has room for them', () => {
    const [retries = 0, budget = 0, none = 0] = play({ loss: 20, load: 5 }, 400).runs.map(countServed);
    expect([retries > budget, budget > none]).toEqual([true, true]);
  });

  it('calls a storm lasting only once every fault is over and the load is light', () => {
    const hasLightStorm = ({ runs }: ReturnType<typeof play>) =>
      listFinalOutcomes(runs[0]).some((outcome) => outcome.listTags().includes('light storm'));
    const repairs = [
      { load: 5 },
      { work: 60 },
      { work: 40, load: 5 },
      { work: 60, load: 5, loss: 50 },
      { work: 60, load: 5 },
    ];
    expect(repairs.map((repair) => hasLightStorm(play({ work: 200 }, 20, repair, 60)))).toEqual([
      false,
      false,
      false,
      false,
      true,
    ]);
  });
});
