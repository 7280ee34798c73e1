/** `lab list`: which protocols, lessons and scenarios there are. */

import type { z } from 'zod';
import { protocolNames } from '#/protocols';
import { type Answer, columns } from '../answer';
import type { House } from '../house';
import type { listOutput } from '../output';

export function list({ catalogue }: House): Answer {
  const json: z.infer<typeof listOutput> = {
    lessons: catalogue.lessons.map(({ slug, data }) => ({ slug, scenarios: [data.scenario.name] })),
    scenarios: Object.keys(catalogue.scenarios).sort(),
  };
  const lessons = json.lessons.map(({ slug, scenarios }) => [`  ${slug}`, scenarios.join(', ')]);
  const scenarios = json.scenarios.map((name) => [`  ${name}`, catalogue.scenarios[name]?.title ?? '']);
  const example = (name: string) => Object.values(catalogue.scenarios).find((it) => it.protocol === name);
  const protocols = protocolNames.map((name) => [`  ${name}`, example(name)?.title ?? '']);
  return {
    json,
    lines: [
      'Protocols, each with an example (`lab protocol <name>` says more):',
      ...columns(protocols),
      '',
      'Lessons, with their scenarios:',
      ...columns(lessons),
      '',
      'Scenarios:',
      ...columns(scenarios),
    ],
    exit: 0,
  };
}
