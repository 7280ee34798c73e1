import { group, range, sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  claim,
  crash,
  playRuns,
  REPAIR,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes, recordSession } from '#/engine/running/random-play.fixture';
import type { RunningSystem } from '#/engine/running/running-system';
import type { Script } from '#/engine/running/session';
import { type Claim, type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, Json, Params } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { commentSpec, measureComments } from '../comment-spec';
import { measureOrders } from '../order-outcomes';
import type { TryId } from './roles';
import type { StreamFacts } from './stream-judge';
import { charges, keyedPayments, labelledComments, pizzas } from './streams';

const CRASH = crash('server');
const REPEATS = { sends: 'until confirmed' };
const KEYED = { ...REPEATS, deduplication: 'with the work' };

/** `scripts` reach what random play seldom does. A number waits for that many gaps. */
const STORIES: readonly { system: RunningSystem; designs: Params[]; scripts: Script[] }[] = [
  {
    system: charges,
    designs: [{}, { timeoutUs: 500_000 }, { sends: 'with retries' }],
    scripts: [[set('loss', 50), 20, set('delay', 300), 10]],
  },
  { system: pizzas, designs: [{}, REPEATS, KEYED], scripts: [[set('loss', 60), set('reply-loss', 60), 30]] },
  {
    system: keyedPayments,
    designs: ['after the work', 'before the work', 'with the work'].map((deduplication) => ({
      deduplication,
    })),
    scripts: [
      [set('work', 880), 4.5, CRASH, 2],
      [set('work', 880), set('loss', 40), 10],
      [0.3, CRASH, 1],
    ],
  },
  {
    system: labelledComments,
    designs: [{}, KEYED, { ...KEYED, savesAnswers: true }],
    scripts: [
      [set('delay', 750), set('closed', 1), 3, set('closed', 0), 3],
      [set('loss', 100), 2, set('closed', 1), set('loss', 0), 3],
    ],
  },
];

const runs = STORIES.flatMap(({ system, designs, scripts }) =>
  playRuns(
    system,
    designs.map((params) => ({ params })),
    10,
    scripts.map((script) => [...script, REPAIR, 8]),
  ).map((run) => ({ ...run, system })),
);
type Run = (typeof runs)[number];

const toNumber = (id: string) => Number(id.split('/')[1]);
const toTry = (value: Json) => (Array.isArray(value) ? value.at(-1) : value) as TryId;
const getDrop = (message?: TracedMessage) =>
  ({ lost: 'got lost', cut: 'hit the cut link', 'receiver down': 'arrived while SERVER was down' })[
    message?.fate ?? ''
  ];

