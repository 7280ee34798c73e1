/** The systems on the Lab's start page, grouped by part of the course. */

import { systems } from 'virtual:lesson-lab-index';
import { parts } from 'virtual:lessons';
import { mainTopics } from '#/web/pages/course/course-outline';

const findLessonPart = (name: string) =>
  parts.find(({ lessons }) => lessons.some(({ slug }) => slug === name));

/** A system without a lesson joins the part that has the most lessons with its protocol or folder. */
function findPart({ scenario, protocol, folder }: (typeof systems)[number]) {
  const candidates = systems
    .filter((system) => system.protocol === protocol || system.folder === folder)
    .flatMap((system) => findLessonPart(system.scenario) ?? []);
  const count = (part: (typeof parts)[number]) => candidates.filter((other) => other === part).length;
  return findLessonPart(scenario) ?? candidates.toSorted((a, b) => count(b) - count(a))[0];
}

const isMain = ({ title }: (typeof parts)[number]) => mainTopics.some(({ topic }) => topic.title === title);

/** The home page's five topics come first. */
export const labTopics = [
  ...[...parts.filter(isMain), ...parts.filter((part) => !isMain(part))].map((part) => ({
    title: part.title,
    systems: systems.filter((system) => findPart(system) === part),
  })),
  { title: 'Other systems', systems: systems.filter((system) => !findPart(system)) },
].filter((topic) => topic.systems.length > 0);

/** Returns a scenario's textbook name, if it has one. All sizes of a cluster share theirs. */
export function findSystemName(scenarioName: string): string | undefined {
  const withoutSize = (name: string) => name.replace(/^([a-z]+)-\d$/, '$1-n');
  return systems.find(({ scenario }) => withoutSize(scenario) === withoutSize(scenarioName))?.term;
}
