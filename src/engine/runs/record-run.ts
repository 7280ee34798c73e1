/** Simulates a whole run into a recording, in which a player can seek. */

import type { ProtocolModule } from '#/engine/contracts';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig, getTimeLimit } from '#/engine/scenario/time-limit';
import { MAX_CALLS } from '#/engine/scenario/validate-input';
import { Recording, type RunInput } from '#/engine/sim';

/** Bounds the time and memory of a run whose settings or link make it far busier than any lesson's. */
export const MAX_RECORDED_EVENTS = 200_000;
/** See `SimulationConfig.maxSize`. Scenes under load draw only a sample of their messages. */
const MAX_SIZE = { usual: 5_000, underLoad: 30_000 };

/** All that a run is made of. */
export interface RunSetup {
  readonly scenario: Scenario;
  readonly variant: Variant;
  /** In time order. One with an `index` is applied after exactly that many events. */
  readonly commands: readonly (TimedCommand | RunInput)[];
}

export interface RecordedRun {
  readonly recording: Recording;
  /** Why the run stopped before its end, as a sentence, or null. */
  readonly error: string | null;
}

/**
 * Gives the same events as `runToEnd`.
 * @param eventCount Stops after this many events, which a scenario without a time limit needs.
 * @throws {SimulationError} If the variant is invalid.
 */
export function recordRun(
  { scenario, variant, commands }: RunSetup,
  module: ProtocolModule,
  eventCount?: number,
): RecordedRun {
  const config = buildInteractiveConfig(scenario, module, variant);
  const limit = eventCount === undefined && { atUs: getTimeLimit(scenario, commands) };
  const maxSize = module.meter ? MAX_SIZE.underLoad : MAX_SIZE.usual;
  const recording = new Recording(
    { ...config, stop: { ...config.stop, ...limit }, maxSize },
    module.protocol,
  );
  const maxEvents = eventCount ?? MAX_RECORDED_EVENTS;
  let callCount = 0;
  try {
    for (const input of commands) {
      if (input.command.verb === 'invoke' && ++callCount > MAX_CALLS)
        return { recording, error: `It has more than ${MAX_CALLS} requests.` };
      const index =
        'index' in input ? input.index : recording.advance(input.at, maxEvents - recording.frontier());
      if (index >= maxEvents) break;
      recording.replayInput({ index, at: input.at, command: input.command });
    }
    const isTooLong = recording.advance(undefined, maxEvents - recording.frontier()) >= MAX_RECORDED_EVENTS;
    return { recording, error: isTooLong ? 'It has too many events to show.' : null };
  } catch (error) {
    return { recording, error: error instanceof Error ? error.message : String(error) };
  }
}