/** Rebuilds the orders as they were after an event. What the app waits for is read from its timers. */
function createOracle({ trace, system }: Run) {
  const messages = group(traceMessages(trace), ({ sent }) => toTry(sent.body).orderNumber);
  const writes = group(
    trace.filter((entry) => entry.type === 'persisted'),
    ({ value }) => toTry(value).orderNumber,
  );
  const timers = group(
    trace.filter((entry) => 'name' in entry).filter(({ node }) => node === 'client'),
    ({ name }) => Number(name.split(' ')[3]),
  );
  const crashes = trace.filter(({ type }) => type === 'crashed');

  function readOrder(number: number, event: number) {
    const isPast = (entry: Entry | undefined) => entry !== undefined && entry.event <= event;
    const all = (messages.get(number) ?? [])
      .filter(({ sent }) => isPast(sent))
      .map((message) => (isPast(message.end) ? message : { ...message, end: undefined, fate: 'under way' }));
    const listWrites = (name: string) =>
      (writes.get(number) ?? []).filter((write) => write.key === name && isPast(write));
    const [works, keys] = [listWrites('ledger'), listWrites('keys')];
    const tries = all
      .filter(({ sent }) => sent.kind === 'order')
      .map((request, index) => {
        const reply = all.find(({ sent }) => sent.kind !== 'order' && toTry(sent.body).attempt === index + 1);
        const isUnanswered = request.fate === 'delivered' && !reply;
        const crash = crashes.find(
          (other) => isUnanswered && other.id > (request.end?.id ?? 0) && isPast(other),
        );
        const work = works.find(({ value }) => toTry(value).attempt === index + 1);
        const isOpen = !getDrop(request) && !crash && !reply?.end;
        return { request, reply, crash, work, isOpen, isAtServer: isUnanswered && !crash };
      });
    const timer = timers.get(number)?.findLast(isPast);
    const answered = tries.find(
      ({ reply }) => timer?.type !== 'timer set' && reply?.end?.event === timer?.event,
    );
    const answer = answered?.reply?.sent.kind === 'confirmation' ? 'confirmed' : 'wrong-address';
    const silence = timer?.type === 'timer fired' ? 'timed-out' : 'pending';
    const status = answered ? answer : silence;
    const hasFailed = status === 'timed-out' || status === 'wrong-address';
    const harms = {
      extra: works.length > 1,
      lost: system === pizzas && hasFailed && works.length === 0 && !tries.some(({ isOpen }) => isOpen),
      unpaid: status === 'confirmed' && works.length === 0 && !tries.some(({ isAtServer }) => isAtServer),
      mislabelled: system === labelledComments && hasFailed && works.length > 0,
    };
    const harm = Object.entries(harms).find(([, isFound]) => isFound)?.[0] ?? null;
    const waitUs = (timer?.at ?? 0) - (tries[0]?.request.sent.at ?? 0);
    const leadUs = status === 'confirmed' ? (works[0]?.at ?? 0) - (timer?.at ?? 0) : 0;
    const crash = tries.find((one) => one.crash)?.crash;
    return { number, tries, works, keys, answered, status, harm, waitUs, leadUs, crash, timer };
  }

  return (event: number, number: number) => ({
    order: readOrder(number, event),
    finalWorkCount: readOrder(number, Infinity).works.length,
    orders: [...messages.keys()].map((other) => readOrder(other, event)),
  });
}
type Oracle = ReturnType<ReturnType<typeof createOracle>>;

const listOvertakers = ({ order, orders }: Oracle) =>
  orders
    .filter(
      ({ number, works }) => number > order.number && (works[0]?.id ?? Infinity) < (order.works[0]?.id ?? 0),
    )
    .map(({ number }) => number);

function listTags(oracle: Oracle, { shown }: StreamFacts): string[] {
  const silences = oracle.orders
    .filter((other) => other.status === 'timed-out' && shown.some(({ number }) => number === other.number))
    .filter((other) => !other.tries.some(({ isOpen }) => isOpen))
    .map((other) => other.works.length);
  const { tries, works, status, harm, answered, leadUs } = oracle.order;
  const tags = {
    wrong: harm,
    error: !harm && (tries.length === 0 || status === 'wrong-address'),
    right: !harm && status === 'confirmed',
    unknown: !harm && tries.length > 0 && !answered,
    [harm ?? '']: harm,
    'silent-never': status === 'timed-out' && works.length === 0,
    'silent-once': status === 'timed-out' && works.length === 1,
    'two-silences':
      status === 'timed-out' && works.length < 2 && silences.includes(0) && silences.includes(1),
    overtaken: !harm && status === 'confirmed' && listOvertakers(oracle).length > 0,
    early: leadUs > 0,
    'found-down': tries[0]?.request.fate === 'receiver down',
    'done-before-refusal':
      status === 'wrong-address' && (tries[0]?.work?.id ?? Infinity) < (answered?.reply?.sent.id ?? 0),
    'done-after-refusal': status === 'wrong-address' && (works[0]?.id ?? 0) > (answered?.reply?.sent.id ?? 0),
  };
  return Object.keys(tags).filter((tag) => tags[tag]);
}

const TRY = '(the (?:request|order|comment)|try \\d+)';
const DROP = '(got lost|hit the cut link|arrived while SERVER was down)';
const TIME = '([\\d.]+ m?s)';

