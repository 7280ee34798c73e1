import type { ProtocolModule } from '#/engine/contracts';
import { createKnobCommand } from './knobs';
import { MAX_MICROS } from './schema/limits';
import type { Scenario } from './schema/scenario';

const DEFAULT_MAX_COUNT = 100;

export const isDurationParam = (param: string): boolean => param.endsWith('Us');

/**
 * Returns the whole numbers that a numeric parameter can take in a scenario, in the parameter's own unit. A handler or
 * a scene may loop over a count, so that ends at 100 or twice the scenario's value, unless the protocol's `maximums` or
 * a knob go further. A long duration costs nothing, and lessons use one to mean "never".
 */
export function getParamRange(scenario: Scenario, module: ProtocolModule, param: string) {
  const initial = Number(scenario.params?.[param] ?? module.protocol.params[param]);
  const knobValues = scenario.knobs.flatMap((knob) => {
    const { bind, kind } = knob;
    if (!('param' in bind) || bind.param !== param || typeof kind !== 'object' || !('min' in kind)) return [];
    const commands = [kind.min, kind.max].map((value) => createKnobCommand(knob, value));
    return commands.flatMap((command) => (command.verb === 'set' ? Number(command.value) : []));
  });
  const usualMax = isDurationParam(param) ? MAX_MICROS : DEFAULT_MAX_COUNT;
  return {
    min: Math.min(module.minimums?.[param] ?? 0, initial, ...knobValues),
    max: Math.max(module.maximums?.[param] ?? usualMax, 2 * initial, ...knobValues),
  };
}
