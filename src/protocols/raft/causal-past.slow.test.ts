/**
 * A counterexample's causal past is the set of events that happened before its violation. Replaying only
 * those events in the model checker, without time, must violate the same property.
 */

import { expect, it } from 'vitest';
import { type Counterexample, fuzzScenario } from '#/engine/analysis/fuzz';
import { buildConfig } from '#/engine/scenario/build-config';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import { openRun } from '#/engine/share-links/open';
import { type Choice, type Entry, Recording, UntimedSimulation } from '#/engine/sim';
import { judgeSimulation } from '../judge-simulation.fixture';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';
import { raft } from './index';
import type { MutantName } from './mutants';
import { mutants } from './mutants';

const module = await loadProtocol('raft');

const NO_FAULTS = { maxLost: 0, maxDuplicated: 0, maxCrashes: 0 };

/** Converts an event to a model-checker choice, or null if it has no equivalent. */
function toChoice(entries: readonly Entry[]): Choice | null {
  const randomChoices = entries.flatMap((e) => (e.type === 'chose' ? [e.value] : []));
  const trigger = entries.find((e) => ['delivered', 'timer fired', 'invoked'].includes(e.type));
  if (trigger?.type === 'delivered') {
    const { copy, from, kind, nth, to } = trigger;
    return { do: 'deliver', message: { copy, from, kind, nth, to }, chose: randomChoices };
  }
  if (trigger?.type === 'timer fired')
    return { do: 'fire', node: trigger.node as never, timer: trigger.name, chose: randomChoices };
  return trigger?.type === 'invoked'
    ? { do: 'invoke', node: trigger.node as never, chose: randomChoices }
    : null;
}

async function findCounterexample(mutant: MutantName) {
  const setup = await loadMutantScenario(module, mutant, loadScenario);
  if (!setup) throw new Error(`${mutant} has no fuzz scenario`);
  const { scenario, variant } = setup;
  const search = fuzzScenario(scenario, module, { mutant, variant, schedules: 300, extraEvents: 5_000 });
  let next = search.next();
  while (!next.done) next = search.next();
  return { scenario, found: next.value.counterexample as Counterexample };
}

it.each<MutantName>([
  'votes-for-any-log',
  'does-not-step-down',
  'counts-reachable',
  'counts-late-votes',
  'commits-unmatched-entries',
])('reproduces the violation of %s from its causal past alone', async (mutant) => {
  const { found, scenario } = await findCounterexample(mutant);
  const link = openRun(found.payload, scenario, module);
  expect(link.ok).toBe(true);
  const config = buildConfig(scenario, module, found.variant);
  const run = new Recording(config, raft.protocol, { steps: found.steps });
  run.advance(found.at);
  const choices = found.explanation.causalPast.flatMap(
    (event) => toChoice(run.trace.filter((entry) => entry.event === event)) ?? [],
  );
  expect(choices).toHaveLength(found.explanation.steps);
  const simulation = new UntimedSimulation({ ...config, script: [] }, raft.protocol, NO_FAULTS, {
    history: [],
  });
  const isViolated = () =>
    judgeSimulation(simulation, module, false).findViolation(mutants[mutant].breaks) !== null;
  choices.forEach((choice, i) => {
    expect([i, isViolated()]).toEqual([i, false]);
    simulation.take(choice);
  });
  expect(isViolated()).toBe(true);
});
