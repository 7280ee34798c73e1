/** Verifies a lesson's pictures, which also computes them for the page. */

import { formatSuggestion } from '#/engine/sim';
import { computePicture } from '../pictures/compute-picture';
import type { ComputedPicture } from '../pictures/computed-picture';
import type { PictureDefinition } from '../pictures/definition';
import { isStillDefinition } from '../pictures/still';
import type { ComponentUsage } from './component-usage';
import type { ScenarioRunner } from './scenario-runner';
import { failOnThrow, type VerificationResult } from './verification-result';

/** The exports of a lesson's `pictures.ts`. */
export type PictureExports = Readonly<Record<string, unknown>>;

const isDefinition = (value: unknown): value is PictureDefinition =>
  typeof value === 'object' && value !== null && 'draw' in value;

/** The verdict has the picture even if a check fails, so that its author can look at it. */
export const verifyPicture = (
  definition: unknown,
  runner: ScenarioRunner,
  extraRunners: ReadonlyMap<string, ScenarioRunner>,
): VerificationResult & { readonly picture?: ComputedPicture } =>
  failOnThrow(() => {
    if (!isDefinition(definition)) throw new Error('pictures.ts may only export pictures and stills.');
    const { extraScenario } = definition;
    const ownRunner = extraScenario === undefined ? runner : extraRunners.get(extraScenario);
    if (!ownRunner) throw new Error(`The lesson has no extra scenario called ${extraScenario}.`);
    return computePicture(definition, ownRunner);
  });

/** Returns a message for each `<Picture>` or `<Still>` with an unknown name, and for each export that the page doesn't use. */
export function validatePictureUsages(
  usages: readonly ComponentUsage[],
  pictures: PictureExports,
): readonly string[] {
  const getComponent = (name: string) => (isStillDefinition(pictures[name]) ? 'Still' : 'Picture');
  return ['Picture', 'Still'].flatMap((component) => {
    const names = Object.keys(pictures).filter((name) => getComponent(name) === component);
    const shown = usages
      .filter((usage) => usage.component === component)
      .map(({ attributes: { name = '' }, line }) => ({ name, line }));
    return [
      ...shown
        .filter(({ name }) => !names.includes(name))
        .map(
          ({ name, line }) =>
            `Line ${line}: pictures.ts exports no "${name}" for a <${component}>.${formatSuggestion(name, names)}`,
        ),
      ...names
        .filter((name) => !shown.some((usage) => usage.name === name))
        .map((name) => `The page has no <${component} name="${name}" />.`),
    ];
  });
}
