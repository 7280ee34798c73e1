import { cross, group, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { RunSnapshot } from '#/engine/contracts';
import { checkOutcomes, cut, playRuns, playScript, set } from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import {
  type Claim,
  listOfCall,
  parseMs,
  splitNames,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import type { Entry, NodeId } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { sortLines } from '../merged-log';
import { backupSpec } from '../spec';
import type { LogLine } from '../types';
import type { BackupFacts } from './backup-judge';
import { backups, MAX_OFFSET_US } from './backups';

const DESIGNS = [
  { params: { timestamps: 'clock', maxOffsetUs: 0 } },
  { params: { timestamps: 'hybrid', maxOffsetUs: 0 } },
  { params: { timestamps: 'hybrid', maxOffsetUs: MAX_OFFSET_US } },
];

const runs = playRuns(backups, DESIGNS, 50, [
  // Payment's clock is corrected while its timestamps are ahead, and Shop hears of none of them.
  [cut('kitchen-shop'), set('skew', 400), 3, set('skew', 0), 4],
  // A “ready” pulls Shop ahead, but by less than an order takes.
  [set('skew', 200), 4],
]);

const readLines = (trace: readonly Entry[]) =>
  trace.flatMap((entry) => {
    if (entry.type !== 'persisted' || entry.key !== 'log') return [];
    const [line] = entry.value as unknown as [Required<LogLine>];
    return {
      ...line,
      ...line.time,
      node: entry.node as NodeId,
      at: entry.at,
      local: entry.local,
      id: entry.id,
    };
  });

const parseStamp = (text = '') => {
  const [time = '', count = '0'] = text.replaceAll(',', '').replace('−', '-').split(' + ');
  return { l: Number(time) * ms, c: Number(count) };
};
const STAMP = '(−?[\\d,]*\\d(?: \\+ \\d+)?)';

function createOracle(trace: readonly Entry[], maxOffsetUs: number) {
  const lines = readLines(trace);
  const messages = traceMessages(trace);
  return (call: string) => {
    const own = lines.filter((line) => line.call === call);
    const [first, last] = [own[0], own.at(-1)] as [(typeof own)[number], (typeof own)[number]];
    const hops = listOfCall(messages, call);
    const { end, fate } = hops.at(-1) ?? {};
    const isRejected = own.length < 3 && fate === 'delivered';
    const effect = own.find((line, index) => line.l < (own[index - 1]?.l ?? -Infinity));
    const cause = own[Number(effect?.step) - 1];
    const late = own.filter(({ l }) => l > last.at);
    const statuses = {
      wrong: effect,
      error: own.length === 1,
      unknown: own.length < 3,
      unsynced: late[0],
      right: true,
    };
    const [status = ''] = Object.entries(statuses).find(([, holds]) => holds) ?? [];
    const errorMs = Math.max(...own.map(({ l, at }) => Math.abs(l - at))) / ms;
    const tags = [
      status,
      first.l > first.at ? 'future-order' : [],
      isRejected && last.l === last.at ? 'true-time-rejected' : [],
    ].flat();
    const findEntry = (name = '') =>
      own.find(({ node }) => node === name.toLowerCase()) ??
      (end?.node === name.toLowerCase() ? end : undefined);
    const getOffsetUs = (name = '') => Number(findEntry(name)?.local) - Number(findEntry(name)?.at);
    const findLine = (name = '') => own.find(({ node }) => node === name.toLowerCase());
    const claim = (source: string, check: Claim[1]): Claim => [new RegExp(source), check];
    const claims: Claim[] = [
      claim(`A backup as of ${STAMP} has “(\\w+)”, but not “(\\w+)”`, (time, has, lacks) => {
        expect([has, lacks]).toEqual([effect?.text, cause?.text]);
        expect([effect, cause].map((line) => Number(line?.l) <= parseStamp(time).l)).toEqual([true, false]);
      }),
      claim('and the message took only (\\d+ ms)', (trip = '') =>
        expect(parseMs(trip) * ms).toBe(Number(effect?.at) - Number(cause?.at)),
      ),
      claim(
        `(\\w+) rejected the timestamp ${STAMP}, which was (\\d+ ms) ahead of its own clock`,
        (name, time, lead = '') => {
          expect([isRejected, name?.toLowerCase(), parseStamp(time)]).toEqual([true, end?.node, last.time]);
          expect(parseMs(lead) * ms).toBe(last.l - Number(end?.local));
          expect(parseMs(lead) * ms).toBeGreaterThan(maxOffsetUs || Infinity);
        },
      ),
      claim('(\\w+)’s clock was (\\d+ ms) (fast|slow)', (name, error = '', side) =>
        expect(getOffsetUs(name)).toBe(parseMs(error) * (side === 'fast' ? ms : -ms)),
      ),
      claim('(\\w+)’s clock was right', (name) => expect(getOffsetUs(name)).toBe(0)),
      claim(`but an earlier “ready” had brought the time ${STAMP}`, (time) => {
        const brought = messages
          .filter((message) => message.sent.kind === 'notify' && message.fate === 'delivered')
          .filter((message) => Number(message.end?.id) < first.id)
          .map(({ sent }) => (sent.body as { time: { l: number } }).time.l);
        expect([Math.max(...brought), first.l]).toEqual([parseStamp(time).l, parseStamp(time).l]);
        // It explains a gap in the backup only if that time is too late for the backup.
        expect(late[0] ?? first).toBe(first);
      }),
      claim('A “ready” had pulled Shop ahead too', () =>
        expect([first.l > first.local, late.includes(first)]).toEqual([true, false]),
      ),
      claim('The order was paid, but never baked', () =>
        expect([isRejected, last.text]).toEqual([true, 'paid']),
      ),
      claim(`(\\w+) had already seen the time ${STAMP}, and a hybrid clock never goes back`, (name, time) => {
        const line = findLine(name);
        expect(line?.l).toBe(parseStamp(time).l);
        expect(lines.some(({ node, l, id }) => node === line?.node && l === line.l && id < line.id)).toBe(
          true,
        );
      }),
      claim(`A backup as of ${STAMP}, when the pizza was baked, lacks ([^.]+)`, (time, list = '') => {
        const missing = list === 'the whole order' ? '“ordered”, “paid”, “baked”' : list;
        expect([last.text, last.at]).toEqual(['baked', parseStamp(time).l]);
        expect(splitNames(missing)).toEqual(late.map(({ text }) => `“${text}”`));
      }),
      claim('No step is stamped before its cause, so no backup can break this order', () =>
        expect(status).toBe('right'),
      ),
      claim(`(\\w+)’s clock said ${STAMP}, but it stamped ${STAMP}`, (name, reading, time) =>
        expect([findLine(name)?.local, findLine(name)?.time]).toEqual([
          parseStamp(reading).l,
          parseStamp(time),
        ]),
      ),
      claim('but the delay hid that', () => {
        const readings = own.map(({ local }) => local);
        expect(readings).toEqual(readings.toSorted((a, b) => a - b));
      }),
      ...Object.entries({
        'the message was lost': 'lost',
        'the link was cut': 'cut',
        '\\1 was down': 'receiver down',
      }).map(([words, reason]) =>
        claim(`The order never reached (\\w+), because ${words}`, (name) =>
          expect([name?.toLowerCase(), fate]).toEqual([hops.at(-1)?.sent.to, reason]),
        ),
      ),
    ];
    return { tags, claims, errorMs: own.length < 3 ? null : errorMs, endUs: end?.at };
  };
}

describe('the judge of backups', () => {
  it('calls an order broken exactly if the spec’s rule finds a backup without a cause, and never with hybrid clocks', () => {
    for (const run of runs) {
      // The rule takes a backup time of 0 for no backup, and a slow clock starts below 0.
      const lines = readLines(run.trace).map((line) => ({
        ...line,
        time: { l: line.l + second, c: line.c },
      }));
      const params = { sort: 'timestamp', counterRule: 'larger', timestamps: 'clock' } as const;
      const broken = new Set(
        lines
          .flatMap(({ time, call }) =>
            sortLines(
              lines.filter((line) => line.call === call),
              { ...params, backupUs: time.l },
            ),
          )
          .flatMap(({ call, isInBackup, misplacedCause }) => (isInBackup && misplacedCause ? call : [])),
      );
      for (const { id, status } of listFinalOutcomes(run)) expect(status === 'wrong').toBe(broken.has(id));
      if (run.row > 0) expect(broken.size).toBe(0);
    }
  });

  it('calls an order unfinished exactly if the spec misses a step, and the spec’s rules for timestamps hold', () => {
    const verdicts = new Set<boolean>();
    for (const run of runs) {
      const orders = group(readLines(run.trace), ({ call }) => call);
      for (const { id, status } of listFinalOutcomes(run)) {
        const lines = orders.get(id) ?? [];
        const { durable, nodes } = backups.scenario;
        const snapshot = {
          effects: lines.map((value) => ({ name: 'log', node: value.node, at: value.at, value })),
          requests: [{ id, node: 'shop', f: 'order', outcome: 'ok' }],
          view: {
            params: { sort: 'timestamp', backupUs: 0, ...run.params },
            nodes: nodes.map((node) => ({ ...node, durable: { ...durable?.[node.id], log: lines } })),
          },
        };
        const facts = backupSpec.measure(snapshot as unknown as RunSnapshot);
        for (const name of ['Lamport timestamps follow causes', 'an effect has the later timestamp'])
          expect(backupSpec.safety[name]?.findViolation(facts, true)).toBeNull();
        // A broken order may be unfinished too.
        if (status === 'wrong') continue;
        const isUnfinished = backupSpec.liveness['every step is logged']?.findViolation(facts, true) !== null;
        expect(status === 'error' || status === 'unknown').toBe(isUnfinished);
        verdicts.add(isUnfinished);
      }
    }
    expect(verdicts.size).toBe(2);
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['future-order', 'true-time-rejected'], (run) => {
      const readOrder = createOracle(run.trace, Number(run.params.maxOffsetUs));
      let futureCount = 0;
      return (outcome) => {
        const { tags, claims, errorMs, endUs } = readOrder(outcome.id);
        if (tags.includes('future-order')) futureCount++;
        const values = ['error', 'future'].map(
          (id) => backups.gauges[id]?.read(outcome.moment.facts as BackupFacts, 0).value,
        );
        expect([outcome.endUs, values], outcome.id).toEqual([endUs, [errorMs, futureCount]]);
        return { tags, claims };
      };
    });
  });
});

it('names the delay exactly where wall clocks break a backup, and the limit where it rejects an order', () => {
  for (const [skew, delay] of cross(range(-400, 401, 50), [40, 100, 160])) {
    const script = [3, set('delay', delay), set('skew', skew), 4];
    const { session, runs: recorded } = playScript(backups, DESIGNS, script);
    const outcomes = recorded.flatMap(listFinalOutcomes).filter(({ startUs }) => startUs > 3 * backups.gapUs);
    const { isCrossed, text } = backups.sliders.skew?.describeLimit?.(session.settings.values) ?? {};
    expect([isCrossed, text?.includes('limit')]).toEqual([
      outcomes.some(({ status }) => status === 'wrong'),
      outcomes.some((outcome) => outcome.explain().text.includes('rejected')),
    ]);
  }
});
