import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  cut,
  heal,
  listSeeds,
  playScript,
  REPAIR,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes, playRandomly, type RecordedRun } from '#/engine/running/random-play.fixture';
import type { Script } from '#/engine/running/session';
import {
  type Claim,
  listOfCall,
  parseMs,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import { type Entry, extractOperations, type OperationRecord } from '#/engine/sim';
import type { ReplicaState } from '../replica';
import type { Cell, Cells } from '../types';
import { lamp } from './lamp';
import type { LampFacts } from './lamp-judge';

const DESIGNS = [
  { params: { timestamps: 'wall clock', roundRobin: true } },
  { params: { timestamps: 'counter', roundRobin: true } },
  { params: { timestamps: 'counter', roundRobin: false, checksVersions: true } },
];
const SEED_COUNT = 150;

/** Makes some changes after a healthy start. */
const play = (...script: Script) => playScript(lamp, DESIGNS, [6, ...script]);

const getOther = (node: string) => (node === 'A' ? 'B' : 'A');
const getCell = ({ sent }: TracedMessage) => (sent.body as { cells?: Cells }).cells?.[''];
const getNumber = (cell: Cell | undefined) => cell && (cell.timestamp.c || cell.timestamp.l / 1000);
const parseNumber = (text: string) => Number(text.replace('−', '-').replace(/[v,]/g, ''));
const getSerial = (cell: Cell | undefined) => Number(cell?.call.split('/')[1]);

/** Rebuilds a run from its messages and disk writes. */
function readTrace(trace: readonly Entry[]) {
  const messages = traceMessages(trace);
  const saves = trace.flatMap((entry) =>
    entry.type === 'persisted' && entry.key === 'store' ? { entry, cell: (entry.value as Cells)[''] } : [],
  );
  const getStored = (node: string, beforeEvent: number) =>
    saves.findLast(({ entry }) => entry.node === node && entry.event < beforeEvent)?.cell;
  const updates = messages.filter(getCell);
  const listUpdates = (call: string | undefined) =>
    updates.filter((update) => getCell(update)?.call === call);
  // A replica compares a write when it first sends it on, and when an update brings it.
  const meetings = updates
    .flatMap((update) => {
      const { sent, end, fate } = update;
      const isFirst = !(sent.body as { isPeriodic?: true }).isPeriodic;
      const entries = [...(isFirst ? [sent] : []), ...(end && fate === 'delivered' ? [end] : [])];
      return entries.map(({ node, event }) => {
        const [incoming, before] = [getCell(update), getStored(String(node), event)];
        const kept = getStored(String(node), event + 1);
        const discarded = kept?.call === incoming?.call ? before : incoming;
        return { node, event, update, incoming, before, kept, discarded };
      });
    })
    .sort((a, b) => a.event - b.event);

  function readWrite(op: OperationRecord) {
    const [request, reply] = listOfCall(messages, op.id);
    const [update] = listUpdates(op.id);
    const replica = request?.sent.to ?? '';
    const arrival = meetings.find(({ node, incoming }) => node !== replica && incoming?.call === op.id);
    const loss = meetings.find(
      ({ kept, discarded }) =>
        discarded?.call === op.id && getSerial(kept) < getSerial(discarded) && kept?.value !== op.value,
    );
    const met = getStored(replica, Number(request?.end?.event));
    return { op, request, reply, update, cell: update && getCell(update), replica, arrival, loss, met };
  }
  return { messages, saves, getStored, listUpdates, writes: extractOperations(trace).map(readWrite) };
}

type Oracle = ReturnType<typeof readTrace>;
type Write = Oracle['writes'][number];

const plays = [
  ...listSeeds(SEED_COUNT).map((seed) => playRandomly(lamp, DESIGNS, seed)),
  // Random play rarely sets a clock far back between two writes to B.
  play(set('skew', 300), 2, set('skew', -300), 6, REPAIR, 12),
];
const runs = plays.flatMap(({ session, runs: recorded }) =>
  recorded.map((run, row) => ({
    ...run,
    row,
    params: DESIGNS[row]?.params ?? {},
    nowUs: session.nowUs,
    wrongCount: session.runs[row]?.wrongCount,
    oracle: readTrace(run.trace),
  })),
);

describe('the judge of a lamp', () => {
  it('calls exactly those writes ignored that the spec finds lost in the whole history', () => {
    const spec = lamp.module.specs.lamp ?? expect.unreachable();
    const lossy = runs.filter((run, index) => {
      const facts = spec.measure(replayRun(lamp, spec, run)) as { discardVictims: { id: string }[] };
      const lost = facts.discardVictims;
      const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
      expect(wrong.map(({ id }) => id).sort(), `run ${index}`).toEqual(lost.map(({ id }) => id).sort());
      expect(run.wrongCount).toBe(lost.length);
      return lost.length > 0;
    });
    const lossCounts = DESIGNS.map((_, row) => lossy.filter((run) => run.row === row).length);
    expect(lossCounts.map((count) => count > SEED_COUNT / 40)).toEqual([true, true, false]);
    expect(lossCounts[2]).toBe(0);
  });

  it('gives each write the status that the raw trace shows', () => {
    for (const { oracle, ...run } of runs) {
      const expected = oracle.writes.flatMap(({ op, loss, arrival, update }) => {
        if (op.outcome === 'open') return [];
        if (op.outcome !== 'ok') return [[op.id, op.outcome === 'failed' ? 'error' : 'unknown']];
        if (loss || arrival) return [[op.id, loss ? 'wrong' : 'right']];
        return update?.end ? [[op.id, 'unsynced']] : [];
      });
      const actual = new Map(listFinalOutcomes(run).map(({ id, status }) => [id, status]));
      // A resend changes nothing on the strip if the write has left it.
      const isForgotten = (id: string | undefined) => {
        const { op, arrival } = oracle.writes.find((write) => write.op.id === id) as Write;
        return (
          Number(arrival?.update.end?.at) - op.invokedAt > 16 * lamp.gapUs && actual.get(op.id) === 'unsynced'
        );
      };
      expect(actual.size).toBe(expected.length);
      for (const [id, status] of expected)
        if (status !== 'right' || !isForgotten(id)) expect(actual.get(String(id)), id).toBe(status);
    }
  });

  it('shows the numbers and words that the raw trace gives', () => {
    for (const { oracle, ...run } of runs)
      for (const { moment } of run.outcomes.keys()) {
        const { index } = moment.view;
        const facts = moment.facts as LampFacts;
        let since: Entry | null = null;
        for (const { entry } of oracle.saves.filter((save) => save.entry.event <= index)) {
          const [a, b] = ['A', 'B'].map((node) => oracle.getStored(node, entry.event + 1)?.call);
          if (a !== b) since ??= entry;
          else since = null;
        }
        const isPast = (entry: Entry | undefined) => entry !== undefined && entry.event <= index;
        const latest = oracle.writes.findLast(({ request }) => isPast(request?.sent)) as Write;
        const outcome = isPast(run.trace[latest.op.completedEntry ?? -1]) ? latest.op.outcome : null;
        expect([facts.hasMissedUpdate, facts.latest]).toEqual([
          oracle.messages.some(
            ({ sent, end }) =>
              sent.kind === 'gossip' &&
              end?.type === 'dropped' &&
              end.id > (since?.id ?? Infinity) &&
              isPast(end),
          ),
          {
            value: latest.op.value,
            outcome,
            isIgnored: outcome === 'ok' && Number(latest.loss?.event) <= index,
          },
        ]);
      }
  });
});

const VALUE = '“(on|off)”';
const STAMP = '(v\\d+|−?\\d+(?:,\\d+)*)';
const CELL = `${VALUE} \\(${STAMP}\\)`;
const DURATION = '([\\d.]+\\sm?s)';
const FATE = '(was still on its way|was stopped by the cut|was lost|came while \\w was down)';

function expectCell(cell: Cell | undefined, value: string, stamp: string): void {
  expect([cell?.value, getNumber(cell)]).toEqual([value, parseNumber(stamp)]);
}

function expectFate(message: TracedMessage | undefined, text: string, beforeEvent = Infinity): void {
  const texts: Record<string, string> = {
    cut: 'was stopped by the cut',
    lost: 'was lost',
    'receiver down': `came while ${message?.sent.to} was down`,
  };
  const hasEnded = (message?.end?.event ?? Infinity) < beforeEvent;
  expect(text).toBe(hasEnded ? texts[String(message?.fate)] : 'was still on its way');
}

const getOffsetMs = ({ request }: Write) => (Number(request?.end?.local) - Number(request?.end?.at)) / 1000;

function listClaims(oracle: Oracle, write: Write): Claim[] {
  const { op, request, reply, update, cell, replica, arrival, loss, met } = write;
  const findWrite = (other: Cell | undefined) =>
    oracle.writes.find((found) => found.op.id === other?.call) as Write;
  const winner = findWrite(loss?.kept);
  const claim = (source: string, check: Claim[1]): Claim => [new RegExp(source), check];
  const expectOwn = (node: string, value: string) => expect([node, value]).toEqual([replica, op.value]);
  const isTie = getNumber(arrival?.before) === getNumber(cell);
  return [
    claim(
      `(\\w) hadn’t heard of ${CELL}, because (\\w)’s update ${FATE}`,
      (node, value, stamp, sender, fate) => {
        expect([node, sender]).toEqual([replica, winner.replica]);
        expectCell(winner.cell, value, stamp);
        const event = Number(request?.end?.event);
        expectFate(winner.update, fate, event);
        expect(winner.arrival?.event ?? Infinity).toBeGreaterThan(event);
      },
    ),
    claim(
      `So (\\w) gave the newer ${VALUE} ${STAMP} too, and (\\w) wins a tie`,
      (node, value, stamp, other) => {
        expectOwn(node, value);
        expectCell(cell, value, stamp);
        expect([getNumber(winner.cell), winner.replica]).toEqual([getNumber(cell), other]);
      },
    ),
    claim(`So (\\w) gave the newer ${VALUE} only ${STAMP}`, (node, value, stamp) => {
      expectOwn(node, value);
      expectCell(cell, value, stamp);
      expect(getNumber(winner.cell)).toBeGreaterThan(parseNumber(stamp));
    }),
    claim(
      `Ann’s ${VALUE} reached (\\w) ${DURATION} after her ${VALUE} reached (\\w), but`,
      (value, node, gap, ...older) => {
        expectOwn(node, value);
        expect(older).toEqual([winner.op.value, winner.replica]);
        expect(Number(request?.end?.at) - Number(winner.request?.end?.at)).toBe(1000 * parseMs(gap));
        expect(getOffsetMs(winner) - getOffsetMs(write)).toBeGreaterThan(parseMs(gap));
      },
    ),
    claim(`(\\w)’s clock had been set back by ${DURATION}`, (node, step) =>
      expect([replica, winner.replica, getOffsetMs(winner) - getOffsetMs(write)]).toEqual([
        node,
        node,
        parseMs(step),
      ]),
    ),
    claim(`(\\w)’s clock was (?:right|${DURATION} (slow|fast))`, (node, offset, direction) =>
      expect(getOffsetMs(node === replica ? write : winner)).toBe(
        offset ? parseMs(offset) * (direction === 'slow' ? -1 : 1) : 0,
      ),
    ),
    claim(`So ${VALUE} got the timestamp ${STAMP}, which loses to ${STAMP}`, (value, stamp, other) => {
      expectCell(cell, value, stamp);
      expect(getNumber(winner.cell)).toBe(parseNumber(other));
    }),
    claim(`Ann heard “done”, but (\\w) threw ${VALUE} away`, (node, value) =>
      expect(['ok', node, value]).toEqual([op.outcome, loss?.node, op.value]),
    ),
    claim(`gave ${VALUE} the timestamp ${STAMP}`, (value, stamp) => expectCell(cell, value, stamp)),
    claim(
      `(\\w) had (?:nothing|${CELL}), so it gave ${VALUE} ${STAMP}`,
      (node, old, oldStamp, value, stamp) => {
        expectOwn(node, value);
        expectCell(cell, value, stamp);
        if (old) expectCell(met, old, oldStamp);
        else expect(met).toBeUndefined();
      },
    ),
    claim(`The first update ${FATE}, but a resend arrived`, (fate) =>
      expectFate(update, fate, arrival?.event),
    ),
    claim('(\\w) saved it too', (node) =>
      expect([arrival?.node, arrival?.before]).toEqual([node, undefined]),
    ),
    // Without the words about a tie, the numbers must have decided.
    claim(
      `(?:At (\\w), it replaced|(\\w) kept) (the older|Ann’s newer) ${CELL}(?:, only because (\\w) wins a tie)?`,
      (replacer, keeper, age, value, stamp, tieWinner) => {
        expect(arrival?.node).toBe(replacer ?? keeper);
        expect(arrival?.kept?.call === op.id).toBe(replacer !== undefined);
        expect(getSerial(arrival?.before) < getSerial(cell)).toBe(age === 'the older');
        expectCell(arrival?.before, value, stamp);
        expect(tieWinner).toBe(isTie ? arrival?.kept?.timestamp.writer : undefined);
      },
    ),
    claim('but by luck both say the same', () => expect(arrival?.kept?.value).toBe(op.value)),
    claim('but versions don’t use a clock', () =>
      expect([getNumber(cell), isTie]).toEqual([Number(getNumber(met) ?? 0) + 1, false]),
    ),
    claim(`(\\w) had saved Ann’s earlier ${CELL}, but its “done” ${FATE}`, (node, value, stamp, fate) => {
      expect(node).toBe(replica);
      expectCell(met, value, stamp);
      expectFate(findWrite(met).reply, fate);
    }),
    claim(`So this ${VALUE} was based on v(\\d+), and (\\w) rejected it`, (value, version, node) => {
      expectOwn(node, value);
      expect(request?.sent.body).toMatchObject({ latestTimestamp: { c: Number(version) } });
      expect([reply?.sent.kind, Number(version) < Number(getNumber(met))]).toEqual(['rejected', true]);
    }),
    claim('It wasn’t ignored silently: Ann knows, and can try again', () =>
      expect(op.outcome).toBe('failed'),
    ),
    claim(`(\\w) (saved|threw) ${CELL}(?: away)?`, (node, verb, value, stamp) => {
      expectOwn(node, value);
      expectCell(cell, value, stamp);
      expect(oracle.getStored(node, Number(request?.end?.event) + 1)?.call === op.id).toBe(verb === 'saved');
    }),
    claim(`Ann heard “done”\\. But (\\w)’s update ${FATE}`, (node, fate) => {
      expect([op.outcome, node]).toEqual(['ok', replica]);
      expectFate(update, fate);
    }),
    claim('So it didn’t bring this write to (\\w), and the replicas were out of sync', (node) => {
      const [own, other] = [replica, node].map((id) => oracle.getStored(id, Number(request?.end?.event) + 1));
      expect([node, own?.call === other?.call]).toEqual([getOther(replica), false]);
    }),
    claim(`Ann’s ${VALUE} to (\\w) ${FATE}, so no replica saved it`, (value, node, fate) => {
      expectOwn(node, value);
      expectFate(request, fate);
      expect(oracle.saves.map((save) => save.cell?.call)).not.toContain(op.id);
    }),
    claim(`(\\w) rejected ${VALUE} as out of date`, (node, value) => {
      expectOwn(node, value);
      expect(reply?.sent.kind).toBe('rejected');
    }),
    claim(`but its (?:reply|“done”) ${FATE}`, (fate) => expectFate(reply, fate)),
    claim('Ann got no answer, so she can’t tell what happened', () => expect(op.outcome).toBe('unknown')),
    claim('Only (\\w) may take writes, so she can’t use the other replica', (node) =>
      expect(new Set(oracle.writes.map((other) => other.replica))).toEqual(new Set([node])),
    ),
  ];
}

/** Returns a write's status and tags after some event. */
function listTags({ op, cell, arrival, loss, met }: Write, event: number): string[] {
  if (op.outcome !== 'ok') return [op.outcome === 'failed' ? 'error' : 'unknown'];
  const isCounter = cell?.timestamp.isCounter;
  if (loss && loss.event <= event)
    return !isCounter && loss.kept?.timestamp.writer !== cell?.timestamp.writer
      ? ['wrong', 'skew']
      : ['wrong'];
  if (!arrival || arrival.event > event) return ['unsynced'];
  return isCounter && arrival.before?.call === met?.call ? ['right', 'counted'] : ['right'];
}

it('explains each write with only what the raw trace shows, at once and later', () =>
  checkOutcomes(runs, ['skew', 'counted'], ({ oracle }) => ({ id, moment }) => {
    const write = oracle.writes.find(({ op }) => op.id === id) as Write;
    return {
      tags: listTags(write, moment.view.index),
      claims: listClaims(oracle, write),
      normalize: (text) => text.replaceAll('Replica ', ''),
    };
  }));

it.each([
  ['skew', 0],
  ['delay', 1],
])('says that the %s is too large exactly where it makes row %i ignore a write', (slider, row) => {
  const { min = 0, max = 0, step } = lamp.sliders[slider] ?? {};
  for (const value of range(min, max + 1, step)) {
    const { session } = play(set(slider, value), 12);
    const isCrossed = lamp.sliders.skew?.describeLimit?.(session.settings.values).isCrossed;
    expect(
      session.runs.map(({ wrongCount }) => wrongCount > 0),
      String(value),
    ).toEqual(DESIGNS.map((_, index) => index === row && isCrossed));
  }
});

describe('a lamp', () => {
  it('shows no green write after skew and then a cut, because the replicas disagree', () => {
    const { session } = play(set('skew', -300), 6, cut('A-B'), 24);
    for (const run of session.runs) {
      const facts = run.getMoment().facts as LampFacts;
      expect(new Set(run.outcomes.map(({ status }) => status))).toEqual(new Set(['unsynced']));
      expect(facts.hasMissedUpdate).toBe(true);
    }
  });

  it.each([-300, 300])('blames the skew if B’s clock is off by %i ms', (offsetMs) => {
    const ignored = play(set('skew', offsetMs), 12).session.runs[0]?.outcomes.find(
      ({ status }) => status === 'wrong',
    );
    expect(ignored?.listTags()).toContain('skew');
  });

  it('turns a write red that is ignored only after the link has healed', () => {
    const { runs: recorded } = play(cut('A-B'), 5, heal('A-B'), 6);
    const outcomes = [...(recorded[1] as RecordedRun).outcomes.keys()];
    const ignored = outcomes.find(({ status }) => status === 'wrong');
    expect(outcomes.filter(({ id }) => id === ignored?.id).map(({ status }) => status)).toEqual([
      'unsynced',
      'wrong',
    ]);
  });

  it('doesn’t credit the versions with a write that wins only a tie', () => {
    const { session } = play(set('delay', 300), 24);
    const outcomes = session.runs[1]?.outcomes.filter(({ status }) => status === 'right') ?? [];
    expect(outcomes.length).toBeGreaterThan(6);
    for (const outcome of outcomes) {
      expect(outcome.listTags()).toEqual(['right']);
      expect(outcome.explain().text).toContain('only because B wins a tie');
    }
  });

  it('keeps only a few replies on a replica', () => {
    const { view } = play(60).session.runs[2]?.getMoment() ?? {};
    const state = view?.nodes.find(({ id }) => id === 'A')?.state as unknown as ReplicaState;
    expect(Object.keys(state.replies)).toHaveLength(4);
  });
});
