import { cross, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { createSnapshot } from '#/engine/results/snapshot';
import {
  checkOutcomes,
  type PlayedRun,
  playRuns,
  playScript,
  set,
} from '#/engine/running/conformance.fixture';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type Claim, parseMs, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, HistoryEvent } from '#/engine/sim';
import { ms } from '#/engine/units';
import { clockStore } from '../clock-store';
import { orderSpec } from '../spec';
import type { Cell, Cells, Discard } from '../types';
import type { CancellationFacts } from './cancellation-judge';
import { cancellations } from './cancellations';

const DESIGNS = [
  { params: { timestamps: 'hybrid' } },
  { params: { timestamps: 'hybrid' }, ownSliders: ['wait'] },
  { params: { timestamps: 'oracle' } },
];

const runs = playRuns(
  cancellations,
  DESIGNS,
  45,
  [10, 25, 40].flatMap((error) => [
    [set('error', error), 3],
    [set('error', error), set('wait', 80), set('delay', 10), 3],
  ]),
);

const formatStamp = (cell: Cell | undefined) => {
  const { l = 0, c = 0 } = cell?.timestamp ?? {};
  return `${(l / ms).toLocaleString('en').replace('-', '−')}${c > 0 ? ` + ${c}` : ''}`;
};

function createOracle(trace: readonly Entry[]) {
  const messages = traceMessages(trace).map((message) => {
    const { call, requestId, cells } = message.sent.body as {
      call?: string;
      requestId?: string;
      cells?: Cells;
    };
    return { ...message, call: call ?? requestId ?? cells?.['']?.call, cell: cells?.[''] };
  });
  function readWrite(call: string) {
    const own = messages.filter((message) => message.call === call);
    const find = (kind: string) => own.find(({ sent }) => sent.kind === kind);
    const arrival = find('write')?.end as Entry;
    const drop = own.find(({ sent, end }) => sent.kind !== 'gossip' && end?.type === 'dropped');
    const update = find('gossip');
    const waitUs = Number(find('done')?.sent.at) - arrival?.at;
    return { arrival, drop, update, cell: update?.cell, waitUs, answer: find('time') };
  }
  return (id: string, endUs: number) => {
    const [order, cancel] = [readWrite(id), readWrite(`${id} cancelled`)];
    const [a, b] = [order.cell?.timestamp, cancel.cell?.timestamp];
    const isReversed = a && b && (b.l - a.l || b.c - a.c) < 0;
    const failed = a ? cancel : order;
    const crash = trace.find(
      (entry) =>
        entry.type === 'crashed' &&
        entry.node === (a ? 'B' : 'A') &&
        entry.id > failed.arrival?.id &&
        entry.at === endUs,
    );
    const statuses = {
      unknown: !b,
      wrong: isReversed,
      unsynced: cancel.update?.fate !== 'delivered',
      right: true,
    };
    const [status] = Object.entries(statuses).find(([, holds]) => holds) ?? [];
    const isUpdateFirst =
      order.update?.fate === 'delivered' && Number(order.update.end?.id) < cancel.arrival?.id;
    const skewUs = b ? order.arrival.local - order.arrival.at - cancel.arrival.local + cancel.arrival.at : 0;
    const tags = Object.entries({
      [String(status)]: true,
      cancelled: b && !isReversed,
      lucky: b && !isReversed && !isUpdateFirst && skewUs > order.waitUs,
      covered: b && !isReversed && skewUs >= 80 * ms && skewUs <= Math.min(order.waitUs, cancel.waitUs),
      'only-ordered': a && !b && !crash && cancel.drop?.sent.kind.startsWith('time'),
    }).flatMap(([tag, holds]) => (holds ? tag : []));
    const checkFailed = (server = '', value = '') =>
      expect([server, value, failed.cell]).toEqual([
        ...(a ? ['B', 'cancelled'] : ['A', 'ordered']),
        undefined,
      ]);
    const checkUs =
      (us: number) =>
      (text = '') =>
        expect(parseMs(text) * ms).toBe(us);
    const dropped = b ? cancel.update : failed.drop;
    const passedUs = cancel.arrival?.at - order.arrival?.at;
    const claims: Claim[] = [
      [
        /“Cancelled” \((.+?)\) (loses to|beats) “ordered” \((.+?)\)/,
        (...words) =>
          expect(words).toEqual([
            formatStamp(cancel.cell),
            isReversed ? 'loses to' : 'beats',
            formatStamp(order.cell),
          ]),
      ],
      [
        /Both timestamps came from T’s clock/,
        () => expect([order, cancel].map(({ answer }) => answer?.sent.local)).toEqual([a?.l, b?.l]),
      ],
      [/A’s update reached B first, so B knew the order’s timestamp/, () => expect(isUpdateFirst).toBe(true)],
      [/The clocks agreed/, () => expect(skewUs).toBe(0)],
      [/The clocks were (\d+ ms) apart/, checkUs(skewUs)],
      [
        /(but only|and) (\d+ ms) passed between the timestamps/,
        (joint, text) => {
          checkUs(passedUs)(text);
          expect(joint === 'and' ? passedUs >= skewUs : passedUs < skewUs).toBe(true);
        },
      ],
      [/of which A waited (\d+ ms)/, checkUs(order.waitUs)],
      [/But B’s update didn’t reach A/, () => expect(cancel.update?.end?.type).toBe('dropped')],
      [
        /Server (\w) crashed before it had saved “(\w+)”/,
        (...words) => {
          checkFailed(...words);
          expect(crash).toBeDefined();
        },
      ],
      [
        /Server (\w) never got “(\w+)”/,
        (...words) => {
          checkFailed(...words);
          expect(failed.arrival.type).toBe('dropped');
        },
      ],
      [
        /Server (\w) got no timestamp from T for “(\w+)”/,
        (...words) => {
          checkFailed(...words);
          expect([failed.drop?.sent.from, failed.drop?.sent.to]).toContain('time');
        },
      ],
      [
        /because (\w) was down/,
        (name) =>
          expect([dropped?.fate, dropped?.sent.to]).toEqual(['receiver down', name === 'T' ? 'time' : name]),
      ],
      [/because the link was cut/, () => expect(dropped?.fate).toBe('cut')],
      [/because a message was lost/, () => expect(dropped?.fate).toBe('lost')],
      [
        /The order stands, and Billing got no answer/,
        () => expect([a, cancel.waitUs]).toEqual([expect.anything(), Number.NaN]),
      ],
      [/Shop got no answer/, () => expect(order.waitUs).toBeNaN()],
    ];
    return { tags, claims, saveMs: b ? cancel.waitUs / ms : null };
  };
}

