/** Resolves the scenario, protocol, mutant and knobs that a command line names. */

import { type Command, Option } from 'commander';
import { type Content, findScenario, parseContent, type RawContent } from '#/course/parse-content';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { formatSuggestion } from '#/engine/sim';
import { getErrorMessage } from '#/engine/text';
import { protocolNames } from '#/protocols';
import { loadProtocol } from '#/protocols/load-protocol';
import { type CommandContext, parseSwitch, UsageError } from './command';

/** Loads and validates the lessons and scenarios. Invalid ones are left out, with a warning. */
export async function loadValidContent(
  context: CommandContext,
): Promise<{ readonly content: Content; readonly rawContent: RawContent }> {
  const rawContent = await context.loadContent();
  const { content, errors } = parseContent(rawContent);
  for (const error of errors) context.warn(error);
  return { content, rawContent };
}

/** Creates the error for an unknown name, which suggests the closest one and lists the others. */
export const createNotFoundError = (kind: string, name: string, knownNames: readonly string[]) =>
  new UsageError(`There is no ${kind} called ${name}.${formatSuggestion(name, knownNames)}`);

/** @throws {UsageError} If there is no such scenario. */
export function getScenario(content: Content, name: string | undefined): Scenario {
  const names = Object.keys(content.scenarios).sort();
  if (name === undefined) throw new UsageError(`Which scenario? There are: ${names.join(', ') || 'none'}.`);
  const scenario = findScenario(content, name);
  if (!scenario) throw createNotFoundError('scenario', name, names);
  return scenario;
}

/** @throws {UsageError} If the protocol cannot be loaded. */
export async function getProtocol(name: string): Promise<ProtocolModule> {
  if (!protocolNames.includes(name)) {
    const { message } = createNotFoundError('protocol', name, protocolNames);
    throw new UsageError(`${message} To add one, register it in protocolLoaders in src/protocols/index.ts.`);
  }
  return loadProtocol(name).catch((error: unknown) => {
    throw new UsageError(getErrorMessage(error));
  });
}

/** @throws {UsageError} If a mutant is named that the protocol does not have. */
export function validateMutant(mutant: string | undefined, module: ProtocolModule): void {
  const mutants = module.choices.mutant ?? [];
  if (mutant === undefined || mutants.includes(mutant)) return;
  throw new UsageError(
    `${module.protocol.name} has no mutant called ${mutant}.${formatSuggestion(mutant, mutants)}`,
  );
}

/**
 * Adds an option for each of the scenario's knobs. Call it last: a command's own option hides a knob of the same name.
 * Ranges and choices are validated later, when the simulation is configured.
 * @returns The knob values by id. The object is filled in while the command line is parsed.
 */
export function addKnobOptions(
  command: Command,
  scenario: Pick<Scenario, 'knobs'> | null,
): Readonly<Record<string, Scalar>> {
  const values: Record<string, Scalar> = {};
  if (!scenario) {
    // Accept any knob, so that the error is about the unknown scenario.
    command.allowUnknownOption().allowExcessArguments();
    command.addHelpText('after', '\nEach knob is also an option. Name a scenario to list its knobs.');
    return values;
  }
  for (const { id, kind, label, default: defaultValue } of scenario.knobs) {
    if (command.options.some(({ long }) => long === `--${id}`)) continue;
    const getValueSyntax = () => {
      if (kind === 'switch') return { parse: parseSwitch, placeholder: 'on|off' };
      if (Array.isArray(kind)) return { parse: String, placeholder: 'choice' };
      return { parse: Number, placeholder: 'number' };
    };
    const { parse, placeholder } = getValueSyntax();
    const option = new Option(`--${id} <${placeholder}>`, `${label} (default: ${defaultValue})`);
    // Commander would treat a knob such as `no-receipts` as a negated flag.
    option.negate = false;
    command.addOption(
      option.helpGroup('Knobs:').argParser((text) => {
        values[id] = parse(text);
        return values[id];
      }),
    );
  }
  return values;
}
