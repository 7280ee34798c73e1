/** Suggests a repair to the user, but only one that would change the outcome. */

import type { ProtocolModule, RunSnapshot } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { getRecoveryPeriod } from '#/engine/scenario/time-limit';
import { capitalize, formatList } from '#/engine/text';
import { type Finding, findSafetyViolations, findViolations } from './findings';
import { quoteName } from './format-result';
import { lookAhead } from './lasting-harm';
import { getSpec, type RunState } from './snapshot';

/** Says how the user can end the standing crashes, pauses and cuts. Returns null if there are none. */
function formatRepair({ view, getName }: RunSnapshot): string | null {
  const formatAction = (verb: string, status: string) => {
    const names = view.nodes.filter((node) => node.status === status).map(({ id }) => quoteName(getName(id)));
    return names.length > 0 && `${verb} ${names.length > 2 ? 'the nodes' : formatList(names)}`;
  };
  const actions = [
    formatAction('restart', 'crashed'),
    formatAction('resume', 'paused'),
    view.links.some(({ cut }) => cut) && 'repair the network',
  ].filter(Boolean);
  return actions.length > 0 ? `${capitalize(actions.join(', '))} and see.` : null;
}

/**
 * Returns "Restart Queue and see.", or null if nothing is broken or repairing it wouldn't change the outcome.
 * @param headline The finding that the result's sentence is about, if any.
 */
export function suggestRepair(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  snapshot: RunSnapshot,
  headline: Pick<Finding, 'property' | 'isPartial'> | undefined,
): string | null {
  const suggestion = formatRepair(snapshot);
  if (!suggestion || !run.checkpoint || getRecoveryPeriod(scenario) === 0) return null;
  // Finding the harm that stays has already shown that a repair brings the rest.
  if (headline?.isPartial) return suggestion;
  // Under load there are always new requests, and too many events to check that.
  if (module.meter) return suggestion;
  const copy = lookAhead(scenario, module, run, ({ verb }) => ['heal', 'resume', 'restart'].includes(verb));
  if (!copy) return null;
  const spec = getSpec(scenario, module);
  const facts = spec.measure(copy);
  const later =
    findSafetyViolations(spec, facts).find(({ harm }) => harm) ??
    findViolations(spec.liveness, facts, false)[0];
  const isChanged = later?.property !== headline?.property || copy.counts.answered > snapshot.counts.answered;
  return isChanged ? suggestion : null;
}
