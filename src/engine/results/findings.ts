/** Lists the properties of a spec that a run breaks, and matches the requests and effects that they name. */

import type { Harm, Spec, SpecProperty, Subject, Violation } from '#/engine/contracts';

/** A property that a run breaks. */
export interface Finding extends Violation {
  readonly property: string;
  readonly harm: Harm | null;
  /** Set if more is missing now than `involved`, and a repair would bring it. */
  readonly isPartial?: boolean;
}

/** @param isPermanent See `SpecProperty.findViolation`. */
export function findViolations(
  properties: Readonly<Record<string, SpecProperty>>,
  facts: unknown,
  isPermanent: boolean,
): (Violation & { readonly property: string })[] {
  return Object.entries(properties).flatMap(([property, definition]) => {
    const found = definition.findViolation(facts, isPermanent);
    return found === null ? [] : { property, ...found };
  });
}

/** Includes the anomalies that the selected model allows, which have no harm. */
export const findSafetyViolations = (spec: Spec, facts: unknown): Finding[] =>
  findViolations(spec.safety, facts, true).map((violation) => ({
    ...violation,
    harm: violation.isAllowed ? null : 'wrong',
  }));

/** Returns a function that tells whether a request, operation or effect is among `subjects`. */
export function createSubjectMatcher(subjects: readonly Subject[]): (subject: Subject) => boolean {
  // An operation is the same thing as its request. Only a recorded request can share its id with an earlier one.
  const getKey = (subject: Subject): string | number =>
    'index' in subject ? subject.index : `${subject.node} ${subject.id}`;
  const startTimes = new Map<string | number, (number | null)[]>();
  const getStart = (subject: Subject) => ('startedAt' in subject ? subject.startedAt : null);
  for (const subject of subjects)
    startTimes.set(getKey(subject), [...(startTimes.get(getKey(subject)) ?? []), getStart(subject)]);
  return (subject) => {
    const start = getStart(subject);
    return (
      startTimes.get(getKey(subject))?.some((at) => at === null || start === null || at === start) ?? false
    );
  };
}
