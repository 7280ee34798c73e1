/** Connects the consistency checkers to a protocol. A separate module, so that pages load them only if needed. */

import { type CheckResult, decideLinearizable, type History, type ObjectName } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts';
import { SimulationError } from '#/engine/sim';
import { buildHistory, getHistoryObject } from './build-operation-history';

type Checker = (history: History, object: ObjectName) => CheckResult;

/**
 * Adds `checkConsistency` to a module that has a `history`. It throws for a model that has no checker.
 * @param otherCheckers By the model's name, besides `linearizable`. The protocol that needs one imports it, so that
 * no other page downloads it.
 */
export function withConsistencyChecker(
  module: ProtocolModule,
  otherCheckers: Readonly<Record<string, Checker>> = {},
): ProtocolModule {
  const object = getHistoryObject(module);
  if (!object) return module;
  const checkers = new Map<string, Checker>(
    Object.entries({ linearizable: decideLinearizable, ...otherCheckers }),
  );
  return {
    ...module,
    checkConsistency(model, operations) {
      const check = checkers.get(model);
      const history = buildHistory('the run', operations, module);
      if (!check || !history)
        throw new SimulationError(`${module.protocol.name} was loaded without a checker for ${model}.`);
      const result = check(history, object);
      if (result.verdict === 'violated')
        return operations.filter((_, index) => result.operations.includes(index));
      return result.verdict === 'ok' ? null : { undecided: result.reason };
    },
  };
}
