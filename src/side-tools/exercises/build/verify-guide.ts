/** Verifies the guide to a stage of a project, which also computes its pictures. */

import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { loadRawContent, projectRoot } from '#/cli/load-content';
import { parseOutline } from '#/cli/verify-lesson';
import type { PictureDefinition } from '#/course/pictures/definition';
import { lessonData } from '#/course/schema/lesson';
import type { ComponentUsage } from '#/course/verify/component-usage';
import { validatePictureUsages, verifyPicture } from '#/course/verify/pictures';
import { ScenarioRunner } from '#/course/verify/scenario-runner';
import { failIfAny, failOnThrow, type ItemResult } from '#/course/verify/verification-result';
import type { ProtocolModule } from '#/engine/contracts';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadExercises } from '../model/node/load-exercises';

interface RawGuide {
  /** The stage's slug. */
  readonly slug: string;
  /** The path of its `guide.mdx`, for messages. */
  readonly file: string;
  /** The exports of the stage's `pictures.ts`. */
  readonly pictures: Readonly<Record<string, unknown>>;
  /** The Lab's scenarios, by name. A picture chooses one with `extraScenario`. */
  readonly scenarios: ReadonlyMap<string, unknown>;
}

/**
 * Returns a result for the page, and one for each picture, with an id such as `raft-reads/noOp`.
 * @param lessonScenario What a picture runs unless it names one of the Lab's scenarios.
 * @param module The protocol of all these scenarios.
 */
export function verifyGuide(
  lesson: string,
  { slug, file, pictures, scenarios }: RawGuide,
  usages: readonly ComponentUsage[],
  lessonScenario: unknown,
  module: ProtocolModule,
): readonly ItemResult[] {
  const errors = [
    ...usages
      .filter(({ component }) => component !== 'Picture')
      .map(({ component, line }) => `Line ${line}: a guide can't use <${component}>.`),
    ...validatePictureUsages(usages, pictures),
  ];
  const verify = (definition: unknown) => {
    const { extraScenario: name } = definition as PictureDefinition;
    if (name !== undefined && !scenarios.has(name))
      throw new Error(`The Lab has no scenario called ${name}.`);
    const scenario = scenarioSchema.parse(name === undefined ? lessonScenario : scenarios.get(name));
    const runner = new ScenarioRunner(scenario, module);
    return verifyPicture(definition, runner, new Map([[scenario.name, runner]]));
  };
  return [
    { lesson, kind: 'page', id: file, ...failIfAny(errors, 'The guide shows each of its pictures.') },
    ...Object.entries(pictures).map(
      ([name, definition]): ItemResult => ({
        lesson,
        kind: 'picture',
        id: `${slug}/${name}`,
        ...failOnThrow(() => verify(definition)),
      }),
    ),
  ];
}

/** Verifies the guides of all stages. */
export async function verifyAllGuides(): Promise<ItemResult[]> {
  const results: ItemResult[] = [];
  for (const { slug, lesson, stage, folder, path } of await loadExercises()) {
    if (stage === null) continue;
    const content = await loadRawContent(projectRoot, lesson);
    const { scenario } = lessonData.parse(content.lessons[0]?.data);
    const guide = {
      slug,
      file: `${folder}/guide.mdx`,
      pictures: await import(pathToFileURL(join(path, 'pictures.ts')).href),
      scenarios: new Map(content.scenarios.map(({ source, data }) => [basename(source, '.ts'), data])),
    };
    const { components } = await parseOutline(readFileSync(join(path, 'guide.mdx'), 'utf8'), guide.file);
    results.push(...verifyGuide(lesson, guide, components, scenario, await loadProtocol(scenario.protocol)));
  }
  return results;
}
