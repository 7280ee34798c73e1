/**
 * Validation that the lesson schema can't express, mainly that every name refers to something. Each function
 * returns error messages. Claims and questions are checked separately, in `verify/`.
 */

import { findDuplicates, validateCallIds, validateScenario } from '#/engine/analysis/validate-scenario';
import type { ProtocolModule } from '#/engine/contracts';
import { listQuestions } from './list-questions';
import type { LessonData } from './schema/lesson';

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
  const getIds = (items: readonly { readonly id: string }[]) => items.map(({ id }) => id);
  const questions = listQuestions(data);
  const errors = [
    ...findDuplicates('claims', getIds(data.claims)),
    ...findDuplicates('questions', getIds(questions)),
  ];
  for (const question of questions) {
    if ('options' in question)
      errors.push(...findDuplicates(`options of ${question.id}`, getIds(question.options)));
    if ('items' in question)
      errors.push(...findDuplicates(`items of ${question.id}`, getIds(question.items)));
  }
  return errors;
}
