import { cross, range, sort } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { checkOutcomes, playRuns, playScript, replayRun, set } from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import {
  type Claim,
  listOfCall,
  parseMs,
  splitNames,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry, Params } from '#/engine/sim';
import { logicalClocks } from '..';
import { formatLineStamp } from '../scene';
import { findMissingLines, mergedLogSpec } from '../spec';
import type { LogLine } from '../types';
import { foodShop } from './food-shop';
import type { LogFacts } from './log-judge';

const DESIGNS = [
  { params: { sort: 'clock', counterRule: 'larger' } },
  { params: { sort: 'number', counterRule: 'own' } },
  { params: { sort: 'number', counterRule: 'larger' } },
] as const;
const NODES = ['shop', 'payment', 'kitchen'];

const runs = playRuns(foodShop, DESIGNS, 100, []);

/** Returns every line in the order of writing, with its place in the merged log and the lines that happened before it. */
function readLines(trace: readonly Entry[], params: Params) {
  const pasts = new Map<string | number | null, readonly number[]>();
  const written = trace.flatMap((entry) => {
    const { id, node, at, local } = entry;
    const past = pasts.get(node) ?? [];
    if (entry.type === 'sent') pasts.set(`${entry.to} ${entry.kind} ${entry.nth}`, past);
    if (entry.type === 'delivered')
      pasts.set(node, [...new Set([...past, ...(pasts.get(`${node} ${entry.kind} ${entry.nth}`) ?? [])])]);
    if (entry.type !== 'persisted' || entry.key !== 'log') return [];
    pasts.set(node, [...past, id]);
    const [{ call, text, number }] = entry.value as unknown as [LogLine];
    const stamp = params.sort === 'number' ? number : Math.round(local / 1000);
    return { id, node: String(node), at, offsetMs: (local - at) / 1000, call, text, stamp, past };
  });
  const merged = sort(
    written,
    ({ stamp }) => stamp,
    ({ node }) => NODES.indexOf(node),
  );
  return written.map((line) => ({ ...line, place: merged.indexOf(line) }));
}

type Line = ReturnType<typeof readLines>[number];

