import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { explore } from '#/engine/search/model-check/explore';
import {
  createTableSystem,
  type Reaction,
  type ReactionTable,
} from '#/engine/search/model-check/table-protocol.fixture';
import * as systems from '#/engine/search/small-systems.fixture';
import { type Budgets, type Choice, UntimedSimulation, type View } from '#/engine/sim';
import { loadProtocol } from '../../load-protocol';
import twoPhaseCommitTlaData from '../../two-phase-commit-tla/scenarios/two-phase-commit-tla';

const createSimulation = (
  { config, protocol }: ReturnType<typeof systems.setSink>,
  budgets: Partial<Budgets> = {},
) => new UntimedSimulation(config, protocol, { ...systems.NO_FAULTS, ...budgets }, { trace: null });

const countReceived = (view: View) => Object.keys((view.nodes[1]?.state ?? {}) as object).length;
const bothReceived = { bothReceived: { holds: (view: View) => countReceived(view) === 2 } };
const exploreGoals = (budgets: Partial<Budgets> = {}, bounds = {}, goals: object = bothReceived) =>
  explore(createSimulation(systems.setSink('a', 'b'), budgets), {
    ...systems.UNBOUNDED,
    ...bounds,
    goals: goals as never,
  }).goals;

describe('goal reachability', () => {
  it('holds in every state if no message is lost', () => {
    expect(exploreGoals().bothReceived).toEqual({
      holds: true,
      checked: 4,
      stuck: 0,
      undecided: 0,
      path: null,
    });
  });
  it('fails once a required message is lost', () => {
    const { bothReceived: result } = exploreGoals({ maxLost: 1 });
    // Either message is lost, while the other is in flight or delivered.
    expect(result).toMatchObject({ holds: false, checked: 8, stuck: 4, undecided: 0 });
    expect(result?.path).toHaveLength(1);
    expect(result?.path?.[0]?.do).toBe('lose');
  });
  it('does not follow faults, even if they lead to the goal', () => {
    const fewerThanTwo = {
      fewerThanTwo: { holds: (view: View) => countReceived(view) < 2 && view.messages.length === 0 },
    };
    const { states } = explore(
      createSimulation(systems.setSink('a', 'b'), { maxLost: 1 }),
      systems.UNBOUNDED,
    );
    expect(exploreGoals({ maxLost: 1 }, {}, fewerThanTwo).fewerThanTwo).toMatchObject({
      checked: states,
      stuck: 4,
    });
  });
  it('checks only the states selected by from', () => {
    const from = (view: View) => countReceived(view) === 0;
    expect(
      exploreGoals({ maxLost: 1 }, {}, { bothReceived: { ...bothReceived.bothReceived, from } }).bothReceived,
    ).toMatchObject({
      checked: 3,
      stuck: 2,
    });
  });
  it('is undecided if all remaining paths lead past a bound', () => {
    expect(exploreGoals({}, { depth: 1 }).bothReceived).toEqual({
      holds: null,
      checked: 3,
      stuck: 0,
      undecided: 3,
      path: null,
    });
    expect(exploreGoals({}, { states: 3 }).bothReceived).toMatchObject({ holds: null, undecided: 3 });
  });
  it('reports stuck states even if a bound was reached', () => {
    const unreachableGoals = { never: { holds: () => false, from: (view: View) => countReceived(view) > 1 } };
    const simulation = createSimulation(systems.setSink('a', 'b'), { maxDuplicated: 3 });
    const { complete, goals } = explore(simulation, { depth: 2, states: 1000, goals: unreachableGoals });
    expect(complete).toBe(false);
    expect(goals.never).toMatchObject({ holds: false, checked: 1, stuck: 1, undecided: 0 });
  });
  it('is undecided if the exploration stopped at a violation', () => {
    const invariants = { fewerThanTwo: (view: View) => countReceived(view) < 1 };
    const options = { ...systems.UNBOUNDED, goals: bothReceived, invariants, stopAtViolation: true };
    expect(explore(createSimulation(systems.setSink('a', 'b')), options).goals.bothReceived).toMatchObject({
      holds: null,
    });
  });
});

