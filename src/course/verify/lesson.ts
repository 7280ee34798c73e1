/** Verifies a whole lesson: schema, page, determinism, story, claims and questions. */

import { validateScenario } from '#/engine/analysis/validate-scenario';
import type { ProtocolModule } from '#/engine/contracts';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Entry } from '#/engine/sim';
import { parseLesson, parseValidParts } from '../parse-lesson';
import type { LessonData, Story } from '../schema/lesson';
import { validateExtraScenarios, validateLesson } from '../validate';
import { verifyStoryPrediction } from './choice-questions';
import { verifyClaim } from './claims';
import { findFirstMatches } from './find-first-matches';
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
import { failed, failIfAny, failOnThrow, type ItemVerdict, type Verdict } from './verdict';

/** Describes an entry by the fields that a pattern can match, and by its time. */
function formatMatch(entry: Entry): string {
  const fields = Object.entries(entry)
    .filter(
      ([field, value]) => ['node', 'from', 'to', 'kind', 'key', 'name'].includes(field) && value !== null,
    )
    .map(([field, value]) => `, ${field}: '${value}'`);
  return `{ type: '${entry.type}'${fields.join('')} } at ${entry.at / 1000} ms`;
}

/** Checks that the events of the story's steps occur, in order. */
export function verifyStory(runner: ScenarioRunner, story: Story): Verdict {
  const matches = findFirstMatches(
    runner,
    story.variant,
    story.steps.map(({ until }) => until),
  );
  const errors: string[] = [];
  let previous: { readonly entry: Entry; readonly step: number } | undefined;
  matches.forEach((entry, i) => {
    if (!entry) errors.push(`The event of step ${i + 1} never occurs.`);
    else if (previous && entry.event <= previous.entry.event) {
      errors.push(
        `The event of step ${i + 1} does not come after that of step ${previous.step}.`,
        `Step ${previous.step} matches ${formatMatch(previous.entry)}, and step ${i + 1} matches ${formatMatch(entry)}.`,
        ...(entry.event === previous.entry.event ? ['Both are part of one event of the simulation.'] : []),
        'A pattern takes its first match: add `node` or `nth` to pick a later one.',
      );
    } else previous = { entry, step: i + 1 };
  });
  return failIfAny(errors, `All ${story.steps.length} steps occur in order.`);
}

/** Checks that the captions point at nodes, and that the prediction is asked before its answer shows. */
function verifyNarration(runner: ScenarioRunner, { variant, steps }: Story): Verdict {
  const { scenario, module } = runner;
  const nodeIds: readonly string[] = runner.run(variant).view.nodes.map(({ id }) => id);
  const errors = steps.flatMap(({ until, pointsAt = [], asks }, i) => {
    const name = `Step ${i + 1}`;
    const unknownId = pointsAt.find((id) => !nodeIds.includes(id));
    if (unknownId !== undefined) return `${name} points at ${unknownId}, which is not a node.`;
    if (asks === undefined) return [];
    if (steps.findIndex((step) => step.asks !== undefined) < i) return `${name} asks the prediction again.`;
    const [entry] = findFirstMatches(runner, variant, [until]);
    if (!entry) return [];
    const runSoFar = runToEnd({ ...scenario, stop: { atUs: entry.at } }, module, variant);
    const { harm, text } = getResult(scenario, module, runSoFar, false);
    const isDecided = harm !== null || i === steps.length - 1;
    return isDecided ? `${name} asks the prediction when the run is decided: "${text}" Ask earlier.` : [];
  });
  return failIfAny(errors, 'The prediction is asked once, before the run is decided.');
}

/** The first screen shows one knob. A switch or a choice of design there would give the fix away. */
function opensWithFailureKnob({ knobs, primaryKnobs }: LessonData['scenario']): boolean {
  const knob = knobs.find(({ id, advanced }) => (primaryKnobs ? id === primaryKnobs[0] : !advanced));
  if (!knob) return false;
  return knob.healthy !== undefined || (typeof knob.kind === 'object' && 'min' in knob.kind);
}

const MAX_RESULT_LENGTH = 60;

