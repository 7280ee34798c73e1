/**
 * Verifies a lesson by replaying its variants. Runs must be deterministic, scripted commands must take
 * effect, and the scenario's properties must hold.
 */

import { judgeRun } from '#/engine/results/judge-run';
import { getScenarioChecks } from '#/engine/results/properties';
import { buildConfig } from '#/engine/scenario/build-config';
import { getFaultDefaults } from '#/engine/scenario/faults';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { canonicalJson, type Entry, type Json, Recording, type RunInput, Simulation } from '#/engine/sim';
import { type LabeledVariant, validateEach } from './labeled-variants';
import type { ScenarioRunner } from './scenario-runner';
import { failIfAny, failOnThrow, passed, type VerificationResult } from './verification-result';

/** The approximate number of positions sampled per run. */
const SAMPLE_POSITIONS = 48;
/** In runs with more entries than this, seeking is only tested on a prefix, because it is slow. */
const MAX_FULL_SEEK_ENTRIES = 20_000;
const PREFIX_EVENTS = 4_000;
/** Seeking is the most expensive check, so it runs on this many evenly spaced variants. */
const MAX_SEEK_VARIANTS = 3;

const createSimulation = (runner: ScenarioRunner, variant: Variant, trace: Entry[] | null = null) =>
  new Simulation(buildConfig(runner.scenario, runner.module, variant), runner.module.protocol, { trace });

/** Runs each variant twice and compares the traces byte for byte. */
export const verifyDeterminism = (
  runner: ScenarioRunner,
  variants: readonly LabeledVariant[],
): VerificationResult =>
  failOnThrow(() =>
    failIfAny(
      validateEach(variants, (variant) => {
        const first = runner.run(variant);
        const second = createSimulation(runner, variant, first.hasTrace ? [] : null).run();
        if (!first.hasTrace) return first.view.digest === second.digest ? null : 'two runs of it differ.';
        const isIdentical = JSON.stringify(first.trace) === JSON.stringify(second.trace);
        return isIdentical && first.view.digest === second.digest ? null : 'two runs of it differ.';
      }),
      `${variants.length} variants, each run twice, byte for byte the same.`,
    ),
  );

/** Returns sample positions that alternate between the two ends of the run. */
function getSeekPositions(lastIndex: number): readonly number[] {
  const stride = Math.max(1, Math.ceil(lastIndex / SAMPLE_POSITIONS));
  const positions: number[] = [];
  for (let low = 0, high = lastIndex; low <= high; low += stride, high -= stride) positions.push(high, low);
  return positions;
}

/** Checks that seeking back and forth in a recording gives the same views as a straight run. */
export const verifySeeking = (
  runner: ScenarioRunner,
  allVariants: readonly LabeledVariant[],
): VerificationResult =>
  failOnThrow(() => {
    const stride = Math.ceil(allVariants.length / MAX_SEEK_VARIANTS);
    const variants = allVariants.filter((_, i) => i % stride === 0);
    return failIfAny(
      validateEach(variants, (variant) => {
        const recording = new Recording(
          buildConfig(runner.scenario, runner.module, variant),
          runner.module.protocol,
        );
        const run = runner.run(variant);
        const isComplete = run.hasTrace && run.trace.length <= MAX_FULL_SEEK_ENTRIES;
        const lastIndex = recording.advance(undefined, isComplete ? undefined : PREFIX_EVENTS);
        const positions = getSeekPositions(lastIndex);
        const expected = new Map<number, string>();
        const simulation = createSimulation(runner, variant);
        for (let index = 0; index <= lastIndex; index++) {
          if (positions.includes(index)) expected.set(index, JSON.stringify(simulation.view()));
          simulation.next();
        }
        const mismatch = positions.find(
          (index) => JSON.stringify(recording.viewAt(index)) !== expected.get(index),
        );
        if (mismatch !== undefined) return `after seeking, the view at position ${mismatch} differs.`;
        if (!isComplete) return null;
        const isIdentical = JSON.stringify(recording.trace) === JSON.stringify(run.trace);
        return isIdentical ? null : 'seeking changed the trace.';
      }),
      `${variants.length} of ${allVariants.length} variants, each the same after seeking back and forth.`,
    );
  });

