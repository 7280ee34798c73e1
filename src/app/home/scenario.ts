/** The scenario of the front page. A test reads it by its schema, so that no visitor has to fetch the checker for it. */

import { scenarioLoaders } from '#/catalogue/loaders';
import type { Scenario } from '#/scenario/schema/scenario';

export async function loadHome(): Promise<Scenario> {
  return (await scenarioLoaders.home()) as unknown as Scenario;
}
