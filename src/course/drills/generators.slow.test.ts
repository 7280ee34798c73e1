import { range } from 'd3-array';
import { expect, it } from 'vitest';
import type { ClockEvent } from '../grading/clock-script';
import type { ConcurrentCase } from '../grading/concurrent-events';
import { canEnter, type StampCase } from '../grading/fill-clocks';
import type { OrderCase } from '../grading/linearization-points';
import type { Operation, Order } from '../grading/operation-order';
import { getSkillState, getSolution, type SkillCase, solveCase } from '../grading/skill-grader';
import { MODELS, type Model, type ModelCase } from '../grading/strongest-model';
import { LEVELS } from './case-code';
import { DRILLS } from './drills';
import { generateCase } from './generators';
import { analyseEvents, listOrders, meets } from './oracle.fixture';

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
  expect(asked.map((event) => canEnter(stampCase, getStamp(event)))).toEqual([true, true, true]);
  expect(listSolutions(stampCase)).toEqual([
    asked.map((event) => `${event.id}:${getStamp(event)}`).join(' '),
  ]);
}

function checkConcurrent(concurrentCase: ConcurrentCase): void {
  const { events, hidesMessages } = concurrentCase;
  const { isConcurrent, isEdge } = analyseEvents(concurrentCase);
  const marked = events[concurrentCase.marked] as ClockEvent;
  const respond = (flipped?: ClockEvent) =>
    events.flatMap((event) => (isConcurrent(event, marked) !== (event === flipped) ? event.id : [])).join();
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

it.each(DRILLS.flatMap(({ id }) => LEVELS.map((level) => [id, level] as const)))(
  `${SEEDS} cases of %s at level %i agree with the oracle, and vary`,
  (drill, level) => {
    const cases = range(SEEDS).map((seed) => generateCase(drill, { level, seed }));
    for (const skillCase of cases) {
      if (skillCase.kind === 'fill-clocks') checkStamps(skillCase);
      else if (skillCase.kind === 'concurrent-events') checkConcurrent(skillCase);
      else if (skillCase.kind === 'linearization-points') checkOrder(skillCase);
      else checkModel(skillCase);
    }
    expect(new Set(cases.map((skillCase) => JSON.stringify(skillCase))).size).toBeGreaterThan(0.8 * SEEDS);
    const keys = cases.map((skillCase) => solveCase(skillCase).accepted.join());
    const commonestCount = Math.max(...keys.map((key) => keys.filter((other) => other === key).length));
    expect(commonestCount).toBeLessThan(SEEDS / 3);
  },
);
