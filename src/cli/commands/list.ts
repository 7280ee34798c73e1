/** `lab list`: lists protocols, lessons and scenarios. */

import { protocolNames } from '#/protocols';
import { type ConfigureCommand, ExitCode, formatTable } from '../command';
import type { JsonOutput } from '../output-schemas';
import { loadValidCatalogue } from '../scenario-options';

export const configure: ConfigureCommand = (command, context) => {
  command.action(async () => {
    const { catalogue } = await loadValidCatalogue(context);
    const json: JsonOutput<'list'> = {
      lessons: catalogue.lessons.map(({ slug, data }) => ({ slug, scenarios: [data.scenario.name] })),
      scenarios: Object.keys(catalogue.scenarios).sort(),
    };
    const findExample = (name: string) =>
      Object.values(catalogue.scenarios).find(({ protocol }) => protocol === name);
    const lines = [
      'Protocols, each with an example (see `lab protocol <name>`):',
      ...formatTable(protocolNames.map((name) => [`  ${name}`, findExample(name)?.title ?? ''])),
      '',
      'Lessons, with their scenarios:',
      ...formatTable(json.lessons.map(({ slug, scenarios }) => [`  ${slug}`, scenarios.join(', ')])),
      '',
      'Scenarios:',
      ...formatTable(json.scenarios.map((name) => [`  ${name}`, catalogue.scenarios[name]?.title ?? ''])),
    ];
    context.print({ json, lines, exitCode: ExitCode.ok });
  });
};
