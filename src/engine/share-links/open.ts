/**
 * Opens a shared or saved run by replaying it and comparing digests. On failure it gives a reason and the
 * closest run that still works.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { MAX_RECORDED_EVENTS } from '#/engine/runs/record-run';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig, getTimeLimit, withTimeLimit } from '#/engine/scenario/time-limit';
import { assertValidCommand, assertValidVariant, isValidTimeLimit } from '#/engine/scenario/validate-input';
import { formatDigest, MAX_TIME_US, Recording } from '#/engine/sim';
import { adaptRun, createFallback, type LinkFallback } from './adapt-run';
import { createLinkError, decodeLink, type LinkError } from './codec';
import { ENGINE_VERSION } from './constants';
import { hashScenario, type RunPayload, type UncheckedRun } from './payload';

interface ScenarioLookup {
  readonly scenarios: Readonly<Record<string, Scenario>>;
}

export interface LinkFailure extends LinkError {
  /** Set whenever the link's scenario still exists. */
  readonly fallback: LinkFallback | null;
  /** The name of the link's scenario, if there is none of that name. */
  readonly unknownScenario?: string;
}

export type OpenLinkResult =
  | {
      readonly ok: true;
      readonly payload: RunPayload;
      readonly scenario: Scenario;
      readonly module: ProtocolModule;
    }
  | LinkFailure;

/** Decodes and replays a link. Invalid links give an error result, not an exception. */
export async function openLink(
  text: string,
  { scenarios }: ScenarioLookup,
  load: (protocol: string) => Promise<ProtocolModule>,
): Promise<OpenLinkResult> {
  const decoded = decodeLink(text);
  if (!decoded.ok && !decoded.payload)
    return { ...createLinkError(decoded.code, decoded.reason), fallback: null };
  const run = decoded.payload as UncheckedRun;
  const scenario = Object.hasOwn(scenarios, run.scenario) ? scenarios[run.scenario] : undefined;
  if (!scenario) return rejectUnknownScenario(run.scenario);
  const module = await load(scenario.protocol);
  if (decoded.ok) return openRun(decoded.payload, scenario, module);
  return { ...createLinkError(decoded.code, decoded.reason), fallback: adaptRun(run, scenario, module) };
}

export const rejectUnknownScenario = (name: string): LinkFailure => ({
  ...createLinkError(
    'unknown scenario',
    `This link is to a scenario called “${name}”, which this version of Faultline doesn’t have.`,
  ),
  fallback: null,
  unknownScenario: name,
});

/** Replays a payload in the given scenario. Never throws. */
export function openRun(payload: RunPayload, scenario: Scenario, module: ProtocolModule): OpenLinkResult {
  const hash = hashScenario(scenario, module);
  const hasChanged = payload.hash !== hash;
  const isOtherEngine = payload.engine !== ENGINE_VERSION;
  const replayed = replay(payload, scenario, module);
  const isReproduced = replayed.status === 'replayed' && replayed.digest === payload.digest;
  if (isReproduced && !hasChanged) return { ok: true, payload, scenario, module };

  const fallback =
    replayed.status === 'replayed'
      ? createFallback(scenario, { ...payload, hash, engine: ENGINE_VERSION, digest: replayed.digest }, 0)
      : adaptRun(payload, scenario, module);
  const sentences = [
    hasChanged ? 'The scenario has changed since this link was made.' : 'This run no longer replays.',
    replayed.status === 'failed' && replayed.reason,
    replayed.status === 'replayed' &&
      !isReproduced &&
      'All its steps can be repeated, but the result is different.',
    isOtherEngine && 'It was made with another version of the engine.',
  ];
  const code = hasChanged ? 'scenario changed' : 'does not replay';
  return { ...createLinkError(code, sentences.filter(Boolean).join(' ')), fallback };
}

/** Returns the scenario with a link's time limit. The clusters of 1.x and 2.0 had none, so the cursor may be later. */
export function getLinkedScenario(
  scenario: Scenario,
  { untilUs, steps, cursor }: Pick<RunPayload, 'untilUs' | 'steps' | 'cursor'>,
): Scenario {
  return withTimeLimit(
    scenario,
    untilUs ?? (cursor.at > getTimeLimit(scenario, steps) ? cursor.at : undefined),
  );
}

type ReplayResult =
  /** `digest` is that of the trace at the cursor. */
  | { readonly status: 'replayed'; readonly digest: string }
  | { readonly status: 'failed'; readonly reason: string };

function replay(payload: RunPayload, scenario: Scenario, module: ProtocolModule): ReplayResult {
  const fail = (reason: string): ReplayResult => ({ status: 'failed', reason });
  if (!isValidTimeLimit(scenario, payload.untilUs)) return fail('It ends before it begins.');
  try {
    assertValidVariant(scenario, module, payload.variant);
    for (const { command } of payload.steps) assertValidCommand(scenario, module, command);
    const linked = getLinkedScenario(scenario, payload);
    const config = buildInteractiveConfig(linked, module, payload.variant);
    const stop = { ...config.stop, atUs: getTimeLimit(linked, payload.steps) };
    const recording = new Recording({ ...config, stop }, module.protocol);
    for (const [i, input] of payload.steps.entries()) {
      const stepLabel = `Step ${i + 1} of ${payload.steps.length}`;
      if (input.index < recording.frontier()) return fail(`${stepLabel} comes before the one before it.`);
      const status = advanceTo(recording, input.index);
      if (status === 'limit') return fail('It has too many events.');
      if (status === 'ended') return fail(`The run ends before step ${i + 1}.`);
      const rejection = recording.applyCommand(input.at, input.command);
      if (rejection !== null) return fail(`${stepLabel} cannot be done. ${rejection}`);
    }
    const { index, at } = payload.cursor;
    const status = advanceTo(recording, index);
    if (status === 'limit') return fail('It has too many events.');
    if (status === 'ended') return fail('The run ends before the place it was left at.');
    if (at < recording.timeAt(index)) return fail('It was left at a time that does not fit its place.');
    const digest = formatDigest(recording.viewAt(index).digest);
    // Run to the end now, so that later errors surface here and not on the page.
    recording.advance(MAX_TIME_US, Math.max(0, MAX_RECORDED_EVENTS - recording.frontier()));
    return { status: 'replayed', digest };
  } catch (error) {
    return fail(error instanceof Error ? error.message : 'It cannot be run.');
  }
}

/** Advances to an event index, unless the run ends or the replay limit comes first. */
function advanceTo(recording: Recording, index: number): 'reached' | 'ended' | 'limit' {
  recording.advance(MAX_TIME_US, Math.max(0, Math.min(index, MAX_RECORDED_EVENTS) - recording.frontier()));
  if (recording.frontier() >= index) return 'reached';
  return recording.nextAt() === null ? 'ended' : 'limit';
}
