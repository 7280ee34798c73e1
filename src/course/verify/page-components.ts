/** Verifies the references between a lesson's page and its data: components, pictures and the questions' sections. */

import { formatSuggestion } from '#/engine/sim';
import type { LessonParts } from '../parse-lesson';
import type { ComponentUsage } from './component-usage';
import { type PictureExports, validatePictureUsages } from './pictures';
import { failIfAny, type Verdict } from './verdict';

export interface PageOutline {
  readonly components: readonly ComponentUsage[];
  /** The text of each second-level heading. */
  readonly sections: readonly string[];
}

const componentNames = [
  'Intro',
  'Term',
  'Picture',
  'FailureTable',
  'Checklist',
  'Pitfalls',
  'InProduction',
  'Snippet',
  'Setting',
  'Symptom',
  'Limitations',
  'Quiz',
  'Sources',
] as const;
export type PageComponentName = (typeof componentNames)[number];

export function verifyPage(
  { components: usages, sections }: PageOutline,
  data: LessonParts,
  pictures: PictureExports = {},
): Verdict {
  const errors = usages
    .filter(({ component }) => !componentNames.some((name) => name === component))
    .map(
      ({ component, line }) =>
        `Line ${line}: there is no <${component}>.${formatSuggestion(component, componentNames)}`,
    );
  errors.push(...validatePictureUsages(usages, pictures), ...validateNarration(data));
  for (const { id, section } of [data.prediction ?? [], data.quiz, data.reserve ?? []].flat()) {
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
    prediction: prediction?.kind === 'predict' ? prediction.variant : {},
  };
  return Object.entries(variants)
    .filter(([, variant]) => Object.keys(variant).length > 0)
    .map(([name]) => `The ${name} must use the variant {}. Make its run the scenario's default.`);
}
