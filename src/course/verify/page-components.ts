/** Verifies the references between a lesson's page and its data: component attributes and the questions' sections. */

import type { Labels } from '#/engine/contracts';
import { formatSuggestion } from '#/engine/sim';
import type { LessonParts } from '../parse-lesson';
import { type PictureExports, validatePictureUsages } from './pictures';
import type { OpeningStep } from './shortcuts';
import { failIfAny, type Verdict } from './verdict';

/** A component as it appears in `lesson.mdx`. */
export interface ComponentUsage {
  readonly component: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly line: number;
}

export interface PageOutline {
  readonly components: readonly ComponentUsage[];
  /** The text of each second-level heading. */
  readonly sections: readonly string[];
  readonly openingSteps: readonly OpeningStep[];
}

/** The legend symbols that every figure has, in addition to the scenario's message kinds. */
const symbolNames = [
  'dropped',
  'held',
  'duplicate',
  'timer',
  'timeout',
  'written',
  'crashed',
  'paused',
  'leader',
  'candidate',
  'follower',
  'partition',
  'operation',
  'unknown',
  'stale',
] as const;
export type SymbolName = (typeof symbolNames)[number];

type GetNames = (labels: Labels) => readonly string[];

/**
 * The available components. An attribute that refers to a name maps to a function that returns its valid
 * values.
 */
const components = {
  Intro: {},
  Chip: { kind: (labels) => [...labels.messageKinds, ...symbolNames] },
  Term: {},
  Picture: {},
  Challenge: {},
  FailureTable: {},
  Checklist: {},
  Pitfalls: {},
  InProduction: {},
  Snippet: {},
  Setting: {},
  Symptom: {},
  Limitations: {},
  Quiz: {},
  Sources: {},
} satisfies Readonly<Record<string, Readonly<Record<string, GetNames>>>>;
export type PageComponentName = keyof typeof components;

export function verifyPage(
  { components: usages, sections }: Pick<PageOutline, 'components' | 'sections'>,
  data: LessonParts,
  labels: Labels,
  pictures: PictureExports = {},
): Verdict {
  const errors = usages.flatMap((usage) =>
    validateUsage(usage, labels).map((error) => `Line ${usage.line}: ${error}`),
  );
  errors.push(...validatePictureUsages(usages, pictures), ...validateNarration(data));
  for (const { id, section } of [data.prediction ?? [], data.quiz].flat()) {
    if (!sections.includes(section))
      errors.push(
        `Question ${id} links to "${section}", which is not a heading.${formatSuggestion(section, sections)}`,
      );
  }
  return failIfAny(errors, `The page uses ${usages.length} components, and all their references resolve.`);
}

/** The intro's figure plays the default run, so the story and the prediction must be about that run. */
function validateNarration({ story, prediction }: LessonParts): readonly string[] {
  const variants = {
    story: story?.variant ?? {},
    prediction: prediction && 'variant' in prediction ? prediction.variant : {},
  };
  return Object.entries(variants)
    .filter(([, variant]) => Object.keys(variant).length > 0)
    .map(([name]) => `The ${name} must use the variant {}. Make its run the scenario's default.`);
}

function validateUsage({ component, attributes }: ComponentUsage, labels: Labels): readonly string[] {
  if (!Object.hasOwn(components, component)) {
    return [`there is no <${component}>.${formatSuggestion(component, Object.keys(components))}`];
  }
  const references: Readonly<Record<string, GetNames>> = components[component as PageComponentName];
  return Object.entries(references).flatMap(([attribute, getNames]) => {
    const value = attributes[attribute];
    if (value === undefined) return `<${component}> has no ${attribute}="…".`;
    const validNames = getNames(labels);
    return validNames.includes(value)
      ? []
      : `<${component} ${attribute}="${value}"> refers to an unknown name.${formatSuggestion(value, validNames)}`;
  });
}
