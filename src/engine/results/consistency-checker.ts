/** Connects the consistency checkers to a protocol. A separate module, so that pages load them only if needed. */

import { checkHistory, modelNames } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts';
import { SimulationError } from '#/engine/sim';
import { buildHistory, getHistoryObject } from './build-operation-history';

/** Adds `checkConsistency` to a module that has a `history`. It throws for an unknown model. */
export function withConsistencyChecker(module: ProtocolModule): ProtocolModule {
  const object = getHistoryObject(module);
  if (!object) return module;
  return {
    ...module,
    checkConsistency(name, operations) {
      const model = modelNames.find((other) => other === name);
      const history = buildHistory('the run', operations, module);
      if (!model || !history) throw new SimulationError(`There is no consistency model called ${name}.`);
      const result = checkHistory(history, object, model);
      if (result.verdict === 'violated')
        return operations.filter((_, index) => result.operations.includes(index));
      return result.verdict === 'ok' ? null : { undecided: result.reason };
    },
  };
}
