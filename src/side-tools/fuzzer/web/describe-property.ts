/** Returns the display name of a spec property. Most names are sentences; technical terms also get a description. */

import type { ModelName } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts';
import { MODEL_LABELS } from '#/side-tools/history-checker/web/verdicts/model-labels';

export function describeProperty(
  module: ProtocolModule,
  property: string,
): { name: string; description: string | undefined } {
  const model = MODEL_LABELS[property as ModelName] as (typeof MODEL_LABELS)[ModelName] | undefined;
  const invariant = Object.values(module.invariants ?? {}).find((other) => other.property === property);
  const description = model?.definition ?? invariant?.description;
  return { name: model?.name ?? property, description };
}
