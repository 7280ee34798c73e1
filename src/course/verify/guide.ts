/** Verifies the guide to a stage of a project, which also computes its pictures. */

import type { ProtocolModule } from '#/engine/contracts';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import type { RawGuide } from '../parse-content';
import type { PictureDefinition } from '../pictures/definition';
import type { ComponentUsage } from './component-usage';
import { validatePictureUsages, verifyPicture } from './pictures';
import { ScenarioRunner } from './scenario-runner';
import { failIfAny, failOnThrow, type ItemVerdict } from './verdict';

/**
 * Returns a verdict for the page, and one for each picture, with an id such as `raft-reads/noOp`.
 * @param lessonScenario What a picture runs unless it names one of the lab's scenarios.
 * @param module The protocol of all these scenarios.
 */
export function verifyGuide(
  lesson: string,
  { slug, file, pictures, scenarios }: RawGuide,
  usages: readonly ComponentUsage[],
  lessonScenario: unknown,
  module: ProtocolModule,
): readonly ItemVerdict[] {
  const errors = [
    ...usages
      .filter(({ component }) => component !== 'Picture')
      .map(({ component, line }) => `Line ${line}: a guide can't use <${component}>.`),
    ...validatePictureUsages(usages, pictures),
  ];
  const verify = (definition: unknown) => {
    const { extraScenario: name } = definition as PictureDefinition;
    if (name !== undefined && !scenarios.has(name))
      throw new Error(`The lab has no scenario called ${name}.`);
    const scenario = scenarioSchema.parse(name === undefined ? lessonScenario : scenarios.get(name));
    const runner = new ScenarioRunner(scenario, module);
    return verifyPicture(definition, runner, new Map([[scenario.name, runner]]));
  };
  return [
    { lesson, kind: 'page', id: file, ...failIfAny(errors, 'The guide shows each of its pictures.') },
    ...Object.entries(pictures).map(
      ([name, definition]): ItemVerdict => ({
        lesson,
        kind: 'picture',
        id: `${slug}/${name}`,
        ...failOnThrow(() => verify(definition)),
      }),
    ),
  ];
}
