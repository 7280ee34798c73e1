// Compares the model checker on two-phase commit with a hand-written model, and measures what the reductions
// save.

import { type ExploreScenarioOptions, exploreScenario, type Reduction } from '#/engine/analysis/explore';
import type { ProtocolModule } from '#/engine/contracts';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import raftThreeData from '#/protocols/raft/scenarios/raft-three';
import twoPhaseCommitTlaData from '#/protocols/two-phase-commit-tla/scenarios/two-phase-commit-tla';
import { countCommitStates } from './baseline-two-phase-commit';
import { median, medianRatio, type ReportRow, timeInterleaved } from './measure';

const RESOURCE_MANAGERS = 6;
const EXPECTED_STATES = 50_816;
const ROUNDS = 7;
const MIN_STATES_PER_SECOND = 100_000;
const REACHABILITY_GOALS = ['the transaction can still end'];

export async function run(): Promise<ReportRow[]> {
  const scenario = schema.parse(twoPhaseCommitTlaData);
  const module = await loadProtocol('two-phase-commit-tla');
  const raft = schema.parse(raftThreeData);
  const variant = { params: { resourceManagers: RESOURCE_MANAGERS } };
  const explore = (options: ExploreScenarioOptions = {}) => {
    const { states } = exploreScenario(scenario, module, { variant, ...options });
    if (states !== EXPECTED_STATES) throw new Error(`Expected ${EXPECTED_STATES} states, found ${states}.`);
    return states;
  };
  const times = timeInterleaved(
    {
      baseline: () => {
        const states = countCommitStates(RESOURCE_MANAGERS);
        if (states !== EXPECTED_STATES)
          throw new Error(`Expected ${EXPECTED_STATES} baseline states, found ${states}.`);
        return states;
      },
      explorer: () => explore(),
      withInvariant: () => explore({ properties: ['TCConsistent'] }),
      withGoal: () => explore({ goals: REACHABILITY_GOALS }),
    },
    ROUNDS,
  );
  const getRate = (timesMs: readonly number[]) => EXPECTED_STATES / (median(timesMs) / 1000);
  const formatRate = (timesMs: readonly number[]) => `${Math.round(getRate(timesMs) / 1000)},000 states/s`;
  return [
    { label: 'hand-written baseline', measured: formatRate(times.baseline) },
    {
      label: 'model checker',
      measured: formatRate(times.explorer),
      goal: `at least ${MIN_STATES_PER_SECOND / 1000},000 states/s`,
      isMet: getRate(times.explorer) >= MIN_STATES_PER_SECOND,
    },
    {
      label: 'model checker relative to the baseline',
      measured: `${medianRatio(times.baseline, times.explorer).toFixed(2)} of its speed`,
      goal: 'at least 1',
      isMet: medianRatio(times.baseline, times.explorer) >= 1,
    },
    { label: 'model checker, with an invariant', measured: formatRate(times.withInvariant) },
    { label: 'model checker, with a reachability goal', measured: formatRate(times.withGoal) },
    ...measureReductions('six resource managers', scenario, module, { variant }),
    ...measureReductions('six resource managers, no redelivery', scenario, module, {
      variant,
      bounds: { redelivers: false },
    }),
    ...measureReductions('one Raft election, three servers', raft, await loadProtocol('raft'), {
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
): readonly ReportRow[] {
  const stateCounts = { full: 0, symmetry: 0, order: 0 };
  const createCase = (name: keyof typeof stateCounts) => () => {
    const reduce: { reduce?: Reduction } = name === 'full' ? {} : { reduce: name };
    const { states, representedStates } = exploreScenario(scenario, module, { ...options, ...reduce });
    if (name === 'symmetry' && representedStates !== stateCounts.full) {
      throw new Error(`Symmetry reduction covers ${representedStates} states, expected ${stateCounts.full}.`);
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
  const formatSeconds = (timesMs: readonly number[]) => `${(median(timesMs) / 1000).toFixed(2)} s`;
  const formatRatio = (timesMs: readonly number[]) =>
    `${medianRatio(timesMs, times.full).toFixed(2)} of the time`;
  return [
    { label, measured: `${stateCounts.full} states, ${formatSeconds(times.full)}` },
    ...(['symmetry', 'order'] as const).map((name) => ({
      label: `${label}: ${name}`,
      measured: `${stateCounts[name]} states, ${formatSeconds(times[name])}, ${formatRatio(times[name])}`,
    })),
  ];
}