function listClaims(oracle: Oracle, outcome: KeptOutcome): Claim[] {
  const { tries, works, keys, status, answered, harm, waitUs, leadUs } = oracle.order;
  const { params } = outcome.moment.view;
  const { entries } = outcome.explain();
  /** A try that a sentence names must be in the lanes. */
  const getTry = (name = '') => {
    const found = tries[Number(/\d+/.exec(name)?.[0] ?? 1) - 1];
    return found && entries.includes(found.request.sent) ? found : undefined;
  };
  const hasKeyAt = (entry?: Entry) => keys.some(({ id }) => id < (entry?.id ?? 0));
  const isRefused = (name: string) => getTry(name) === answered && status === 'wrong-address';
  const getOrder = (posted: string) =>
    Math.sign((getTry(posted)?.work?.id ?? Number.NaN) - (answered?.reply?.sent.id ?? 0));
  const hasEnded = (expected: string) => (wait: string) =>
    status === expected && formatDuration(waitUs) === wait;
  return [
    claim(
      'CLIENT already had (\\d) \\w+ without an answer, which is this playground’s limit',
      (count) =>
        oracle.orders.filter((other) => other.status === 'pending' && other.tries.length > 0).length ===
        Number(count),
    ),
    claim('it never sent #(\\d+)', (number) => tries.length === 0 && Number(number) === oracle.order.number),
    claim(
      `the (receipt|“ok”|answer|refusal)(?: for (try \\d+))?( was late and)? ${DROP}`,
      (noun, name, lateness, drop) => {
        const { request, reply } = getTry(name) ?? {};
        const isLate = (reply?.sent.at ?? 0) - (request?.sent.at ?? 0) > Number(params.timeoutUs);
        const isRefusal = reply?.sent.kind === 'wrong address';
        return getDrop(reply) === drop && isLate === !!lateness && isRefusal === (noun === 'refusal');
      },
    ),
    claim(`(?<!for )${TRY} ${DROP}`, (name, drop) => getDrop(getTry(name)?.request) === drop),
    claim(
      `the round trip took longer than the timeout of ${TIME}`,
      (timeout) =>
        formatDuration(Number(params.timeoutUs)) === timeout &&
        tries.some(({ request, reply, isOpen }) => {
          const endAt = isOpen ? outcome.endUs + 1 : reply?.fate === 'delivered' && reply.end?.at;
          return endAt && endAt - request.sent.at > Number(params.timeoutUs);
        }),
    ),
    claim(
      `SERVER crashed before the commit, so ${TRY} saved nothing`,
      (name) => getTry(name)?.crash && !getTry(name)?.work && params.deduplication === 'with the work',
    ),
    claim('SERVER crashed between its two writes', () =>
      tries.some(
        ({ crash, request }) =>
          crash && [...works, ...keys].some(({ event }) => event === request.end?.event),
      ),
    ),
    claim('a crash stopped the charge', () => oracle.order.crash && harm === 'unpaid'),
    claim(`the unique index made ${TRY} wait for the commit`, (name) => {
      const { request, reply, work } = getTry(name) ?? {};
      return !work && !hasKeyAt(request?.end) && reply?.sent.event === works[0]?.event;
    }),
    claim(
      'SERVER took each copy for a new \\w+',
      () =>
        works.length > 1 &&
        works.length === tries.filter(({ request }) => request.fate === 'delivered').length,
    ),
    claim(`${TRY} found no key(?:, because ${TRY} hadn’t saved it yet)?`, (name, slow) => {
      const arrival = getTry(name)?.request.end;
      const first = tries.find(({ work }) => work === works[0]);
      const isErased = (first?.crash?.id ?? Infinity) < (arrival?.id ?? 0);
      const hasCause = slow ? getTry(slow) === first && !isErased : isErased;
      return getTry(name)?.work === works[1] && !hasKeyAt(arrival) && hasCause;
    }),
    claim(`${TRY} found the key`, (name) => getTry(name) === answered && hasKeyAt(answered?.request.end)),
    claim(
      `its receipt came ${TIME} before the charge`,
      (lead) => leadUs > 0 && formatDuration(leadUs) === lead,
    ),
    claim(`SERVER knew the (?:key|id) of ${TRY}`, (name) => {
      const { request, work } = getTry(name) ?? {};
      return (
        hasKeyAt(request?.end) && !work && getTry(name) !== tries[toTry(keys[0]?.value ?? null).attempt - 1]
      );
    }),
    claim(
      `SERVER refused ${TRY}, but comments opened again, and it posted ${TRY}`,
      (refused, posted) => isRefused(refused) && getOrder(posted) > 0,
    ),
    claim(
      `SERVER posted ${TRY}, but comments closed, and it refused ${TRY}`,
      (posted, refused) => isRefused(refused) && getOrder(posted) < 0,
    ),
    claim(
      `CLIENT (?:was still trying|still said “sending”) after ${TIME}`,
      (wait) => status === 'pending' && formatDuration(outcome.endUs - outcome.startUs) === wait,
    ),
    claim(`CLIENT (?:got a receipt|got an “ok”|said “sent”) after ${TIME}`, hasEnded('confirmed')),
    claim(`CLIENT (?:gave up|said “not sent”) after ${TIME}`, hasEnded('timed-out')),
    claim(`CLIENT said “refused” after ${TIME}`, hasEnded('wrong-address')),
    claim(', but(?= nora| SERVER has| friends)', () => harm),
    claim(
      'with later tries, (?:nora has paid \\$(\\d+)0|SERVER has baked (\\d+) pizzas)',
      (paid, baked) => works.length < Number(paid ?? baked) && Number(paid ?? baked) <= oracle.finalWorkCount,
    ),
    claim('nora has paid \\$(\\d+)', (dollars) => Number(dollars) === 10 * works.length),
    claim('SERVER has baked (\\d+) pizzas?', (count) => Number(count) === works.length),
    claim(
      'nora has paid nothing|SERVER has baked nothing|friends don’t see the comment',
      () => works.length === 0,
    ),
    claim('friends see the comment', () => works.length === 1),
    claim('after the newer #(\\d+)', (number) => listOvertakers(oracle).includes(Number(number))),
  ];
}