/** Runs the protocol's own clients, which write at the moments at which Shop and Billing did. */
function replayWithClients({ trace, params, nowUs }: PlayedRun, untilUs = nowUs + cancellations.gapUs) {
  const system = { ...cancellations, module: { ...clockStore, minimums: {} } };
  const history: HistoryEvent[] = [];
  const ownParams = { ...params, gossipUs: 0, timeoutUs: 120 * ms };
  const simulation = createEndlessSimulation(system, ownParams, { trace: null, history });
  const runUntil = (atUs: number) => {
    while ((simulation.nextAt() ?? Infinity) <= atUs) simulation.next();
  };
  for (const entry of trace.filter(({ at }) => at <= untilUs)) {
    if (entry.type === 'command' && entry.command.verb !== 'invoke') {
      runUntil(entry.at);
      expect(simulation.apply(entry.command, entry.at)).toBeNull();
    }
    if (entry.type !== 'sent' || entry.kind !== 'write') continue;
    runUntil(entry.at);
    const op = { f: 'write', value: entry.from === 'shop' ? 'ordered' : 'cancelled' };
    expect(simulation.apply({ verb: 'invoke', node: entry.from, op }, entry.at)).toBeNull();
  }
  runUntil(untilUs);
  return createSnapshot(
    system.scenario,
    clockStore,
    orderSpec,
    { view: simulation.view(), history, metrics: null },
    false,
  );
}

