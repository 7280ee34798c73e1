/** Words a spec's properties as promises, with what became of each in a run. */

import type { Spec } from '#/engine/contracts';
import type { Result } from '#/engine/results/result';
import { capitalize } from '#/engine/text';
import type { PromiseItem } from '#/web/puzzle/frame/PromiseList';

type Verdict = Result['properties'][number];

const VERDICT_ORDER: readonly Verdict['verdict'][] = ['violated', 'allowed', 'ok', 'unchecked'];

/** Some liveness properties overlook requests that failed or whose client crashed, so a tick could be false. */
function withholdTick(property: Verdict, { uncoveredShortfall, requests }: Result): Verdict {
  const hasOverlookedRequests = uncoveredShortfall !== null || requests.abandoned > 0;
  const isDoubtful = hasOverlookedRequests && property.kind === 'liveness' && property.verdict === 'ok';
  return isDoubtful ? { ...property, verdict: 'unchecked' } : property;
}

function toItem(spec: Spec, { property, kind, verdict, harm }: Verdict): PromiseItem {
  const label = spec[kind][property]?.label ?? property;
  switch (verdict) {
    case 'ok':
      return { text: capitalize(label), state: 'kept' };
    case 'violated':
      // Its own sentence may assume that the properties before it hold: "No parcel is missing."
      return { text: `Not true that ${label}`, state: harm ? 'broken' : 'given up' };
    case 'allowed':
      return { text: `Not promised: ${label}`, state: 'skipped' };
    case 'unchecked':
      return { text: `Not checked: ${label}`, state: 'skipped' };
  }
}

/**
 * Lists failures first, beginning with the result's own sentence. Failed requests that no property names get an item too.
 * @param result Of a finished run, or null to leave every promise open.
 */
export function listLabPromises(spec: Spec, result: Result | null): PromiseItem[] {
  if (!result)
    return Object.entries({ ...spec.safety, ...spec.liveness }).map(([name, { label = name }]) => ({
      text: capitalize(label),
      state: 'open',
    }));
  const failures: PromiseItem[] = [];
  if (result.property) failures.push({ text: result.text, state: result.harm ? 'broken' : 'given up' });
  if (result.uncoveredShortfall) failures.push({ text: result.uncoveredShortfall, state: 'given up' });
  const others = result.properties
    .filter(({ property }) => property !== result.property)
    .map((property) => withholdTick(property, result))
    .sort((a, b) => VERDICT_ORDER.indexOf(a.verdict) - VERDICT_ORDER.indexOf(b.verdict));
  return [...failures, ...others.map((property) => toItem(spec, property))];
}
