/** A run's status, sentence and reason. Everything that shows or checks a result gets it from `getResult`. */

import type { Harm, ProtocolModule, RequestCounts, SpecProperty, Subject } from '#/engine/contracts';
import { findPendingWork } from '#/engine/runs/run-end';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { NodeId } from '#/engine/sim';
import { createSubjectMatcher, findSafetyViolations, findViolations } from './findings';
import { formatInFlight, formatProgress, formatShortfall, formatSuccess } from './format-result';
import { findLastingHarm } from './lasting-harm';
import { createSnapshot, getSpec, type RunState } from './snapshot';
import { suggestRepair } from './suggest-repair';

/**
 * `ok`: every promise held.
 * `degraded`: work was refused, late, unknown or is waiting. Nothing that was acknowledged is lost.
 * `violated`: a safety property broke, or something is owed that no repair would bring.
 * `untested`: there was nothing to check.
 * `running`: the run has not ended, and no safety property has broken.
 */
export type Status = 'running' | 'ok' | 'degraded' | 'violated' | 'untested';

interface PropertyVerdict {
  readonly property: string;
  readonly kind: 'safety' | 'liveness';
  /** `unchecked` if the run gave the property nothing to check, `allowed` if the selected model doesn't promise it. */
  readonly verdict: 'ok' | 'violated' | 'allowed' | 'unchecked';
  /** Null unless the property makes the run violated. */
  readonly harm: Harm | null;
}

export interface Result {
  readonly status: Status;
  /** Null unless the status is `violated`. */
  readonly harm: Harm | null;
  /** The property that `text` is about, or null. */
  readonly property: string | null;
  /** The requests and effects that `text` is about. */
  readonly involved: readonly Subject[];
  /** What all violated properties name as wrong or lost. Empty unless the status is `violated`. */
  readonly harmed: readonly Subject[];
  /** The headline: what happened, in one sentence or two short ones. */
  readonly text: string;
  /** The spec's reason for the headline, or null. */
  readonly why: string | null;
  /** What to try if work is waiting during a crash, pause or cut: "Restart Queue and see." Otherwise null. */
  readonly suggestion: string | null;
  /** What is still on its way at the time limit, if that could change the result. Otherwise null. */
  readonly waiting: string | null;
  /** True if the status is `ok` although something bad happened: an allowed anomaly, a client's crash or a caveat. */
  readonly isNeutral: boolean;
  readonly properties: readonly PropertyVerdict[];
  readonly requests: RequestCounts;
  /** Says how many requests failed or got no answer. Null if none did, or a violated property names them all. */
  readonly uncoveredShortfall: string | null;
  /** See `RunSnapshot.unstarted`. */
  readonly unstarted: number;
  /** How often the spec's `effect` happened, or null if it names none. */
  readonly effects: number | null;
  readonly nodesDown: readonly NodeId[];
  /** The spec's numeric facts, by name. */
  readonly numbers: Readonly<Record<string, number>>;
  readonly hasEnded: boolean;
  /** False while the run is going, and if it reached its time limit with work left. */
  readonly isSettled: boolean;
}

export type DisplayStatus = Status | 'neutral';

/** Returns the status to draw, so that a green tick never stands beside a sentence about something bad. */
export const getDisplayStatus = ({
  status,
  isNeutral,
}: Pick<Result, 'status' | 'isNeutral'>): DisplayStatus =>
  status === 'ok' && isNeutral ? 'neutral' : status;

/** Returns what follows a headline, which may be nothing. */
export const formatReason = ({ why, suggestion, waiting }: Result): string =>
  [why, suggestion ?? waiting].filter(Boolean).join(' ');

/** Joins a result's headline and reason. */
export const formatResult = (result: Result): string => `${result.text} ${formatReason(result)}`.trimEnd();

/**
 * Judges a run by its scenario's spec, and speaks only of what has happened in it. Work that waits for a repair makes
 * it `degraded`, even if that work would then go wrong: `judgeWithRepair` finds such harm. At the end of a run with
 * work left, this simulates a repaired copy, to tell whether the work is lost.
 * @param hasEnded False for a position before the end of the run.
 * @param snapshot The run's snapshot, if the caller has it already.
 */
