/** Carries a run from another release over to the present scenario, as far as it still applies. */

import type { ProtocolModule } from '#/engine/contracts';
import { retimeCommands } from '#/engine/runs/retime-commands';
import { step as stepSchema } from '#/engine/scenario/schema/command';
import { type Scenario, type Variant, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig, getTimeLimit, withTimeLimit } from '#/engine/scenario/time-limit';
import { assertValidVariant, isValidCommand, isValidTimeLimit } from '#/engine/scenario/validate-input';
import { MAX_TIME_US, Recording, Simulation } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { MAX_INPUTS } from './constants';
import { createPayload, type RunPayload, type UncheckedRun } from './payload';

/** What to show in place of a run that no longer replays. */
export interface LinkFallback {
  readonly scenario: Scenario;
  /** Replays in `scenario`. Null for the scenario from its start. */
  readonly payload: RunPayload | null;
  /** Sentences that say what is shown, and what was left out. */
  readonly description: string;
}

/** Later steps are left out, so that a link can't hang the page. */
const MAX_EVENTS = 40_000;

export const createStartFallback = (scenario: Scenario): LinkFallback => ({
  scenario,
  payload: null,
  description: 'Here is its scenario from the start, without the link’s faults and settings.',
});

/** @param leftOutCount How many of the link's steps and settings `payload` lacks. */
export function createFallback(scenario: Scenario, payload: RunPayload, leftOutCount: number): LinkFallback {
  const { steps, variant = {} } = payload;
  const settingCount = splitVariant(variant).length;
  const kept = [
    steps.length > 0 && formatCount(steps.length, 'step'),
    settingCount > 0 && formatCount(settingCount, 'setting'),
  ].filter(Boolean);
  const sentences = [
    `Here is its scenario as it is now${kept.length > 0 ? `, with ${kept.join(' and ')} from the link` : ''}.`,
    leftOutCount > 0 &&
      `${formatCount(leftOutCount, 'change')} from the link no longer ${leftOutCount === 1 ? 'applies' : 'apply'}.`,
    leftOutCount > 0 && `Make ${leftOutCount === 1 ? 'it' : 'them'} again if you need to.`,
    'The result may be different.',
  ];
  return { scenario, payload, description: sentences.filter(Boolean).join(' ') };
}

/**
 * Keeps each setting that the scenario still has, and each command that it still accepts. A command keeps its time,
 * except that one on a message follows that message. Never throws.
 */
export function adaptRun(run: UncheckedRun, scenario: Scenario, module: ProtocolModule): LinkFallback {
  const parts = splitVariant(run.variant ?? {});
  const keptParts = parts.filter((part) =>
    succeeds(() => {
      const variant = variantSchema.parse(part);
      assertValidVariant(scenario, module, variant);
      new Simulation(buildInteractiveConfig(scenario, module, variant), module.protocol, { trace: null });
    }),
  );
  const steps = run.steps.slice(0, MAX_INPUTS).flatMap((step) => stepSchema.safeParse(step).data ?? []);
  // The clusters of 1.x and 2.0 had no time limit, so a run may have reached a step beyond it.
  const reached = steps.filter(({ at }) => at <= run.cursor.at);
  const isBeyondLimit = reached.some(({ at }, i) => at > getTimeLimit(scenario, reached.slice(0, i)));
  try {
    const variant = joinVariant(keptParts);
    assertValidVariant(scenario, module, variant);
    const ownLimitUs = isValidTimeLimit(scenario, run.untilUs) ? run.untilUs : undefined;
    const untilUs = ownLimitUs ?? (isBeyondLimit ? getTimeLimit(scenario, reached) : undefined);
    const linked = withTimeLimit(scenario, untilUs);
    const config = buildInteractiveConfig(linked, module, variant);
    const recording = new Recording(config, module.protocol);
    const advance = (until: number) =>
      recording.advance(until, Math.max(0, MAX_EVENTS - recording.frontier()));
    const commands = steps.filter(({ command }) => isValidCommand(scenario, module, command));
    let lastStepAt = 0;
    for (const { at, command } of retimeCommands(config, module.protocol, commands)) {
      if (at > getTimeLimit(linked, recording.steps)) break;
      advance(at);
      if ((recording.nextAt() ?? Number.POSITIVE_INFINITY) <= at) break;
      if (recording.applyCommand(at, command) === null) lastStepAt = at;
    }
    // A link that was copied after its last step still opens after it.
    const isAfterSteps = steps.every(({ index }) => index < run.cursor.index);
    const cursorAt = Math.max(run.cursor.at, isAfterSteps ? lastStepAt : 0);
    // Run to the end now, so that later errors surface here and not on the page.
    const endAt = recording.timeAt(advance(MAX_TIME_US));
    const at = Math.min(cursorAt, endAt);
    const payload = createPayload({
      scenario,
      module,
      variant,
      untilUs,
      recording,
      index: recording.indexAt(at),
      at,
    });
    return createFallback(
      scenario,
      payload,
      parts.length - keptParts.length + run.steps.length - payload.steps.length,
    );
  } catch {
    return createStartFallback(scenario);
  }
}

function succeeds(action: () => void): boolean {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}

/** Returns one variant per knob, parameter, rule and scripted command. A workload stays whole. */
function splitVariant(variant: object): object[] {
  return Object.entries(variant).flatMap(([field, value]: [string, unknown]): object[] => {
    if (field === 'workload' || typeof value !== 'object' || value === null) return [{ [field]: value }];
    if (Array.isArray(value)) return value.map((item: unknown) => ({ [field]: [item] }));
    return Object.entries(value).map(([id, setting]) => ({ [field]: { [id]: setting } }));
  });
}

function joinVariant(parts: readonly object[]): Variant {
  const joined: Record<string, unknown> = {};
  for (const [field, value] of parts.flatMap((part) => Object.entries(part))) {
    if (Array.isArray(value)) joined[field] = [...((joined[field] ?? []) as unknown[]), ...value];
    else joined[field] = typeof value === 'object' ? { ...(joined[field] as object), ...value } : value;
  }
  return variantSchema.parse(joined);
}
