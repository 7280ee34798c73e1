/**
 * Validation that the lesson schema can't express, mainly that every name refers to something. Each function
 * returns error messages. Claims and questions are checked separately, in `verify/`.
 */

import type { ProtocolModule } from '#/engine/contracts';
import {
  findDuplicates,
  validateCallIds,
  validateScenario,
  walkObjects,
} from '#/engine/scenario/validate-scenario';
import type { LessonData } from './schema/lesson';

/** Returns the goals that learners' own runs are checked against, each with its id. */
function getGoals({ quiz }: LessonData): readonly (readonly [string, unknown])[] {
  return quiz.flatMap((question) => ('goal' in question ? [[question.id, question.goal] as const] : []));
}

/** Rejects goals that identify an event by its position, which changes when a learner adds calls or messages. */
export function validateGoalPatterns(data: LessonData): readonly string[] {
  return getGoals(data).flatMap(([id, target]) =>
    [...walkObjects(target)].some(
      ({ message, nth, type }) => type !== undefined && (nth ?? message) !== undefined,
    )
      ? [
          `The target of ${id} identifies an event by position (nth or message), which changes if a learner adds events. Use op or contains instead.`,
        ]
      : [],
  );
}

/** Checks that a lesson's extra scenarios are valid, and that claims use only those. */
export function validateExtraScenarios(data: LessonData, module: ProtocolModule): readonly string[] {
  const { extraScenarios = [] } = data;
  const references = data.claims.filter((claim) => claim.kind === 'run');
  return [
    ...validateCallIds(data, extraScenarios),
    ...extraScenarios.flatMap((extraScenario) =>
      validateScenario(extraScenario, module).map((problem) => `${extraScenario.name}: ${problem}`),
    ),
    ...references.flatMap(({ id, extraScenario }) =>
      extraScenario === undefined || extraScenarios.some(({ name }) => name === extraScenario)
        ? []
        : [`${id} uses ${extraScenario}, which is not in extraScenarios.`],
    ),
  ];
}

/** Validates a lesson's claims and questions. */
export function validateLesson(data: LessonData): readonly string[] {
  const errors: string[] = [...validateGoalPatterns(data)];
  errors.push(
    ...findDuplicates(
      'claims',
      data.claims.map((c) => c.id),
    ),
  );
  errors.push(
    ...findDuplicates(
      'questions',
      [data.prediction, ...data.quiz].map((q) => q.id),
    ),
  );
  for (const question of [data.prediction, ...data.quiz]) {
    const items =
      question.kind === 'predict' || question.kind === 'transfer'
        ? question.options
        : question.kind === 'order'
          ? question.events
          : question.kind === 'diagnose'
            ? question.candidates
            : [];
    errors.push(
      ...findDuplicates(
        `options, events or candidates of ${question.id}`,
        items.map((p) => p.id),
      ),
    );
  }
  if (data.quiz.length < 3) errors.push('A quiz needs at least three questions.');
  if (new Set(data.quiz.map((q) => q.kind)).size < 2)
    errors.push('A quiz needs questions of at least two kinds.');
  return errors;
}
