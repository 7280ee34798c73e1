/**
 * The scenarios that people choose from, each world once. Some lessons show a scenario of the library in their own
 * way, under the same title. Then only the lesson's is offered; the other still opens by its name, as in old links.
 */

import type { Scenario } from '#/scenario/schema/scenario';
import type { Catalogue } from './read';

export interface Offered {
  readonly scenario: Scenario;
  /** Its place in the course, from 1; null if it belongs to no lesson. */
  readonly lesson: number | null;
}

/** Those of lessons first, in the order of the course. `shown` is among them in any case: it is open now. */
export function offered(catalogue: Catalogue, shown?: string): readonly Offered[] {
  const lessons = catalogue.lessons.map(({ data }, i) => ({ scenario: data.scenario, lesson: i + 1 }));
  const taken = new Set(lessons.map(({ scenario }) => scenario.name));
  const titles = new Set(lessons.map(({ scenario }) => scenario.title));
  const others = Object.values(catalogue.scenarios)
    .filter(({ name, title }) => !taken.has(name) && (name === shown || !titles.has(title)))
    .map((scenario) => ({ scenario, lesson: null }));
  return [...lessons, ...others];
}