function checkFacts({ system, trace }: Run, { orders }: Oracle, { moment, endUs }: KeptOutcome): void {
  const facts = moment.facts as StreamFacts;
  const count = (harm: string) => orders.filter((order) => order.harm === harm).length;
  const shown = orders.filter((order) => facts.shown.some(({ number }) => number === order.number));
  const getEnd = ({ answered }: Oracle['order']) => answered?.reply?.end ?? { id: 0 };
  const change = trace.findLast(
    (entry) =>
      entry.event <= moment.view.index && entry.type === 'command' && entry.command.verb !== 'invoke',
  );
  const confirmed = orders
    .filter(
      ({ status, tries }) => status === 'confirmed' && Number(tries[0]?.request.sent.id) > (change?.id ?? 0),
    )
    .sort((a, b) => getEnd(a).id - getEnd(b).id)
    .at(-1);
  const silent = orders.filter(
    ({ status, tries }) => status === 'timed-out' && !tries.some(({ isOpen }) => isOpen),
  );
  expect(
    Object.fromEntries(Object.entries(system.gauges).map(([id, { read }]) => [id, read(facts, endUs).value])),
  ).toEqual({
    doubled: count('extra'),
    surplus: sum(orders, ({ works }) => Math.max(0, works.length - 1)),
    lost: count('lost'),
    unpaid: count('unpaid'),
    mislabelled: count('mislabelled'),
    unknown: silent.length,
    silentDone: silent.filter(({ works }) => works.length > 0).length,
    early: orders.filter(({ leadUs }) => leadUs > 0).length,
    repeats: sum(orders, ({ tries }) => Math.max(0, tries.length - 1)),
    overdue: orders.filter(({ status, tries }) => status === 'pending' && tries.length > 1).length,
    wait: confirmed ? Math.round(confirmed.waitUs / 1000) : null,
  });
  expect(
    facts.shown
      .map(({ number, status, harm, workCount, hasKey }) => [number, status, harm, workCount, hasKey])
      .join(),
  ).toBe(
    shown
      .map(({ number, status, harm, works, keys }) => [number, status, harm, works.length, keys.length > 0])
      .join(),
  );
}

