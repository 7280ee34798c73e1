/** Wraps an exercise and a learner's program as a protocol module, which the simulator and the figure can use. */

import type { ProtocolModule, RunSnapshot, SpecProperty, Violation } from '#/engine/contracts';
import { defineSpec, type LivenessProperty as SpecLivenessProperty } from '#/engine/contracts/spec';
import type { Role } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { clientRole } from './client-role';
import type { EffectCache } from './effect-cache';
import type { Exercise, ExerciseProperty, Finding, LivenessProperty } from './exercise';
import { createLabels, listLines } from './labels';
import { getProperties, getRunFacts, type JudgedRun } from './properties';
import { CALL_RECORD, type CallRecord, createLearnerRole, createServiceRole, LEARNER_ROLE } from './roles';
import { type Envelope, RESERVED_PREFIX } from './sandbox/effects';

/** How long playback continues after the last call, write or fault. */
const PLAYBACK_TAIL_US = 600_000;

type Facts = { readonly run: JudgedRun; readonly snapshot: RunSnapshot };

/** Names the effects that are a finding's evidence, and the request of each call among them. */
function toViolation(finding: Finding | null, { effects, requests }: RunSnapshot): Violation | null {
  if (finding === null) return null;
  const { sentence, evidence } = typeof finding === 'string' ? { sentence: finding, evidence: [] } : finding;
  const involved = evidence.flatMap(({ order }) => effects[order] ?? []);
  const callIds = involved.flatMap(({ name, value }) =>
    name === CALL_RECORD ? (value as unknown as CallRecord).id : [],
  );
  return {
    text: sentence,
    involved: [...involved, ...requests.filter(({ id }) => callIds.includes(String(id)))],
  };
}

type IsExercised = (facts: Facts) => boolean;

const toSafetyProperties = (properties: readonly [string, ExerciseProperty][], isExercised: IsExercised) =>
  Object.fromEntries(
    properties.map(([name, property]): [string, SpecProperty<Facts>] => [
      name,
      {
        findViolation: ({ run, snapshot }) => toViolation(property.findViolation(run), snapshot),
        isExercised,
      },
    ]),
  );

/** Says why the test wouldn't require a liveness property in this run, or returns null if it would. */
function findExcuse({ requiredIn = 'healed' }: LivenessProperty, { run, snapshot }: Facts): string | null {
  switch (requiredIn) {
    case 'every-run':
      return null;
    case 'healed':
      return run.isHealed() ? null : 'That’s allowed until the fault ends.';
    case 'fault-free':
      return snapshot.commands.every(({ verb }) => verb === 'invoke')
        ? null
        : 'That’s allowed after a fault.';
  }
}

/** Makes each property an obligation, except where a fault excuses it: correct code must never look wrong. */
const toLivenessProperties = (properties: readonly [string, LivenessProperty][], isExercised: IsExercised) =>
  Object.fromEntries(
    properties.map(([name, property]): [string, SpecLivenessProperty<Facts>] => [
      name,
      {
        harm: property.harm,
        isExercised,
        findViolation(facts, isPermanent) {
          const violation = toViolation(property.findViolation(facts.run), facts.snapshot);
          const excuse = findExcuse(property, facts);
          if (!violation || !excuse) return violation;
          return isPermanent ? null : { ...violation, text: `${violation.text} ${excuse}` };
        },
      },
    ]),
  );

function createSpec(exercise: Exercise) {
  const { safety, liveness } = getProperties(exercise);
  const hasCalls = exercise.calls.length > 0;
  const isExercised = ({ snapshot }: Facts) => !hasCalls || snapshot.counts.answered > 0;
  return defineSpec<Facts>({
    requests: { noun: ['call', 'calls'] },
    measure: (snapshot) => ({
      run: getRunFacts(exercise, snapshot, snapshot.view),
      snapshot,
    }),
    safety: toSafetyProperties(safety, isExercised),
    liveness: toLivenessProperties(liveness, isExercised),
    describeProgress: ({ run }) =>
      hasCalls
        ? `${formatCount(run.getCalls().filter(({ answer }) => answer).length, 'call has', 'calls have')} returned so far.`
        : 'No property has been violated so far.',
    describeSuccess: () => 'Every property holds in this run.',
  });
}

export function createModule(exercise: Exercise, cache: EffectCache): ProtocolModule {
  const services = exercise.nodes.flatMap(({ id, service, isClient }) =>
    service ? [[id, isClient ? clientRole : createServiceRole(service)]] : [],
  );
  return {
    protocol: {
      name: 'exercise',
      roles: {
        [LEARNER_ROLE]: createLearnerRole(exercise, cache) as Role,
        ...Object.fromEntries(services),
      },
      assumes: exercise.faults,
      params: {},
      configKeys: Object.keys(exercise.outputs).map((name) => RESERVED_PREFIX + name),
    },
    specs: { exercise: createSpec(exercise) },
    listLines: (node, run, maxLines) => listLines(exercise, node, run, maxLines),
    labels: createLabels(exercise),
    ...(exercise.history && { history: exercise.history }),
    isRoutine: ({ body }) => (body as Envelope | null)?.isRoutine === true,
    playbackTailUs: PLAYBACK_TAIL_US,
    limitations: [],
    choices: {},
  };
}