/** Checks that each variant's final result sentence fits the figure. */
function verifyResults(runner: ScenarioRunner, variants: readonly LabeledVariant[]): Verdict {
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
 * Returns one verdict per item of a lesson, in reading order. Invalid data gives a failed `schema` verdict,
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
  onlyKinds?: readonly ItemVerdict['kind'][],
  pictures: PictureExports = {},
): readonly ItemVerdict[] {
  const parsed = parseLesson(input);
  if ('error' in parsed) {
    return [
      createVerdict(lesson, 'schema', 'lesson', failed(parsed.error)),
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
    ...(!data.story || opensWithFailureKnob(data.scenario)
      ? []
      : ['Start primaryKnobs with the lesson’s failure: a slider, or a knob with a healthy value.']),
    ...validateLesson(data),
    ...scenarioErrors,
    ...(scenarioErrors.length > 0 ? ['Nothing is simulated until the scenario is valid.'] : []),
  ];
  const summary = `A scenario, ${data.claims.length} claims and ${data.quiz.length} questions, all well formed.`;
  return [
    createVerdict(lesson, 'schema', 'lesson', failIfAny(errors, summary)),
    ...(page ? [createVerdict(lesson, 'page', 'lesson.mdx', verifyPage(page, data, pictures))] : []),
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
  onlyKinds?: readonly ItemVerdict['kind'][],
): readonly ItemVerdict[] {
  const parts = parseValidParts(input);
  if (!parts) return [];
  const errors = [parts.scenario, ...(parts.extraScenarios ?? [])].flatMap((scenario) =>
    validateScenario(scenario, module),
  );
  return [
    ...(errors.length > 0 ? [createVerdict(lesson, 'schema', 'scenario', failed(errors.join(' ')))] : []),
    ...(page ? [createVerdict(lesson, 'page', 'lesson.mdx', verifyPage(page, parts, pictures))] : []),
    ...(errors.length > 0 ? [] : verifyContent(lesson, parts, module, pictures, onlyKinds)),
  ];
}

function verifyContent(
  lesson: string,
  data: LessonData,
  module: ProtocolModule,
  pictures: PictureExports,
  onlyKinds?: readonly ItemVerdict['kind'][],
): readonly ItemVerdict[] {
  const { prediction, story } = data;
  const runner = new ScenarioRunner(data.scenario, module);
  const extraRunners = new Map(
    data.extraScenarios?.map((extra) => [extra.name, new ScenarioRunner(extra, module)]),
  );
  const labeledVariants = collectVariants(data);
  const allVariants = labeledVariants.map((entry) => entry.variant);
  /** Claims and questions may run on one of the extra scenarios. */
  const getRunner = (item: object): ScenarioRunner =>
    ('extraScenario' in item ? extraRunners.get(String(item.extraScenario)) : null) ?? runner;
  const verifyItem = (kind: ItemVerdict['kind'], id: string, verify: () => Verdict) =>
    onlyKinds && !onlyKinds.includes(kind) ? null : createVerdict(lesson, kind, id, failOnThrow(verify));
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
    prediction &&
      verifyItem('prediction', prediction.id, () =>
        prediction.kind === 'predict'
          ? verifyStoryPrediction(runner, prediction, allVariants)
          : failed(`The prediction must be of kind predict, not ${prediction.kind}.`),
      ),
    story && verifyItem('story', 'steps', () => verifyStory(runner, story)),
    story && verifyItem('story', 'narration', () => verifyNarration(runner, story)),
    verifyItem('story', 'results', () => verifyResults(runner, labeledVariants)),
    ...Object.entries(pictures).map(([name, definition]) =>
      verifyItem('picture', name, () => verifyPicture(definition, runner, extraRunners)),
    ),
    ...data.claims.map((claim) => verifyItem('claim', claim.id, () => verifyClaim(getRunner(claim), claim))),
    ...[...data.quiz, ...(data.reserve ?? [])].map((question) =>
      verifyItem('quiz', question.id, () => verifyQuestion(getRunner(question), question, allVariants)),
    ),
  ].filter((verdict) => verdict !== null && verdict !== undefined);
}

const createVerdict = (
  lesson: string,
  kind: ItemVerdict['kind'],
  id: string,
  verdict: Verdict,
): ItemVerdict => ({
  lesson,
  kind,
  id,
  ...verdict,
});
