import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  cut,
  type PlayedRun,
  playRuns,
  playScript,
  REPAIR,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type Claim, splitNames, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import type { Cell } from '../cell';
import { createPlanSpec, findLostPlans } from '../edit-specs';
import type { ReplicaRecord } from '../types';
import { dinner } from './dinner';
import type { PlanFacts } from './plan-judge';

const DESIGNS = ['last writer wins', 'keep ties', 'siblings'].map((merge) => ({ params: { merge } }));
const PHONES = ['A', 'B', 'C'];
const NAMES = ['Ann', 'Bob', 'Cem'];
const DISHES = ['pizza', 'sushi', 'tacos'];
const toPerson = (turn: number) => 2 - (turn % 3);

/** The phones change the plan apart, and meet again. */
const APART = [cut('A-B'), cut('B-C'), cut('A-C'), 6, REPAIR, 12];
const runs = playRuns(dinner, DESIGNS, 24, [APART]);

/** Judges a trace again, because a recording can miss an outcome that changes just as it leaves the strip. */
function countErased({ params, trace }: PlayedRun): number {
  let count = 0;
  const judge = dinner.createJudge(params, ({ status }) => {
    if (status === 'wrong') count++;
  });
  for (const entry of trace) judge.onEntry(entry);
  return count;
}

const listTurns = (cell: Cell | undefined) =>
  (cell?.versions ?? []).filter(({ writer }) => writer).map(({ value }) => value as number);

/** Returns each event in which a phone got a choice or an update, with its plans before and after. */
function readSteps(trace: readonly Entry[]) {
  const saves = new Map(trace.flatMap((entry) => (entry.type === 'persisted' ? [[entry.event, entry]] : [])));
  const cells: Record<string, Cell | undefined> = {};
  return traceMessages(trace)
    .filter(({ sent, fate }) => fate === 'delivered' && ['choose', 'replicate'].includes(sent.kind))
    .sort((a, b) => Number(a.end?.id) - Number(b.end?.id))
    .map(({ sent, end }) => {
      const { event, at } = end as Entry;
      const body = sent.body as { cell?: Cell; value?: number };
      const before = listTurns(cells[sent.to]);
      const cell = (saves.get(event)?.value as ReplicaRecord | undefined)?.cells[''] ?? cells[sent.to];
      cells[sent.to] = cell;
      const copies = PHONES.map((phone) => listTurns(cells[phone]));
      const [phone, chosen, incoming] = [String(sent.to), body.value, listTurns(body.cell)];
      return { event, at, phone, chosen, incoming, before, after: listTurns(cell), cell, copies };
    });
}

