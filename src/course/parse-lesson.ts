import { flattenIssues, formatIssues } from '#/engine/scenario/schema/format-issues';
import { variant } from '#/engine/scenario/schema/scenario';
import { claim } from './schema/claim';
import { type LessonData, lessonData } from './schema/lesson';
import { question } from './schema/quiz';

/** Marks the issue that `variants.x` causes if `scenario.ts` has no such export. */
const UNDEFINED_VARIANT = 'undefined variant';

/** Validates a lesson's data. The error is a message for its author. */
export function parseLesson(input: unknown): { readonly data: LessonData } | { readonly error: string } {
  const parsed = lessonData.safeParse(input, {
    error: (issue) => (issue.inst === variant && issue.input === undefined ? UNDEFINED_VARIANT : undefined),
  });
  if (parsed.success) return { data: parsed.data };
  const issues = flattenIssues(parsed.error.issues);
  const paths = issues
    .filter(({ message }) => message === UNDEFINED_VARIANT)
    .map(({ path }) => path.join('.'));
  const others = formatIssues({ issues: issues.filter(({ message }) => message !== UNDEFINED_VARIANT) });
  const sentences = [
    ...(paths.length > 0
      ? [
          `lesson.ts uses an undefined variant at ${paths.join(', ')}. Does scenario.ts export it under that name?`,
        ]
      : []),
    ...(others.length > 0 ? [`${others.join('; ')}.`] : []),
  ];
  return { error: sentences.join(' ') };
}

/** Returns the well-formed parts of a lesson's data, or null if one of its scenarios isn't well formed. */
export function parseValidParts(input: unknown): LessonData | null {
  const raw: Partial<Record<keyof LessonData, unknown>> = Object(input);
  const { shape } = lessonData;
  const scenario = shape.scenario.safeParse(raw.scenario);
  const extraScenarios = shape.extraScenarios.safeParse(raw.extraScenarios);
  if (!scenario.success || !extraScenarios.success) return null;
  return {
    scenario: scenario.data,
    extraScenarios: extraScenarios.data,
    claims: [raw.claims].flat().flatMap((item) => claim.safeParse(item).data ?? []),
    finalQuestion: question.safeParse(raw.finalQuestion).data,
    quiz: [raw.quiz].flat().flatMap((item) => question.safeParse(item).data ?? []),
  };
}