export function getResult(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  hasEnded = true,
  snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, hasEnded),
): Result {
  const spec = getSpec(scenario, module);
  const { counts, view } = snapshot;
  const { noun } = spec.requests;
  const facts = spec.measure(snapshot);

  const anomalies = findSafetyViolations(spec, facts);
  const unsafe = anomalies.filter(({ harm }) => harm);
  const allowed = anomalies.filter(({ isAllowed }) => isAllowed);
  const unmet = findViolations(spec.liveness, facts, false);
  const isOwing = unmet.some(({ property }) => spec.liveness[property]?.harm);
  const lasting = hasEnded && isOwing ? findLastingHarm(scenario, module, run, snapshot, facts) : [];
  const harms = [...unsafe, ...lasting];
  const finding = harms[0] ?? (hasEnded ? unmet[0] : undefined);
  const harm = harms[0]?.harm ?? null;

  const properties = (['safety', 'liveness'] as const).flatMap((kind) =>
    Object.entries<SpecProperty>(spec[kind]).map(([property, definition]): PropertyVerdict => {
      const isBroken = [...unsafe, ...unmet].some((other) => other.property === property);
      const isExercised = definition.isExercised?.(facts) ?? counts.answered > 0;
      const getVerdict = () => {
        if (isBroken) return 'violated';
        if (allowed.some((other) => other.property === property)) return 'allowed';
        if (isExercised) return 'ok';
        return 'unchecked';
      };
      return {
        property,
        kind,
        verdict: getVerdict(),
        harm: harms.find((other) => other.property === property)?.harm ?? null,
      };
    }),
  );
  const shortfall = formatShortfall(snapshot, noun, spec.requests.describe);
  const isCovered = createSubjectMatcher([...unsafe, ...unmet].flatMap(({ involved }) => involved));
  const isShortfallCovered = snapshot.shortfall.length > 0 && snapshot.shortfall.every(isCovered);

  const [status, text] = ((): readonly [Status, string] => {
    if (finding) return [harm ? 'violated' : 'degraded', finding.text];
    if (!hasEnded)
      return ['running', allowed[0]?.text ?? spec.describeProgress?.(facts) ?? formatProgress(counts, noun)];
    if (shortfall) return ['degraded', shortfall];
    const isUnchecked = properties.every(({ verdict }) => verdict === 'unchecked');
    if (isUnchecked && counts.answered === 0)
      return ['untested', 'No work was done, so there is nothing to check.'];
    if (isUnchecked && properties.length > 0)
      return ['untested', 'This run gave the properties nothing to check.'];
    return ['ok', allowed[0]?.text ?? spec.describeSuccess?.(facts) ?? formatSuccess(counts, noun)];
  })();

  const subject = finding ?? (status === 'degraded' ? undefined : allowed[0]);
  const caveat = status === 'ok' ? (spec.findCaveat?.(facts) ?? null) : null;
  const isWaiting =
    status === 'degraded' &&
    (isOwing || snapshot.unstarted > 0 || snapshot.shortfall.some(({ outcome }) => outcome === 'open'));
  return {
    status,
    harm,
    property: finding?.property ?? null,
    involved: finding?.involved ?? (status === 'degraded' ? snapshot.shortfall : []),
    harmed: harms.flatMap(({ involved }) => involved),
    text,
    why:
      hasEnded || spec.explainsProgress
        ? (caveat ?? spec.explain?.(facts, subject?.property ?? null) ?? null)
        : null,
    suggestion:
      isWaiting || harms[0]?.isPartial ? suggestRepair(scenario, module, run, snapshot, finding) : null,
    waiting: isWaiting ? formatInFlight(snapshot, findPendingWork(view, module), spec) : null,
    isNeutral: status === 'ok' && (allowed.length > 0 || counts.abandoned > 0 || caveat !== null),
    properties,
    requests: counts,
    uncoveredShortfall: isShortfallCovered ? null : shortfall,
    unstarted: snapshot.unstarted,
    effects: spec.effect ? snapshot.effects.filter(({ name }) => name === spec.effect).length : null,
    nodesDown: view.nodes.filter((node) => node.status === 'crashed').map(({ id }) => id),
    numbers: Object.fromEntries(
      Object.entries(facts as object).filter(([, value]) => typeof value === 'number'),
    ),
    hasEnded,
    isSettled: snapshot.isSettled,
  };
}