function createOracle(trace: readonly Entry[], merge: string) {
  const allSteps = readSteps(trace);
  const messages = traceMessages(trace);
  const getChoice = (turn: number) => allSteps.find(({ chosen }) => chosen === turn);
  const getNumber = (turn: number) => getChoice(turn)?.cell?.versions[0]?.versionNumber;
  const getVector = (turn: number) => getChoice(turn)?.cell?.vector ?? {};
  const getStamp = (turn: number) =>
    merge === 'siblings'
      ? PHONES.flatMap((phone) => (getVector(turn)[phone] ? `${phone}${getVector(turn)[phone]}` : [])).join(
          ' ',
        )
      : `v${getNumber(turn)}`;
  const formatPlan = (turn: number) =>
    merge === 'siblings' ? DISHES[toPerson(turn)] : `${DISHES[toPerson(turn)]} (${getStamp(turn)})`;
  const toPhone = (name = '') => PHONES[NAMES.indexOf(name)];

  return ({ id, endUs, moment }: KeptOutcome) => {
    const invoked = trace.find((entry) => entry.type === 'invoked' && entry.op === id);
    const turn = Number(invoked && 'value' in invoked && invoked.value);
    const steps = allSteps.filter(({ event }) => event <= moment.view.index);
    const own = getChoice(turn);
    const met = steps.filter(({ before, incoming }) => [...before, ...incoming].includes(turn));
    const defeat = met.find(({ after }) => !after.includes(turn));
    const shared = steps.filter(({ after }) => after.includes(turn) && after.length > 1);
    const conflict = shared.find(({ after }) => after.length === 3) ?? shared[0];
    const siblings = conflict?.after.filter((other) => other !== turn) ?? [];
    const winners = defeat?.after ?? [];
    const isAgreed = steps.some(({ copies }) => copies.every((copy) => copy.join() === `${turn}`));
    const isKept = allSteps.some(
      ({ event, copies, before, chosen }) =>
        (chosen !== undefined && before.includes(turn)) ||
        (event >= moment.view.index && copies.flat().includes(turn)),
    );
    const isStored = steps.at(-1)?.copies.flat().includes(turn);
    const unfinished =
      isKept || isStored || endUs === (invoked?.at ?? 0) + dinner.gapUs ? 'unsynced' : 'wrong';
    const saved = isAgreed ? 'right' : unfinished;
    const status = own ? saved : 'error';
    const tags = [
      status,
      status === 'wrong' && winners.every((other) => other < turn) ? 'older-wins' : [],
      conflict ? 'sibling' : [],
      conflict && Number(own?.before.length) > 1 ? 'new-conflict' : [],
    ].flat();
    const checkOwn = (name = '', plan = '') =>
      expect([name, plan]).toEqual([NAMES[toPerson(turn)], formatPlan(turn)]);
    const [rival = -1] = winners;
    const miss = (cause: string, fates: string[]): Claim => [
      new RegExp(`By the next turn, it hadn’t reached (\\w+)’s phone, because ${cause}`),
      (name) => {
        const update = messages.find(({ sent }) => sent.event === own?.event && sent.to === toPhone(name));
        expect(met.filter(({ phone }) => phone === toPhone(name))).toEqual([]);
        expect(endUs).toBe((invoked?.at ?? 0) + dinner.gapUs);
        expect(fates).toContain((update?.end?.at ?? Infinity) < endUs ? update?.fate : 'late');
      },
    ];
    const claims: Claim[] = [
      [/(\w+) chose (\w+(?: \(.+?\))?)/, checkOwn],
      [/to end a conflict/, () => expect(own?.before.length).toBeGreaterThan(1)],
      [/after seeing (\w+(?: \(.+?\))?)/, (plan) => expect([plan]).toEqual(own?.before.map(formatPlan))],
      [/All three phones then had only this plan/, () => expect(isAgreed).toBe(true)],
      [
        /(\w+)’s (\w+ \(.+?\)) lost (a tie )?to (\w+)’s (older|newer) (\w+ \(.+?\))/,
        (name, plan, tie, rivalName, age, rivalPlan) => {
          checkOwn(name, plan);
          expect([rivalName, rivalPlan]).toEqual([NAMES[toPerson(rival)], formatPlan(rival)]);
          expect(age === 'older').toBe(Number(getChoice(rival)?.at) < Number(own?.at));
          expect(Math.sign(Number(getNumber(rival)) - Number(getNumber(turn)))).toBe(tie ? 0 : 1);
        },
      ],
      [/ on (\w+)’s phone/, (name) => expect(toPhone(name)).toBe(defeat?.phone)],
      [
        /and is gone\. (\w+) hadn’t seen (\w+)’s plan, and nobody was told/,
        (name, owner) => {
          const earlier = met.filter(({ event }) => event <= Number(getChoice(rival)?.event));
          expect([name, owner, isKept]).toEqual([NAMES[toPerson(rival)], NAMES[toPerson(turn)], false]);
          expect(earlier.map(({ phone }) => phone)).not.toContain(toPhone(name));
        },
      ],
      [
        /(\w+)’s phone kept it beside ([^,]+)/,
        (name, list = '') => {
          const plans = siblings.map((other) =>
            siblings.length > 1 ? DISHES[toPerson(other)] : formatPlan(other),
          );
          expect([toPhone(name), splitNames(list)]).toEqual([conflict?.phone, plans]);
        },
      ],
      [/because the numbers are equal/, () => expect(new Set(conflict?.after.map(getNumber)).size).toBe(1)],
      [
        /because (\w+ has the higher counter for [^.]+)/,
        (list = '') => {
          const turns = [turn, ...siblings];
          const leads = turns.map((a) => {
            const isAhead = (phone: string) =>
              turns.every((b) => a === b || (getVector(a)[phone] ?? 0) > (getVector(b)[phone] ?? 0));
            return `${DISHES[toPerson(a)]} for ${PHONES.filter(isAhead).find((phone) => phone === PHONES[toPerson(a)])}`;
          });
          expect(splitNames(list.replace('has the higher counter for', 'for'))).toEqual(leads);
        },
      ],
      miss('the update was lost', ['lost']),
      miss('the link was cut', ['cut']),
      miss('that phone was off', ['receiver down']),
      miss('the update was too slow', ['late']),
      [
        /(\w+)’s phone was off, so no plan was saved/,
        (name) => {
          const { status: state } = moment.view.nodes.find((node) => node.id === toPhone(name)) ?? {};
          expect([name, state, own]).toEqual([NAMES[toPerson(turn)], 'crashed', undefined]);
        },
      ],
    ];
    const siblingCount = new Set(steps.flatMap(({ after }) => (after.length > 1 ? after : []))).size;
    const label = own ? `${DISHES[toPerson(turn)]} ${getStamp(turn)}` : 'can’t choose';
    return { tags, claims, siblingCount, label };
  };
}