/** Returns what the raw trace says of each order. */
function createOracle(trace: readonly Entry[], params: Params) {
  const lines = readLines(trace, params);
  const messages = traceMessages(trace);
  const isLamport = params.sort === 'number' && params.counterRule === 'larger';
  const stampOf = (id: number) => lines.find((line) => line.id === id)?.stamp ?? 0;

  function getOrder(call: string) {
    const own = lines.filter((line) => line.call === call);
    const dropped = listOfCall(messages, call).find(({ end }) => end?.type === 'dropped');
    const inversions = cross(own, lines).filter(
      ([line, other]) => other.id < line.id && other.place > line.place,
    );
    const aboveOwn = inversions.filter(([line, other]) => line.node === other.node);
    const aboveCause = inversions.filter(([line, other]) => own[own.indexOf(line) - 1] === other);
    const aboveEarlier = inversions.filter(([line, other]) => other.at < line.at);
    const finished = aboveEarlier.length > 0 ? 'unsynced' : 'right';
    const unfinished = dropped ? 'unknown' : finished;
    const status = aboveOwn.length + aboveCause.length > 0 ? 'wrong' : unfinished;

    /** The pair that the text's first sentence about two lines has named. */
    let [line, other] = [] as unknown as [Line, Line];
    const select = (pairs: typeof inversions, words: string[]) => {
      const pair = pairs.findLast(
        (both) => both.flatMap(({ text, stamp }) => [text, stamp]).join() === words.join(),
      );
      expect(pair).toBeDefined();
      [line, other] = pair as [Line, Line];
    };
    const checkName = (name: string, node: string | undefined) => expect(name.toLowerCase()).toBe(node);
    const checkStamps = (list: string) =>
      expect([splitNames(list), status]).toEqual([own.map(({ stamp }) => formatStamp(stamp)), finished]);
    const hasTie = new Set(own.map(({ stamp }) => stamp)).size < own.length;
    const claims: Claim[] = [
      [
        /(\w+)’s new “(\w+)” \((\S+)\) is listed above its earlier “(\w+)” \((\S+)\)/,
        (name = '', ...words) => {
          select(aboveOwn, words.map(parseMinus));
          checkName(name, line.node);
        },
      ],
      [
        /Between the two, its clock was set back by (\d+ ms)/,
        (step = '') => expect(parseMs(step)).toBe(other.offsetMs - line.offsetMs),
      ],
      [
        /The log lists “(\w+)” \((\S+)\) above its cause, “(\w+)” \((\S+)\)/,
        (...words) => select(aboveCause, words.map(parseMinus)),
      ],
      [
        /(\w+) counts only its own lines, and has missed (\d+) orders? from (\w+)/,
        (name = '', count, sender = '') => {
          checkName(name, line.node);
          checkName(sender, other.node);
          expect(line.stamp).toBe(lines.filter(({ node, id }) => node === line.node && id <= line.id).length);
          const missed = messages.filter(
            ({ sent, end }) => sent.to === line.node && sent.id < other.id && end?.type === 'dropped',
          );
          expect(missed).toHaveLength(Number(count));
        },
      ],
      [
        /(\w+)’s clock was (\d+) ms (fast|slow), and the message took only (\d+) ms/,
        (name = '', error, direction, trip) => {
          const [skewed, right] = direction === 'fast' ? [other, line] : [line, other];
          checkName(name, skewed.node);
          expect([skewed.offsetMs, right.offsetMs]).toEqual([
            Number(error) * (direction === 'fast' ? 1 : -1),
            0,
          ]);
          expect(Number(trip)).toBe(Math.round((line.at - other.at) / 1000));
          expect(Number(trip)).toBeLessThanOrEqual(Number(error));
        },
      ],
      ...Object.entries({
        lost: 'the message was lost',
        cut: 'the link was cut',
        'receiver down': '\\1 was down',
      }).map(
        ([fate, words]): Claim => [
          new RegExp(`The order never reached (\\w+), because ${words}`),
          (name = '') => expect([name.toLowerCase(), fate]).toEqual([dropped?.sent.to, dropped?.fate]),
        ],
      ),
      [/Causes come first: ([^.]+)/, (list = '') => checkStamps(list)],
      [
        /Each server added 1 to the largest number that it had seen/,
        () => {
          for (const { stamp, past } of own) expect(stamp).toBe(Math.max(0, ...past.map(stampOf)) + 1);
        },
      ],
      [
        /The lines got ([^.]+), so each step is listed below the one that caused it/,
        (list = '') => {
          checkStamps(list);
          expect(hasTie).toBe(false);
        },
      ],
      [
        /The lines got ([^.]+)\. Only the rule for ties keeps them in order: Shop, Payment, Kitchen/,
        (list = '') => {
          checkStamps(list);
          expect(hasTie).toBe(true);
        },
      ],
      [
        /The log lists “(\w+)” \((\S+)\) above another order’s “(\w+)” \((\S+)\), written ([\d.]+ m?s) earlier/,
        (...words) => {
          const ageMs = parseMs(words.pop() ?? '');
          const pairs = aboveEarlier.filter(([a, b]) => Math.round((a.at - b.at) / 1000) === ageMs);
          select(pairs, words.map(parseMinus));
          expect(other.call).not.toBe(call);
        },
      ],
      [
        /(\w+) hadn’t heard of that line/,
        (name = '') => {
          checkName(name, line.node);
          expect([isLamport, line.past.includes(other.id)]).toEqual([true, false]);
        },
      ],
    ];
    const tags = [
      status,
      aboveCause[0] && !aboveOwn[0] ? 'above-cause' : [],
      aboveEarlier[0] ? 'out-of-time' : [],
    ].flat();
    return { tags, claims, endUs: dropped?.end?.at ?? own[2]?.at };
  }
  return { lines, getOrder, isLamport };
}