/** Returns what a judge knows at the end of a run. */
function readFinalFacts({ system, params, trace }: Run): unknown {
  const judge = system.createJudge(params, () => {});
  for (const entry of trace) judge.onEntry(entry);
  return judge.getFacts();
}

const normalize = (text: string) =>
  text
    .toLowerCase()
    .replace(/the browser|the app|(the|your) phone/g, 'CLIENT')
    .replace(/the service|the server|\bsam\b|payments(?!,)/g, 'SERVER');

describe('the judge of a stream of orders', () => {
  it('finds exactly the harm that the specs find in the whole history', () => {
    for (const run of runs) {
      const snapshot = replayRun(run.system, commentSpec, run);
      const { surplus, unfulfilled, extra } = measureOrders(snapshot);
      const isMissing = ({ status }: { status: string }) =>
        status === 'confirmed' || (run.system === pizzas && status === 'timed-out');
      const mislabelled =
        run.system === labelledComments
          ? measureComments(snapshot).all.filter(({ falseStatus }) => falseStatus)
          : [];
      const harmed = [...surplus.map(({ value }) => value), ...unfulfilled.filter(isMissing), ...mislabelled];
      const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
      expect(new Set(wrong.map(({ id }) => toNumber(id)))).toEqual(
        new Set(harmed.map(({ orderNumber }) => orderNumber)),
      );
      expect(readFinalFacts(run)).toMatchObject({ counts: { surplus: extra }, overdueCount: 0 });
      const isSafe =
        run.system === labelledComments
          ? run.params.savesAnswers
          : run.params.deduplication === 'with the work';
      if (isSafe) expect(wrong).toEqual([]);
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    const rareTags = [
      'silent-never',
      'silent-once',
      'two-silences',
      'overtaken',
      'early',
      'found-down',
      'done-before-refusal',
      'done-after-refusal',
    ];
    checkOutcomes(runs, rareTags, (run) => {
      const readOracle = createOracle(run);
      return (outcome) => {
        const oracle = readOracle(outcome.moment.view.index, toNumber(outcome.id));
        checkFacts(run, oracle, outcome);
        expect(outcome.explain().text.split('. ').length).toBeLessThanOrEqual(2);
        const tags = listTags(oracle, outcome.moment.facts as StreamFacts);
        return { tags, claims: listClaims(oracle, outcome), normalize };
      };
    });
  });

  it('ends with the whole amount, also if Nora was still paying when the harm was reported', () => {
    for (const run of runs.filter(({ system }) => system === keyedPayments)) {
      const readOracle = createOracle(run);
      for (const { id, explain } of listFinalOutcomes(run)) {
        const { finalWorkCount } = readOracle(0, toNumber(id));
        if (finalWorkCount > 1) expect(explain().text).toContain(`Nora has paid $${10 * finalWorkCount}.`);
      }
    }
  });
});

it('says that a slider crosses the timeout exactly where a timer runs out, and gives the true round trip', () => {
  for (const { system, designs } of STORIES)
    for (const [slider, { min, max, step, describeLimit }] of Object.entries(system.sliders))
      for (const value of describeLimit ? range(min, max + 1, step) : []) {
        const { session, runs: recorded, waitGaps } = recordSession(system, [{ params: designs[0] ?? {} }]);
        session.apply(set(slider, value));
        waitGaps(4);
        const { text, isCrossed } = describeLimit?.(session.settings.values) ?? {};
        const atClient = recorded[0]?.trace.filter(({ node }) => node === 'client') ?? [];
        const findTime = (type: string) => atClient.find((entry) => entry.type === type)?.at;
        const startUs = findTime('sent') ?? 0;
        expect(findTime('timer fired') !== undefined).toBe(isCrossed);
        expect(text).toContain(`takes ${formatDuration((findTime('delivered') ?? 0) - startUs)}.`);
        if (isCrossed)
          expect(text).toContain(
            formatDuration((findTime('timer fired') ?? 0) - startUs).replace(' ms', ' '),
          );
      }
});
