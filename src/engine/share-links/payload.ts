/** The serialized form of a run: its scenario, variant, user commands (steps) and playback position (cursor). */

import type { ProtocolModule } from '#/engine/contracts';
import { buildConfig } from '#/engine/scenario/build-config';
import { step } from '#/engine/scenario/schema/command';
import { type Scenario, type Variant, variant } from '#/engine/scenario/schema/scenario';
import { micros, name, z } from '#/engine/scenario/schema/zod';
import { canonicalJson, formatDigest, hashCodeUnits, type Recording } from '#/engine/sim';
import { ENGINE_VERSION, LINK_VERSION, MAX_INPUTS } from './constants';

const hex32 = z.string().check(z.regex(/^[0-9a-f]{8}$/));

export const runPayload = z.strictObject({
  v: z.literal(LINK_VERSION),
  /** The `ENGINE_VERSION` that produced the run. */
  engine: z.int().check(z.minimum(1), z.maximum(1_000_000)),
  scenario: name,
  /** See `hashScenario`. */
  hash: hex32,
  variant: z.optional(variant),
  /** When the run ends. Without it, as in links of 1.x and 2.0, `getTimeLimit` decides. */
  untilUs: z.optional(micros),
  steps: z.array(step).check(z.maxLength(MAX_INPUTS)),
  cursor: z.strictObject({ index: z.int().check(z.minimum(0), z.maximum(10_000_000)), at: micros }),
  /** The trace digest at the cursor. */
  digest: hex32,
});
export type RunPayload = z.infer<typeof runPayload>;

/** What can be read of a run from any release. Its steps and settings may have shapes that no longer exist. */
export const uncheckedRun = z.object({
  scenario: name,
  variant: z.catch(z.optional(z.record(z.string(), z.unknown())), undefined),
  untilUs: z.catch(runPayload.shape.untilUs, undefined),
  steps: z.catch(z.array(z.unknown()), []),
  cursor: z.catch(runPayload.shape.cursor, { index: 0, at: 0 }),
});
export type UncheckedRun = z.infer<typeof uncheckedRun>;

/** Hashes (FNV-1a) everything that affects a scenario's runs. Display text and call ids don't count. */
export function hashScenario(scenario: Scenario, module: ProtocolModule): string {
  const config = buildConfig(scenario, module);
  const workload = config.workload?.map(({ id, ...call }) => call);
  const text = canonicalJson([module.protocol.name, { ...config, workload }]);
  return formatDigest(hashCodeUnits(text));
}

export interface RunPosition {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly variant?: Variant | undefined;
  readonly untilUs?: number | undefined;
  readonly recording: Recording;
  /** The cursor's event index. */
  readonly index: number;
  readonly at: number;
}

/**
 * Serializes a recording at a cursor.
 * @throws If the steps are model-checker choices instead of commands.
 */
export function createPayload({
  scenario,
  module,
  variant,
  untilUs,
  recording,
  index,
  at,
}: RunPosition): RunPayload {
  return runPayload.parse({
    v: LINK_VERSION,
    engine: ENGINE_VERSION,
    scenario: scenario.name,
    hash: hashScenario(scenario, module),
    ...(variant && Object.keys(variant).length > 0 ? { variant } : {}),
    ...(untilUs !== undefined && { untilUs }),
    steps: recording.steps,
    cursor: { index, at: Math.round(at) },
    digest: formatDigest(recording.viewAt(index).digest),
  });
}