/** A wall clock can be negative at the start. */
const formatStamp = (stamp: number) => String(stamp).replace('-', '−');
const parseMinus = (text: string) => text.replace('−', '-');

describe('the judge of a merged log', () => {
  it('finds exactly the misplaced and missing lines that the spec finds if servers keep their whole logs', () => {
    const system = { ...foodShop, module: logicalClocks };
    for (const run of runs) {
      const snapshot = replayRun(system, mergedLogSpec, run);
      const { misplacedLines } = mergedLogSpec.measure(snapshot) as { misplacedLines: LogLine[] };
      const missingLines = findMissingLines(snapshot);
      // The last order may still be under way.
      const expected = snapshot.requests.slice(0, -1).map((request) => {
        const unfinished = missingLines.some((line) => line.request === request) ? 'unknown' : 'right';
        return `${request.id} ${misplacedLines.some(({ call }) => call === request.id) ? 'wrong' : unfinished}`;
      });
      const judged = sort(listFinalOutcomes(run), ({ startUs }) => startUs)
        .filter(({ id }) => id !== snapshot.requests.at(-1)?.id)
        // The spec allows concurrent lines in any order.
        .map(({ id, status }) => `${id} ${status === 'unsynced' ? 'right' : status}`);
      expect(judged).toEqual(expected);
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['above-cause', 'out-of-time'], (run) => {
      const oracle = createOracle(run.trace, run.params);
      let outOfTimeCount = 0;
      return (outcome) => {
        const { tags, claims, endUs } = oracle.getOrder(outcome.id);
        if (tags.includes('out-of-time')) outOfTimeCount++;
        const { value } = foodShop.gauges.outOfTime?.read(outcome.moment.facts as LogFacts, 0) ?? {};
        expect([outcome.endUs, value]).toEqual([endUs, outOfTimeCount]);
        expect(run.outcomes.get(outcome)?.split('. ').length).toBeLessThanOrEqual(3);
        return { tags, claims };
      };
    });
  });

  it('shows the lines that an explanation names, and marks the one that is out of time order', () => {
    for (const { outcomes, params } of runs)
      for (const [{ moment }, text] of outcomes) {
        const { lines, outOfTimeLine } = moment.facts as LogFacts;
        const quote = (line: LogLine) => `“${line.text}” (${formatLineStamp({ params }, line)})`;
        expect(lines.map(quote), text).toEqual(expect.arrayContaining(text.match(/“\w+” \(\S+\)/g) ?? []));
        expect(outOfTimeLine && quote(outOfTimeLine), text).toBe(/lists (.+) above another/.exec(text)?.[1]);
        expect(lines.length).toBeLessThanOrEqual(6);
      }
  });

  it('has a wrong order exactly if the log breaks happened-before, and never with Lamport clocks', () => {
    for (const run of runs) {
      const { lines, isLamport } = createOracle(run.trace, run.params);
      const places = new Map(lines.map(({ id, place }) => [id, place]));
      const isBroken = lines.some(({ past, place }) => past.some((id) => (places.get(id) ?? 0) > place));
      expect(listFinalOutcomes(run).some(({ status }) => status === 'wrong')).toBe(isBroken);
      expect(isLamport && isBroken).toBe(false);
    }
  });
});

it('says that the skew exceeds the delay exactly where wall clocks list an effect first', () => {
  for (const [skew, delay] of cross(range(-400, 401, 50), range(40, 161, 20))) {
    const script = [set('skew', skew), set('delay', delay), 4];
    const { session, runs: recorded } = playScript(foodShop, DESIGNS.slice(0, 1), script);
    const isWrong = recorded.flatMap(listFinalOutcomes).some(({ status }) => status === 'wrong');
    expect(foodShop.sliders.skew?.describeLimit?.(session.settings.values).isCrossed).toBe(isWrong);
  }
});
