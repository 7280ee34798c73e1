/** `lab schema`: prints the JSON Schema of a command's `--json` output. */

import { Argument } from 'commander';
import { z } from 'zod';
import { type ConfigureCommand, ExitCode } from '../command';
import { outputSchemas } from '../output-schemas';

export const configure: ConfigureCommand = (command, { print }) => {
  command
    .addArgument(new Argument('<command>', 'a command name').choices(Object.keys(outputSchemas)))
    .action((name: keyof typeof outputSchemas) => {
      const json = z.toJSONSchema(outputSchemas[name]);
      print({ json, lines: [JSON.stringify(json, null, 2)], exitCode: ExitCode.ok });
    });
};
