/** Computes every frame of a picture, and runs its checks. */

import { failIfAny, type VerificationResult } from '#/course/verify/verification-result';
import { evaluateCheck, isInRange } from '#/engine/results/evaluate-check';
import { formatCheck } from '#/engine/results/format-check';
import type { Status } from '#/engine/results/result';
import { formatCount } from '#/engine/text';
import type { Check } from '../schema/claim';
import type { ScenarioRunner } from '../verify/scenario-runner';
import { type ComputedPicture, formatPosition, listPositions } from './computed-picture';
import type { Controls, Values } from './controls';
import type { FrameSource, PictureCheck, PictureDefinition } from './definition';
import { PictureRun } from './picture-run';

const MAX_CONTROLS = 2;
/** Every frame is simulated for the build, and downloaded with the picture. */
const MAX_FRAMES = 400;

interface PlacedFrame extends FrameSource<unknown> {
  readonly values: Values<Controls>;
  /** "At Loss: 30 %: ", or empty without controls. */
  readonly prefix: string;
}

/**
 * Returns the picture's JSON, and whether its checks hold.
 * @throws If the controls are invalid, or a frame cannot be computed.
 */
export function computePicture(
  definition: PictureDefinition,
  runner: ScenarioRunner,
): VerificationResult & { readonly picture: ComputedPicture } {
  const { kind, caption, checks, properties } = definition;
  const entries = Object.entries(definition.controls);
  const controls = entries.map(([name, { values, ...control }]) => ({ name, ...control }));
  if (controls.length > MAX_CONTROLS)
    throw new Error(`A picture has at most ${MAX_CONTROLS} controls, including its handle or steps.`);
  for (const { label, start } of controls)
    if (start < 0) throw new Error(`"${label}" starts at a value that it doesn't have.`);
  const positions = listPositions(controls).map((position) => ({
    prefix: controls.length > 0 ? `At ${formatPosition(controls, position)}: ` : '',
    values: Object.fromEntries(entries.map(([name, { values }]) => [name, values[position[name] ?? -1]])),
  }));
  if (positions.length > MAX_FRAMES)
    throw new Error(`The controls have ${positions.length} positions. The limit is ${MAX_FRAMES}.`);

  const runs = new Map<string, PictureRun>();
  const { shared, getFrame } = definition.draw({
    runner,
    positions: positions.map(({ values }) => values),
    simulate(variant, label = '', commands = []) {
      const key = JSON.stringify([label, variant, commands]);
      const run = runs.get(key) ?? new PictureRun(runner, variant, label, properties, commands);
      runs.set(key, run);
      return run;
    },
  });
  const sources = positions.map(({ values, prefix }): PlacedFrame => {
    try {
      return { ...getFrame(values), values, prefix };
    } catch (cause) {
      throw new Error(prefix + (cause instanceof Error ? cause.message : String(cause)), { cause });
    }
  });
  const frames = sources.map(({ drawing, verdict, runs: shown = [] }) => ({
    drawing,
    verdict,
    links: shown.map((run) => ({ label: run.label, hash: run.createLink() })),
  }));

  const errors = checks.flatMap((check) => verifyCheck(check, sources));
  if (checks.length === 0 || checks.some(({ expect }) => expect.length === 0))
    errors.push('The caption needs checks, and each must expect something.');
  if (definition.isFormula && !/formula/i.test(caption))
    errors.push('The picture is calculated, so its caption must say "formula".');
  return {
    ...failIfAny(errors, `${formatCount(checks.length, 'check')} on ${formatCount(frames.length, 'frame')}.`),
    picture: { kind, caption, controls, shared, frames },
  };
}

function verifyCheck(check: PictureCheck, frames: readonly PlacedFrame[]): readonly string[] {
  const { at = {}, count } = check;
  const wanted = Object.entries(at).map(([name, value]) => [name, [value].flat()] as const);
  for (const [name, options] of wanted) {
    const missing = options.filter((option) => !frames.some(({ values }) => values[name] === option));
    if (missing.length > 0)
      return [`A check is at ${name} = ${missing.join(', ')}, which is not a position.`];
  }
  const failures = frames
    .filter(({ values }) => wanted.every(([name, options]) => options.includes(values[name])))
    .filter(({ values }) => check.where?.(values) ?? true)
    .map((frame) => findFailures(check, frame).map((failure) => frame.prefix + failure));
  if (failures.length === 0) return ['A check selects no position.'];
  if (count === undefined) return failures.flat();
  const actual = failures.filter((list) => list.length === 0).length;
  const expected = check.expect.map((one) => formatCheck(one as Check)).join(', ');
  return actual === count ? [] : [`Expected at ${count} positions: ${expected}. Actual: at ${actual}.`];
}

function findFailures({ of, expect }: PictureCheck, frame: PlacedFrame): readonly string[] {
  const runs = (frame.runs ?? []).filter(({ label }) => of === undefined || label === of);
  if (of !== undefined && runs.length === 0) throw new Error(`${frame.prefix}No run is called "${of}".`);
  const evaluate = (check: Check): readonly { holds: boolean; actual: string }[] => {
    const compare = (actual: Status) => ({ holds: 'status' in check && actual === check.status, actual });
    if ('status' in check && check.harm === undefined) {
      const isOfFrame = of === undefined && frame.verdict.status !== 'running';
      if (isOfFrame || runs.length === 0) return [compare(frame.verdict.status)];
      return runs.map(({ status }) => compare(status));
    }
    if ('number' in check && of === undefined) {
      const value = frame.numbers?.[check.number];
      if (value !== undefined) return [{ holds: isInRange(check, value), actual: String(value) }];
    }
    if (runs.length === 0) throw new Error(`${frame.prefix}There is no run to check: ${formatCheck(check)}.`);
    return runs.map(({ finished, runner }) => evaluateCheck(check, finished, runner.scenario, runner.module));
  };
  return (expect as readonly Check[]).flatMap((check) =>
    evaluate(check).flatMap(({ holds, actual }) =>
      holds ? [] : [`Expected: ${formatCheck(check)}. Actual: ${actual}.`],
    ),
  );
}
