/** Which of its checks a scenario promises, when some of them depend on a setting. */

import type { ProtocolModule } from '#/protocols';
import { worldConfig } from './build';
import type { Scenario, Variant } from './schema/scenario';

/** The names of the properties that are promised in this world, by the parameters that it begins with. */
export function checksOf(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
): readonly string[] {
  return (scenario.checks ?? []).flatMap((check) => {
    if (typeof check === 'string') return [check];
    const { param, is } = check.only;
    const value = worldConfig(scenario, module, variant).params?.[param] ?? module.protocol.params[param];
    return value === is ? [check.property] : [];
  });
}
