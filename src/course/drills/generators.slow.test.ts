import { cross, group, range, rollup } from 'd3-array';
import { expect, it } from 'vitest';
import type { ClockEvent } from '../grading/clock-script';
import type { ConcurrentCase } from '../grading/concurrent-events';
import { canEnter, type StampCase } from '../grading/fill-clocks';
import type { OrderCase } from '../grading/linearization-points';
import type { Operation, Order } from '../grading/operation-order';
import { getSkillState, getSolution, type SkillCase, solveCase } from '../grading/skill-grader';
import { MODELS, type Model, type ModelCase } from '../grading/strongest-model';
import { LEVELS, type Level } from './case-code';
import { DRILLS } from './drills';
import { generateCase } from './generators';
import { analyseEvents, getShape, listOrders, meets } from './oracle.fixture';

const SEEDS = 500;

/** Lists every way to finish without a miss. */
function listSolutions(skillCase: SkillCase, responses: string[] = []): string[] {
  const { step } = getSkillState(skillCase, responses);
  if (!step) return [responses.join(' ')];
  return step.options.flatMap(({ id, isCorrect }) =>
    isCorrect ? listSolutions(skillCase, [...responses, id]) : [],
  );
}

function checkStamps(stampCase: StampCase): void {
  const { getStamp } = analyseEvents(stampCase);
  const asked = stampCase.events.filter(({ id }) => !stampCase.prefilled.includes(id));
  expect(asked.filter((event) => !canEnter(stampCase, getStamp(event)))).toEqual([]);
  expect(listSolutions(stampCase)).toEqual([
    asked.map((event) => `${event.id}:${getStamp(event)}`).join(' '),
  ]);
}

function checkConcurrent(concurrentCase: ConcurrentCase): void {
  const { events, hidesMessages } = concurrentCase;
  const { isConcurrent, isEdge } = analyseEvents(concurrentCase);
  const marked = events[concurrentCase.marked] as ClockEvent;
  const respond = (flipped?: ClockEvent) =>
    events.flatMap((event) => (isConcurrent(event, marked) !== (event === flipped) ? event.id : [])).join() ||
    'none';
  expect(listSolutions(concurrentCase)).toEqual([respond()]);
  for (const event of events.filter((other) => other !== marked)) {
    const [answer] = getSkillState(concurrentCase, [respond(event)]).answers;
    const chain = answer?.blamed?.map((index) => events[index] as ClockEvent) ?? [];
    const ends = hidesMessages || isConcurrent(event, marked) ? [event] : [event, marked];
    expect(answer?.isCorrect).toBe(false);
    expect(new Set([chain[0], chain.at(-1)])).toEqual(new Set(ends));
    expect(chain.slice(1).every((next, i) => isEdge(chain[i] as ClockEvent, next))).toBe(true);
  }
}

/** The blamed reads must forbid an order without the other reads. */
function checkBlame(operations: Order, model: Model, blamed: readonly number[] = []): void {
  expect(
    meets(
      operations.filter(({ type }, i) => type === 'write' || blamed.includes(i)),
      model,
    ),
  ).toBe(false);
}

function checkOrder(orderCase: OrderCase): void {
  const { model = 'linearizable', subject } = orderCase;
  const { operations } = subject;
  const orders = listOrders(operations, model).map((order) =>
    order.map((op) => operations.indexOf(op)).join(' '),
  );
  const culprits =
    orders.length > 0
      ? []
      : operations.flatMap(({ type }, i) =>
          type === 'read' && meets(operations.toSpliced(i, 1), model) ? `none ${i}` : [],
        );
  // Legal tries may precede "none".
  const solutions = listSolutions(orderCase).map((solution) => solution.replace(/.*none/, 'none'));
  expect(new Set(solutions)).toEqual(new Set([...orders, ...culprits]));
  if (orders.length === 0) checkBlame(operations, model, getSolution(orderCase).proofs[0]?.blamed);
}

function checkModel(modelCase: ModelCase): void {
  const { operations } = modelCase.subject;
  const met = MODELS.filter((model) => meets(operations, model));
  expect(listSolutions(modelCase)).toEqual([met[0] ?? 'none']);
  for (const model of MODELS.filter((other) => !met.includes(other))) {
    const [answer] = getSkillState(modelCase, [model]).answers;
    checkBlame(operations, model, answer?.blamed);
    if (model === 'causal') expect(answer?.because).toContain('happened before');
  }
  const witnesses = getSolution(modelCase).proofs.flatMap(({ order }) =>
    order ? [order.map((i) => operations[i] as Operation)] : [],
  );
  expect(new Set(witnesses.flat()).size).toBe(met[0] ? operations.length : 0);
  for (const order of witnesses) expect(listOrders(operations, met[0] as Model, order)[0]).toEqual(order);
}

