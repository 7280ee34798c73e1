/** Wraps an exercise and a learner's program as a protocol module, which the simulator and the figure can use. */

import type { ProtocolModule, RunSnapshot, SpecProperty } from '#/protocols';
import { defineSpec, formatCount } from '#/protocols/spec';
import type { Role } from '#/sim';
import { createDisplay, createLaneLabels } from './display';
import type { EffectLog } from './effect-log';
import type { Exercise, ExerciseProperty, LivenessProperty } from './exercise';
import { getProperties, getRunFacts, type JudgedRun } from './properties';
import { createLearnerRole, createServiceRole, LEARNER_ROLE } from './roles';
import { RESERVED_PREFIX } from './sandbox/effects';

/** How long playback continues after the last call, write or fault. */
const PLAYBACK_TAIL_US = 600_000;

type Facts = { readonly run: JudgedRun; readonly outages: RunSnapshot['outages'] };

const toSafetyProperties = (properties: readonly [string, ExerciseProperty][]) =>
  Object.fromEntries(
    properties.map(([name, property]): [string, SpecProperty<Facts>] => [
      name,
      { findViolation: ({ run }) => property.findViolation(run) },
    ]),
  );

/** Says when a liveness property isn't required, so that a lasting fault doesn't make correct code look wrong. */
const toLivenessProperties = (properties: readonly [string, LivenessProperty][]) =>
  Object.fromEntries(
    properties.map(([name, property]): [string, SpecProperty<Facts>] => [
      name,
      {
        findViolation({ run }) {
          const sentence = property.findViolation(run);
          const isExcused = (property.requiredIn ?? 'healed') === 'healed' && !run.isHealed();
          return sentence && isExcused ? `${sentence} That’s allowed while a fault lasts.` : sentence;
        },
      },
    ]),
  );

function createSpec(exercise: Exercise) {
  const { safety, liveness } = getProperties(exercise);
  return defineSpec<Facts>({
    requests: { noun: ['call', 'calls'] },
    measure: (snapshot) => ({
      run: getRunFacts(exercise, snapshot, snapshot.view),
      outages: snapshot.outages,
    }),
    safety: toSafetyProperties(safety),
    liveness: toLivenessProperties(liveness),
    describeProgress: ({ run }) =>
      `${formatCount(run.getCalls().filter(({ answer }) => answer).length, 'call has', 'calls have')} returned so far.`,
    describeSuccess: () => 'Every property holds in this run.',
    findBrokenAssumption({ outages }) {
      if (outages.some(({ isDiskLost }) => isDiskLost)) return 'The exercise assumes that no disk is lost.';
      if (outages.some(({ node }) => exercise.nodes.some(({ id, service }) => id === node && service)))
        return 'The exercise assumes that the lab’s own nodes don’t crash.';
      const isUnexpected = outages.length > 0 && !exercise.faults.includes('crash');
      return isUnexpected ? 'The exercise assumes that no node crashes.' : null;
    },
  });
}

export function createModule(exercise: Exercise, log: EffectLog): ProtocolModule {
  const services = exercise.nodes.flatMap(({ id, service }) =>
    service ? [[id, createServiceRole(service)]] : [],
  );
  return {
    protocol: {
      name: 'exercise',
      roles: { [LEARNER_ROLE]: createLearnerRole(exercise, log) as Role, ...Object.fromEntries(services) },
      assumes: exercise.faults,
      params: {},
      configKeys: Object.keys(exercise.outputs).map((name) => RESERVED_PREFIX + name),
    },
    specs: { exercise: createSpec(exercise) },
    displays: { exercise: createDisplay(exercise) },
    laneLabels: createLaneLabels(exercise),
    ...(exercise.history && { history: exercise.history }),
    playbackTailUs: PLAYBACK_TAIL_US,
    observers: {},
    properties: {},
    limitations: [],
    choices: {},
  };
}