describe('the judge of a dinner plan', () => {
  it('finds exactly the erased plans that the spec finds, and none with version vectors', () => {
    for (const run of runs) {
      const snapshot = replayRun(dinner, createPlanSpec('no plan'), run);
      const erased = listFinalOutcomes(run)
        .filter(({ status }) => status === 'wrong')
        .map(({ id }) => String(snapshot.requests.find((request) => request.id === id)?.value));
      const lost = findLostPlans(snapshot, 'no plan');
      expect(lost).toEqual(expect.arrayContaining(erased));
      expect(countErased(run)).toBe(lost.length);
      if (run.params.merge === 'siblings') expect(lost).toEqual([]);
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () =>
    checkOutcomes(runs, ['older-wins', 'sibling', 'new-conflict'], ({ trace, params }) => {
      const readOutcome = createOracle(trace, String(params.merge));
      return (outcome) => {
        const { tags, claims, siblingCount, label } = readOutcome(outcome);
        const { value } = dinner.gauges.siblings?.read(outcome.moment.facts as PlanFacts, 0) ?? {};
        expect([value, outcome.explain().marks[0]?.label], outcome.id).toEqual([siblingCount, label]);
        return { tags, claims };
      };
    }));
});

it('says that the delay exceeds a turn exactly where one number erases a plan', () => {
  for (const value of range(100, 341, 40)) {
    const { session, runs: recorded } = playScript(dinner, DESIGNS.slice(0, 1), [set('delay', value), 9]);
    const isWrong = recorded.flatMap(listFinalOutcomes).some(({ status }) => status === 'wrong');
    expect(dinner.sliders.delay?.describeLimit?.(session.settings.values).isCrossed).toBe(isWrong);
  }
});

it('lets an older plan erase a newer one within 11 s of watching, whenever the delay rises', () => {
  const { gapUs, scenario } = dinner;
  for (const start of range(12)) {
    const script = [6 + start / 4, set('delay', 220), (11 * scenario.playbackUsPerSecond) / gapUs];
    const { session } = playScript(dinner, DESIGNS.slice(0, 1), script);
    expect(session.runs[0]?.outcomes.flatMap((outcome) => outcome.listTags())).toContain('older-wins');
  }
});