function checkCase(skillCase: SkillCase): void {
  if (skillCase.kind === 'fill-clocks') checkStamps(skillCase);
  else if (skillCase.kind === 'concurrent-events') checkConcurrent(skillCase);
  else if (skillCase.kind === 'linearization-points') checkOrder(skillCase);
  else checkModel(skillCase);
}

/** Returns the share of the commonest value. */
const getTopShare = (values: readonly unknown[]): number =>
  Math.max(...rollup(values, ({ length }) => length, String).values()) / values.length;

const getShare = <T>(items: readonly T[], test: (item: T) => boolean): number =>
  items.filter(test).length / items.length;

function checkShapes(histories: readonly Order[], getVerdict: (history: Order) => unknown): void {
  for (const [verdict, alike] of group(histories, getVerdict))
    expect(getTopShare(alike.map(getShape)), `the commonest shape of ${verdict}`).toBeLessThan(1 / 3);
}

function checkOrderVariety(cases: readonly OrderCase[]): void {
  const { model = 'linearizable' } = cases[0] as OrderCase;
  const histories = cases.map(({ subject }) => subject.operations);
  const impossible = histories.filter((history) => !meets(history, model));
  checkShapes(histories, (history) => impossible.includes(history));
  if (model === 'linearizable')
    expect(getShare(impossible, (history) => meets(history, 'sequential'))).toBe(1);
  else {
    const goesBackToZero = (history: Order) =>
      history.some((a) =>
        history.some((b) => a.process === b.process && a.start < b.start && a.value !== 0 && b.value === 0),
      );
    const tricks = impossible.map((history) => [goesBackToZero(history), meets(history, 'causal')]);
    expect(getTopShare(tricks)).toBeLessThan(0.6);
  }
}

function checkConcurrentVariety(cases: readonly ConcurrentCase[]): void {
  const isEmpty = (concurrentCase: ConcurrentCase) => solveCase(concurrentCase).accepted[0] === 'none';
  expect(getShare(cases, isEmpty)).toBeGreaterThan(0.1);
  // The ring's place must not give that answer away.
  const atEdge = cases.filter(({ marked, events }) => marked === 0 || marked === events.length - 1);
  expect(getShare(atEdge, isEmpty)).toBeLessThan(0.6);
}

/** @param cases Those of one drill and level. */
function checkVariety(cases: readonly SkillCase[], level: Level): void {
  const { kind } = cases[0] as SkillCase;
  if (kind === 'fill-clocks')
    for (const { events, prefilled } of cases as StampCase[])
      expect(prefilled).toHaveLength(level === 3 ? 0 : events.length - 3);
  else if (kind === 'concurrent-events') checkConcurrentVariety(cases as ConcurrentCase[]);
  else if (kind === 'linearization-points') checkOrderVariety(cases as OrderCase[]);
  else
    checkShapes(
      (cases as ModelCase[]).map(({ subject }) => subject.operations),
      (history) => MODELS.find((model) => meets(history, model)),
    );
  expect(new Set(cases.map((skillCase) => JSON.stringify(skillCase))).size).toBeGreaterThan(0.8 * SEEDS);
  expect(getTopShare(cases.map((skillCase) => solveCase(skillCase).accepted))).toBeLessThan(1 / 3);
}

it.each(DRILLS.flatMap(({ id, version }) => LEVELS.map((level) => [id, level, version] as const)))(
  `${SEEDS} cases of %s at level %i agree with the oracle, and vary`,
  (drill, level, version) => {
    const cases = range(SEEDS).map((seed) => generateCase(drill, { version, level, seed }));
    for (const skillCase of cases) checkCase(skillCase);
    checkVariety(cases, level);
  },
);

it.each(DRILLS)('the earlier versions of $id still agree with the oracle', ({ id, version: latest }) => {
  for (const [version, level] of cross(range(1, latest), LEVELS))
    for (const seed of range(SEEDS / 20)) checkCase(generateCase(id, { version, level, seed }));
});