describe('the judge of cancellations', () => {
  it('agrees with the spec on every cancellation that a server has compared with its order', () => {
    const verdicts = new Set<boolean>();
    for (const run of runs) {
      const snapshot = replayWithClients(run);
      const { discardVictims } = orderSpec.measure(snapshot) as { discardVictims: { id: string }[] };
      const getStartUs = (call: string) => {
        const atUs = Number(snapshot.operations.find(({ id }) => id === call)?.invokedAt);
        return atUs - (atUs % cancellations.gapUs);
      };
      const lost = discardVictims.map(({ id }) => getStartUs(id));
      const compared = snapshot.effects
        .flatMap(({ name, value }) => (name === 'discard' ? (value as Discard) : []))
        .flatMap(({ kept, discarded }) =>
          getStartUs(kept.call) === getStartUs(discarded.call) ? getStartUs(kept.call) : [],
        );
      expect(compared).toEqual(expect.arrayContaining(lost));
      for (const { startUs, status } of listFinalOutcomes(run)) {
        if (!compared.includes(startUs)) continue;
        expect(status === 'wrong').toBe(lost.includes(startUs));
        verdicts.add(status === 'wrong');
      }
      if (run.params.timestamps === 'oracle') expect(lost).toEqual([]);
    }
    expect(verdicts.size).toBe(2);
  });

  it('calls an order unknown exactly if the spec finds a write of it without an answer', () => {
    const verdicts = new Set<boolean>();
    for (const run of runs) {
      const { shortfall } = orderSpec.measure(replayWithClients(run)) as {
        shortfall: { startedAt: number }[];
      };
      const unanswered = shortfall.map(({ startedAt }) => startedAt - (startedAt % cancellations.gapUs));
      for (const { startUs, status } of listFinalOutcomes(run)) {
        expect(status === 'unknown').toBe(unanswered.includes(startUs));
        verdicts.add(status === 'unknown');
      }
    }
    expect(verdicts.size).toBe(2);
  });

  it('calls a cancelled order unsynced exactly if the spec finds that the servers disagree at its end', () => {
    const verdicts = new Set<boolean>();
    for (const run of runs) {
      const outcomes = listFinalOutcomes(run).filter(({ status }) => ['right', 'unsynced'].includes(status));
      const sample = [...new Map(outcomes.map((outcome) => [outcome.status, outcome])).values()];
      for (const { endUs, status } of sample) {
        const facts = orderSpec.measure(replayWithClients(run, endUs));
        const violation = orderSpec.liveness['replicas agree']?.findViolation(facts, false);
        expect(status === 'unsynced').toBe(violation !== null);
        verdicts.add(status === 'unsynced');
      }
    }
    expect(verdicts.size).toBe(2);
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['lucky', 'covered', 'only-ordered'], (run) => {
      const readOrder = createOracle(run.trace);
      return (outcome) => {
        const { tags, claims, saveMs } = readOrder(outcome.id, outcome.endUs);
        const { value } = cancellations.gauges.save?.read(outcome.moment.facts as CancellationFacts, 0) ?? {};
        expect(value, outcome.id).toBe(saveMs);
        return { tags, claims };
      };
    });
  });
});

it('says that the clocks are beyond the wait exactly where a commit wait fails or is lucky', () => {
  for (const [error, wait] of cross(range(0, 51, 5), range(0, 101, 20))) {
    const script = [set('error', error), set('wait', wait), 3];
    const { session, runs: recorded } = playScript(cancellations, DESIGNS, script);
    const tags = recorded
      .slice(1, 2)
      .flatMap(listFinalOutcomes)
      .flatMap((outcome) => outcome.listTags());
    expect(cancellations.sliders.error?.describeLimit?.(session.settings.values).isCrossed).toBe(
      tags.includes('wrong') || tags.includes('lucky'),
    );
  }
});