/** Reference implementation: enumerates all states, then searches fault-free edges forwards from each. */
function countStuckStates(
  start: UntimedSimulation,
  isGoalState: (view: View) => boolean,
  staysDown: boolean,
): number {
  const isFaultFree = (choice: Choice) =>
    choice.do === 'restart'
      ? !staysDown
      : choice.do !== 'lose' && choice.do !== 'duplicate' && choice.crashAfter === undefined;
  const graph = new Map<string, { isGoal: boolean; successors: string[] }>();
  const stateQueue = [start.checkpoint()];
  graph.set(start.stateKey(), { isGoal: isGoalState(start.view()), successors: [] });
  for (const state of stateQueue) {
    const from = graph.get(start.restore(state).stateKey());
    const pending = [...start.choices()];
    for (let choice = pending.pop(); choice; choice = pending.pop()) {
      const stats = start.restore(state).take(choice);
      pending.push(...start.restore(state).alternatives(choice, stats));
      start.take(choice);
      const key = start.stateKey();
      if (isFaultFree(choice)) from?.successors.push(key);
      if (graph.has(key)) continue;
      graph.set(key, { isGoal: isGoalState(start.view()), successors: [] });
      stateQueue.push(start.checkpoint());
    }
  }
  const canReachGoal = (key: string) => {
    const [seen, stack] = [new Set([key]), [key]];
    for (let current = stack.pop(); current !== undefined; current = stack.pop()) {
      const { isGoal, successors } = graph.get(current) as { isGoal: boolean; successors: string[] };
      if (isGoal) return true;
      for (const next of successors) if (!seen.has(next)) stack.push(next);
      for (const next of successors) seen.add(next);
    }
    return false;
  };
  return [...graph.keys()].filter((key) => !canReachGoal(key)).length;
}

describe('agrees with a forward search from every state', () => {
  const ignore: Reaction = { levelIncrease: 0, send: 'nothing', kind: 'a', recordsSender: false };
  const createTable = (send: Reaction['send'], timer = ignore): ReactionTable => [
    [{ levelIncrease: 1, send, kind: 'b', recordsSender: true }, { ...ignore, levelIncrease: 1 }, timer],
    [ignore, { levelIncrease: 1, send: 'nothing', kind: 'a', recordsSender: false }, timer],
  ];
  const hubTable = createTable('back', { levelIncrease: 1, send: 'peers', kind: 'a', recordsSender: false });
  const allDone = (view: View) =>
    view.nodes.every((n) => (n.state as { level?: number } | null)?.level === 2);
  const anyDone = (view: View) => view.nodes.some((n) => (n.state as { level?: number } | null)?.level === 2);
  it.each([
    [{}, false],
    [{ maxLost: 1 }, false],
    [{ maxDuplicated: 1 }, false],
    [{ maxCrashes: 1 }, false],
    [{ maxCrashes: 1 }, true],
  ])('%o, staysDown: %s', (budgets, staysDown) => {
    const create = () => createSimulation(createTableSystem(2, hubTable, createTable('hub')), budgets);
    const goals = { done: { holds: allDone }, some: { holds: anyDone } };
    const result = explore(create(), { ...systems.UNBOUNDED, goals, staysDown }).goals;
    const counts = [
      countStuckStates(create(), allDone, staysDown),
      countStuckStates(create(), anyDone, staysDown),
    ];
    expect([result.done?.stuck, result.some?.stuck]).toEqual(counts);
    expect(counts[0]).toBeGreaterThan(0);
  });
});

describe('blocking in two-phase commit', async () => {
  const scenario = schema.parse(twoPhaseCommitTlaData);
  const module = await loadProtocol('two-phase-commit-tla');
  const goal = 'the transaction can still end';
  const checkGoal = (bounds: object, options: object = {}) =>
    exploreScenario(scenario, module, { bounds, goals: [goal], ...options }).goals[goal];
  const managerCrashBounds = { maxCrashes: 1, mayCrash: ['tm'] };

  it('does not block without a crash', () => {
    expect(checkGoal({})).toMatchObject({ holds: true, checked: 288 });
  });
  it('does not block if the manager restarts with its disk', () => {
    expect(checkGoal(managerCrashBounds)).toMatchObject({ holds: true, stuck: 0 });
  });
  it('blocks if a participant prepares and the manager stays down before deciding', () => {
    const result = checkGoal(managerCrashBounds, { staysDown: true });
    expect(result?.holds).toBe(false);
    const steps = result?.path?.map((choice) => ('timer' in choice ? choice : null));
    expect(steps).toHaveLength(2);
    expect(steps).toContainEqual(expect.objectContaining({ node: 'tm', crashAfter: expect.any(Number) }));
    expect(steps).toContainEqual(expect.objectContaining({ timer: 'prepare' }));
  });
  it('blocks if a message is lost, because there are no retries', () => {
    expect(checkGoal({ redelivers: false })).toMatchObject({ holds: true });
    expect(checkGoal({ redelivers: false, maxLost: 1 })).toMatchObject({ holds: false });
  });
});
