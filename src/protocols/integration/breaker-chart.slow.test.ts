import { describe, expect, it } from 'vitest';
import type { MachineInstance, Statechart } from '#/engine/contracts/statechart';
import { breakerMachine } from '#/engine/policies/breaker';
import { buildConfig } from '#/engine/scenario/build-config';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { type Entry, Recording, type View } from '#/engine/sim';
import { cascade } from '../cascade';
import cascading from '../cascade/scenarios/cascading-high-load';
import { service } from '../service';
import scenario from '../service/scenarios/service';

const serviceScenario = schema.parse(scenario);
const [chart] = service.statecharts as [Statechart];

interface ChartSnapshot {
  readonly view: View;
  readonly machines: readonly MachineInstance[];
  readonly entries: readonly Entry[];
}

/** Runs the service scenario and yields after each event. */
function* runSteps(knobs: Record<string, string | number | boolean>, seed = 24): Generator<ChartSnapshot> {
  const config = buildConfig(serviceScenario, service, { seed, knobs });
  const recording = new Recording(config, service.protocol);
  let entryCount = 0;
  for (let index = 0; ; index++) {
    const view = recording.viewAt(index);
    const entries = recording.trace.slice(entryCount, view.entries);
    entryCount = view.entries;
    yield { view, machines: chart.getInstances(view), entries };
    if (recording.advance(undefined, 1) === index) return;
  }
}

describe('breaker statechart', () => {
  it('has the states and transitions of the running machine', () => {
    expect(chart.graph.initial).toBe('closed');
    expect(chart.graph.states).toEqual(['closed', 'open', 'half-open']);
    const declaredTransitions = Object.values(breakerMachine.states).flatMap((state) =>
      [...state.transitions.values()]
        .flat()
        .map((transition) => [
          state.key,
          transition.eventType,
          transition.target?.[0]?.key ?? state.key,
          String(transition.guard),
        ]),
    );
    expect(declaredTransitions).toHaveLength(8);
    expect(chart.graph.transitions.map(({ from, event, to, guard }) => [from, event, to, guard])).toEqual(
      declaredTransitions,
    );
  });

  it('has no instances if the breaker is disabled', () => {
    for (const { machines } of runSteps({ breaker: false, rate: 60 })) expect(machines).toEqual([]);
  });

  it('reports each transition with its source state and time, and covers all of them', () => {
    const coveredIds = new Set<string>();
    const transitionsById = new Map(chart.graph.transitions.map((transition) => [transition.id, transition]));
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      let previous: MachineInstance | undefined;
      for (const { view, machines, entries } of runSteps({ breaker: true, rate: 45, workers: 2 }, seed)) {
        const [current] = machines as [MachineInstance];
        expect(current).toMatchObject({ node: 'client', target: 'service' });
        const reportedState = entries.flatMap((entry) => chart.getStateChange(entry) ?? []).at(-1);
        if (previous && current.state !== previous.state) {
          // The trace notes the new state, and the version increases.
          expect(reportedState).toBe(current.state);
          expect(current.version).toBeGreaterThan(previous.version);
        } else expect(reportedState).toBeUndefined();
        if (
          current.lastTransition &&
          JSON.stringify(current.lastTransition) !== JSON.stringify(previous?.lastTransition)
        ) {
          expect(current.lastTransition.at).toBe(view.at);
          const transition = transitionsById.get(current.lastTransition.id);
          expect(transition).toMatchObject({ from: previous?.state, to: current.state });
          coveredIds.add(current.lastTransition.id);
        }
        previous = current;
      }
    }
    expect([...coveredIds].sort()).toEqual([...transitionsById.keys()].sort());
  });

  it('describes the condition for leaving each state', () => {
    const descriptions = new Map<string, string>();
    for (const { machines } of runSteps({ breaker: true, rate: 45 })) {
      for (const { state, description } of machines) descriptions.set(state, description);
    }
    expect(descriptions.get('closed')).toMatch(
      /^\d+ of the last \d+ calls failed\. At 10 of 20, it opens\.$/,
    );
    expect(descriptions.get('open')).toMatch(/^(Nothing goes through for another \d+ ms|It has been open)/);
    expect(descriptions.get('half-open')).toMatch(/^Probes: \d of 2 sent, \d answered/);
  });

  it('has an instance for each calling tier of a cascade, and none for users', () => {
    const [cascadeChart] = cascade.statecharts as [Statechart];
    expect(cascadeChart.graph).toEqual(chart.graph);
    const cascadeScenario = schema.parse(cascading);
    const recording = new Recording(
      buildConfig(cascadeScenario, cascade, { knobs: { breaker: true } }),
      cascade.protocol,
    );
    expect(
      cascadeChart.getInstances(recording.viewAt(0)).map(({ node, target, state }) => [node, target, state]),
    ).toEqual([
      ['web', 'orders', 'closed'],
      ['orders', 'stock', 'closed'],
      ['stock', 'database', 'closed'],
    ]);
  });
});
