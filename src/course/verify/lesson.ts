/** Verifies a whole lesson: schema, page, determinism, results, claims and questions. */

import { validateScenario } from '#/engine/analysis/validate-scenario';
import type { ProtocolModule } from '#/engine/contracts';
import { getResult } from '#/engine/results/result';
import { listQuestions } from '../list-questions';
import { parseLesson, parseValidParts } from '../parse-lesson';
import { isStillDefinition } from '../pictures/still';
import type { LessonData } from '../schema/lesson';
import { validateExtraScenarios, validateLesson } from '../validate';
import { verifyClaim } from './claims';
import { collectVariants, type LabeledVariant, validateEach } from './labeled-variants';
import { type PageOutline, verifyPage } from './page-components';
import { type PictureExports, verifyPicture } from './pictures';
import { verifyQuestion } from './questions';
import {
  verifyActionReplay,
  verifyDeterminism,
  verifyProperties,
  verifyScripts,
  verifySeeking,
} from './replay';
import { ScenarioRunner } from './scenario-runner';
import {
  failed,
  failIfAny,
  failOnThrow,
  type ItemResult,
  type VerificationResult,
} from './verification-result';

const MAX_RESULT_LENGTH = 60;

/** Checks that each variant's final result sentence fits the frame. */
function verifyResults(runner: ScenarioRunner, variants: readonly LabeledVariant[]): VerificationResult {
  const errors = validateEach(variants, (variant) => {
    const { text } = getResult(runner.scenario, runner.module, runner.run(variant));
    return text.length > MAX_RESULT_LENGTH
      ? `"${text}" has ${text.length} characters. Shorten it in the scenario's spec to at most ${MAX_RESULT_LENGTH}.`
      : null;
  });
  return failIfAny(
    errors,
    `${variants.length} variants, each with a result of at most ${MAX_RESULT_LENGTH} characters.`,
  );
}

/**
 * Returns one result per item of a lesson, in reading order. Invalid data gives a failed `schema` result,
 * and everything that doesn't depend on it is still verified.
 * @param input The exports of the lesson's data files.
 * @param module The protocol of the lesson's scenario.
 * @param page The outline of `lesson.mdx`, if available.
 * @param onlyKinds Limits simulation to these kinds of item. The schema and the page are always verified.
 * @param pictures The exports of `pictures.ts`.
 */
export function verifyLesson(
  lesson: string,
  input: unknown,
  module: ProtocolModule,
  page?: PageOutline,
  onlyKinds?: readonly ItemResult['kind'][],
  pictures: PictureExports = {},
): readonly ItemResult[] {
  const parsed = parseLesson(input);
  if ('error' in parsed) {
    return [
      createItemResult(lesson, 'schema', 'lesson', failed(parsed.error)),
      ...verifyValidParts(lesson, input, module, page, pictures, onlyKinds),
    ];
  }
  const data = parsed.data;
  const scenarioErrors = [
    ...validateScenario(data.scenario, module),
    ...validateExtraScenarios(data, module),
  ];
  const errors = [
    ...(data.scenario.name === lesson ? [] : [`Name the scenario ${lesson}, like its lesson.`]),
    ...validateLesson(data),
    ...scenarioErrors,
    ...(scenarioErrors.length > 0 ? ['Nothing is simulated until the scenario is valid.'] : []),
  ];
  const summary = `A scenario, ${data.claims.length} claims and ${data.quiz.length} questions, all well formed.`;
  return [
    createItemResult(lesson, 'schema', 'lesson', failIfAny(errors, summary)),
    ...(page ? [createItemResult(lesson, 'page', 'lesson.mdx', verifyPage(page, data, pictures))] : []),
    ...(scenarioErrors.length > 0 ? [] : verifyContent(lesson, data, module, pictures, onlyKinds)),
  ];
}

/** Verifies the well-formed parts of a lesson that doesn't match its schema, so that one error hides no others. */
function verifyValidParts(
  lesson: string,
  input: unknown,
  module: ProtocolModule,
  page: PageOutline | undefined,
  pictures: PictureExports,
  onlyKinds?: readonly ItemResult['kind'][],
): readonly ItemResult[] {
  const parts = parseValidParts(input);
  if (!parts) return [];
  const errors = [parts.scenario, ...(parts.extraScenarios ?? [])].flatMap((scenario) =>
    validateScenario(scenario, module),
  );
  return [
    ...(errors.length > 0 ? [createItemResult(lesson, 'schema', 'scenario', failed(errors.join(' ')))] : []),
    ...(page ? [createItemResult(lesson, 'page', 'lesson.mdx', verifyPage(page, parts, pictures))] : []),
    ...(errors.length > 0 ? [] : verifyContent(lesson, parts, module, pictures, onlyKinds)),
  ];
}

function verifyContent(
  lesson: string,
  data: LessonData,
  module: ProtocolModule,
  pictures: PictureExports,
  onlyKinds?: readonly ItemResult['kind'][],
): readonly ItemResult[] {
  const runner = new ScenarioRunner(data.scenario, module);
  const extraRunners = new Map(
    data.extraScenarios?.map((extra) => [extra.name, new ScenarioRunner(extra, module)]),
  );
  const labeledVariants = collectVariants(data);
  const allVariants = labeledVariants.map((entry) => entry.variant);
  /** Claims and questions may run on one of the extra scenarios. */
  const getRunner = (item: object): ScenarioRunner =>
    ('extraScenario' in item ? extraRunners.get(String(item.extraScenario)) : null) ?? runner;
  const verifyItem = (kind: ItemResult['kind'], id: string, verify: () => VerificationResult) =>
    onlyKinds && !onlyKinds.includes(kind) ? null : createItemResult(lesson, kind, id, failOnThrow(verify));
  return [
    verifyItem('replay', 'twice', () => verifyDeterminism(runner, labeledVariants)),
    verifyItem('replay', 'seek', () => verifySeeking(runner, labeledVariants)),
    verifyItem('replay', 'steps', () => verifyActionReplay(runner)),
    verifyItem('replay', 'scripts', () => verifyScripts(runner, labeledVariants)),
    verifyItem('replay', 'checks', () => verifyProperties(runner, labeledVariants)),
    ...[...extraRunners].map(([name, extraRunner]) =>
      verifyItem('replay', `twice on ${name}`, () =>
        verifyDeterminism(extraRunner, collectVariants(data, name)),
      ),
    ),
    verifyItem('replay', 'results', () => verifyResults(runner, labeledVariants)),
    ...Object.entries(pictures)
      .filter(([, definition]) => !isStillDefinition(definition))
      .map(([name, definition]) =>
        verifyItem('picture', name, () => verifyPicture(definition, runner, extraRunners)),
      ),
    ...data.claims.map((claim) => verifyItem('claim', claim.id, () => verifyClaim(getRunner(claim), claim))),
    ...listQuestions(data).map((question) =>
      verifyItem('quiz', question.id, () => ({
        ...verifyQuestion(getRunner(question), question, allVariants),
        question,
      })),
    ),
  ].filter((result) => result !== null && result !== undefined);
}

const createItemResult = (
  lesson: string,
  kind: ItemResult['kind'],
  id: string,
  result: VerificationResult,
): ItemResult => ({
  lesson,
  kind,
  id,
  ...result,
});
