// Compares the model checker on two-phase commit with a hand-written model, and measures what the reductions
// save.

import { scenarioLoaders } from '#/catalogue/loaders';
import type { ProtocolModule } from '#/protocols';
import { type ExploreScenarioOptions, exploreScenario, type Reduction } from '#/scenario/explore';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { countCommitStates } from './baseline-commit';
import { median, type Row, ratio, timeInterleaved } from './measure';

const RESOURCES = 6;
const STATES = 50_816;
const ROUNDS = 7;
const GOAL = 100_000;
const GOALS = ['the transaction can still end'];

export async function run(): Promise<Row[]> {
  const scenario = schema.parse(await scenarioLoaders['two-phase-commit']());
  const module = await loadProtocol('two-phase-commit');
  const raft = schema.parse(await scenarioLoaders['raft-three']());
  const variant = { params: { resourceManagers: RESOURCES } };
  const explore = (options: ExploreScenarioOptions = {}) => {
    const { states } = exploreScenario(scenario, module, { variant, ...options });
    if (states !== STATES) throw new Error(`It has ${STATES} states, and ${states} were found.`);
    return states;
  };
  const times = timeInterleaved(
    {
      plain: () => {
        const states = countCommitStates(RESOURCES);
        if (states !== STATES) throw new Error(`By hand ${states} states were found, not ${STATES}.`);
        return states;
      },
      explorer: () => explore(),
      withInvariant: () => explore({ properties: ['consistent'] }),
      withGoal: () => explore({ goals: GOALS }),
    },
    ROUNDS,
  );
  const rate = (timesMs: readonly number[]) => STATES / (median(timesMs) / 1000);
  const perSecond = (timesMs: readonly number[]) => `${Math.round(rate(timesMs) / 1000)},000 states/s`;
  return [
    { label: 'plain objects, copied by hand, joined keys', measured: perSecond(times.plain) },
    {
      label: 'the explorer on the protocol as it is written',
      measured: perSecond(times.explorer),
      goal: `at least ${GOAL / 1000},000 states/s`,
      isMet: rate(times.explorer) >= GOAL,
    },
    {
      label: 'the explorer against plain objects',
      measured: `${ratio(times.plain, times.explorer).toFixed(2)} of their speed`,
      goal: 'at least 1',
      isMet: ratio(times.plain, times.explorer) >= 1,
    },
    { label: 'the explorer, with an invariant', measured: perSecond(times.withInvariant) },
    { label: 'the explorer, with a reachability goal', measured: perSecond(times.withGoal) },
    ...measureReductions('six resource managers', scenario, module, { variant }),
    ...measureReductions('the same, delivered once', scenario, module, {
      variant,
      bounds: { redelivers: false },
    }),
    ...measureReductions('one election of three Rafts', raft, await loadProtocol('raft'), {
      variant: { workload: [] },
    }),
  ];
}

/** Measures states and time for each reduction, relative to a full exploration. */
function measureReductions(
  label: string,
  scenario: Scenario,
  module: ProtocolModule,
  options: ExploreScenarioOptions,
): readonly Row[] {
  const stateCounts = { full: 0, symmetry: 0, order: 0 };
  const createCase = (name: keyof typeof stateCounts) => () => {
    const reduce: { reduce?: Reduction } = name === 'full' ? {} : { reduce: name };
    const { states, representedStates } = exploreScenario(scenario, module, { ...options, ...reduce });
    if (name === 'symmetry' && representedStates !== stateCounts.full) {
      throw new Error(`${states} stand for ${representedStates}, and there are ${stateCounts.full}.`);
    }
    stateCounts[name] = states;
    return states;
  };
  // Run first, because the reductions are checked against its state count.
  createCase('full')();
  const times = timeInterleaved(
    { full: createCase('full'), symmetry: createCase('symmetry'), order: createCase('order') },
    3,
  );
  const seconds = (timesMs: readonly number[]) => `${(median(timesMs) / 1000).toFixed(2)} s`;
  const formatRatio = (timesMs: readonly number[]) => `${ratio(timesMs, times.full).toFixed(2)} of the time`;
  return [
    { label, measured: `${stateCounts.full} states, ${seconds(times.full)}` },
    ...(['symmetry', 'order'] as const).map((name) => ({
      label: `${label}: ${name}`,
      measured: `${stateCounts[name]} states, ${seconds(times[name])}, ${formatRatio(times[name])}`,
    })),
  ];
}