/**
 * Checks that each of the scenario's buttons, pressed at the suggested moment for a fault, gives the same trace when
 * its recorded command is replayed.
 */
export function verifyActionReplay(runner: ScenarioRunner): VerificationResult {
  return failOnThrow(() => {
    const { scenario, module } = runner;
    if (scenario.actions.length === 0) return passed('The scenario offers no actions.');
    const config = buildConfig(scenario, module);
    const errors = scenario.actions.flatMap(({ id, command }) => {
      const recording = new Recording(config, module.protocol);
      const at = getFaultDefaults(scenario).atUs;
      recording.advance(at);
      recording.applyCommand(at, command);
      const { hasTrace } = runner.run();
      const end = recording.advance(undefined, hasTrace ? undefined : PREFIX_EVENTS);
      const { steps, trace } = recording;
      const replayed = new Recording(config, module.protocol, {
        steps: JSON.parse(JSON.stringify(steps)) as RunInput[],
      });
      replayed.advance(undefined, end - replayed.frontier());
      return JSON.stringify(replayed.trace) === JSON.stringify(trace)
        ? []
        : [`The action ${id} does not replay from its step.`];
    });
    return failIfAny(
      errors,
      `${scenario.actions.length} actions, each performed and replayed from its step.`,
    );
  });
}

/**
 * Checks that every scripted command is triggered and accepted. A variant's own script or knobs may keep commands
 * of the scenario's script from being triggered, as when a fault stops the reply that they wait for.
 */
export const verifyScripts = (
  runner: ScenarioRunner,
  variants: readonly LabeledVariant[],
): VerificationResult =>
  failOnThrow(() =>
    failIfAny(
      validateEach(variants, (variant) => {
        // Use the built config: a timed fault expands to two commands, or none if a knob disables it.
        const expected = variant.script?.length
          ? variant.script
          : (buildConfig(runner.scenario, runner.module, variant).script ?? []).filter(
              (item) => !(variant.knobs && 'when' in item),
            );
        const applied = runner.run(variant).commands ?? [];
        const rejected = applied.find((entry) => entry.rejection !== null);
        if (rejected) return `a command of its script is rejected. ${rejected.rejection}`;
        const unmatched = applied.map(({ command }) => canonicalJson(command as Json));
        const missingCount = expected.filter(({ command }) => {
          const index = unmatched.indexOf(canonicalJson(command as Json));
          if (index >= 0) unmatched.splice(index, 1);
          return index < 0;
        }).length;
        return missingCount === 0
          ? null
          : `${missingCount} of ${expected.length} commands of its script are never triggered.`;
      }),
      `${variants.length} variants, in which every scripted command is triggered and takes effect.`,
    ),
  );

/** Checks the scenario's properties at the end of every variant that they apply to. */
export const verifyProperties = (
  runner: ScenarioRunner,
  variants: readonly LabeledVariant[],
): VerificationResult =>
  failOnThrow(() => {
    const checks = runner.scenario.checks ?? [];
    if (checks.length === 0) return passed('The scenario lists no properties.');
    const errors = checks.flatMap((scenarioCheck) => {
      const property = typeof scenarioCheck === 'string' ? scenarioCheck : scenarioCheck.property;
      const scenarioWithOneCheck = { ...runner.scenario, checks: [scenarioCheck] };
      const applicable = variants.filter(
        ({ variant }) => getScenarioChecks(scenarioWithOneCheck, runner.module, variant).length > 0,
      );
      if (applicable.length === 0)
        return [`No variant of the lesson has the setting that "${property}" depends on.`];
      const violations = validateEach(applicable, (variant) => {
        const violation = judgeRun(runner.scenario, runner.module, runner.run(variant)).findViolation(
          property,
        );
        return violation && `"${property}" should hold. ${violation}`;
      });
      const remedy = `If the lesson breaks it on purpose, remove it from the scenario's checks, or limit it to the fixed design: { property: '${property}', only: { param, is } }.`;
      return violations.length > 0 ? [...violations, remedy] : [];
    });
    return failIfAny(errors, `${checks.length} properties hold at the end of ${variants.length} variants.`);
  });
