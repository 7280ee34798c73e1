import { Command, InvalidArgumentError } from 'commander';
import { CourseError } from '#/course/node/course-error';
import { getErrorMessage } from '#/engine/text';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import {
  type CommandEntry,
  collect,
  type Environment,
  ExitCode,
  getCommanderExitCode,
  UsageError,
} from './command';
import { readTextFile } from './read-text-file';

/** Commands are imported on demand, so that each loads only what it needs. */
const COMMANDS: readonly CommandEntry[] = [
  ['list', 'list protocols, lessons and scenarios', () => import('./commands/list')],
  [
    'protocol',
    'describe a protocol’s parameters, properties and results',
    () => import('./commands/protocol'),
  ],
  ['run', 'simulate one run of a scenario', () => import('./commands/run')],
  ['failures', 'show what happens when each node fails', () => import('./commands/failures')],
  ['system', 'print the failure table of a system from “Your system”', () => import('./commands/system')],
  ['verify', 'verify the claims and questions of lessons', () => import('./commands/verify')],
  ['pictures', 'print every frame of a lesson’s pictures', () => import('./commands/pictures')],
  ['puzzles', 'solve, audit and record a lesson’s puzzles', () => import('./commands/puzzles')],
  ['explore', 'model-check a scenario within bounds', () => import('./commands/explore')],
  ['fuzz', 'find and shrink a fault schedule that violates a property', () => import('./commands/fuzz')],
  ['fuzz-report', 'fuzz and model-check every property of scenarios', () => import('./commands/fuzz-report')],
];

const EXIT_CODE_HELP = `
Exit codes:
  0  success
  1  a property, model or claim is violated
  2  invalid input
  3  unknown: a budget ran out, or the input cannot be checked
  5  the command itself failed`;

const defaultEnvironment: Environment = {
  loadContent: async (onlySlug) =>
    (await import('#/course/node/load-content')).loadRawContent(undefined, onlySlug),
  readFile: readTextFile,
  useVerificationCache: false,
};

export interface CliOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: ExitCode;
}

/**
 * Runs one `lab` command. Returns the output instead of printing it, with terminal control characters escaped.
 * Never throws: invalid input exits with 2, and any other error with 5.
 * @param argv The arguments after `lab`.
 * @param toolCommands The commands that side tools add.
 */
export async function runCli(
  argv: readonly string[],
  overrides: Partial<Environment> = {},
  toolCommands: readonly CommandEntry[] = [],
): Promise<CliOutput> {
  let stdout = '';
  let stderr = '';
  let exitCode: ExitCode = ExitCode.ok;

  const program = new Command('lab')
    .description('Run with: npm run -s lab -- <command>')
    .option('--json', 'print JSON')
    .configureHelp({ showGlobalOptions: true })
    .addHelpText('afterAll', EXIT_CODE_HELP)
    .showHelpAfterError('(add --help for usage)')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => {
        stdout += text;
      },
      writeErr: (text) => {
        stderr += text;
      },
    });

  try {
    const operands = findOperands(argv);
    const [commandName, firstOperand] = operands[0] === 'help' ? operands.slice(1) : operands;
    for (const [name, description, load] of [...COMMANDS, ...toolCommands]) {
      const command = program.command(name).description(description);
      if (name !== commandName) continue;
      const { configure } = await load();
      await configure(command, {
        ...defaultEnvironment,
        ...overrides,
        firstOperand,
        print(result) {
          const lines = program.opts().json ? [JSON.stringify(result.json, null, 2)] : result.lines;
          stdout += lines.map((line) => `${line}\n`).join('');
          exitCode = result.exitCode;
        },
        printEarly(lines) {
          if (program.opts().json) return;
          const text = lines.map((line) => `${line.replaceAll('\n', '\\n')}\n`).join('');
          if (overrides.stream) overrides.stream(escapeInvisible(text));
          else stdout += text;
        },
        warn(message) {
          stderr += `${message}\n`;
        },
      });
      rejectRepeatedOptions(command);
    }
    await program.parseAsync(argv.length === 0 ? ['--help'] : argv, { from: 'user' });
  } catch (error) {
    const commanderExitCode = getCommanderExitCode(error);
    const isUsageError = error instanceof UsageError || error instanceof CourseError;
    exitCode = commanderExitCode ?? (isUsageError ? ExitCode.invalidInput : ExitCode.internalError);
    if (commanderExitCode === null)
      stderr += `${isUsageError ? '' : 'The run failed: '}${getErrorMessage(error)}\n`;
  }
  return { stdout: escapeInvisible(stdout), stderr: escapeInvisible(stderr), exitCode };
}

/** Returns the arguments that are neither options nor their values. Only --json and --help take no value. */
function findOperands(argv: readonly string[]): string[] {
  const takesValue = (arg = '') => /^--[^=]+$/.test(arg) && arg !== '--json' && arg !== '--help';
  return argv.filter((arg, i) => !arg.startsWith('-') && !takesValue(argv[i - 1]));
}

/** By default commander keeps the last value of a repeated option, which hides mistakes. */
function rejectRepeatedOptions(command: Command): void {
  for (const option of command.options) {
    const parse = option.parseArg;
    if (parse === collect) continue;
    let isSet = false;
    option.argParser((text, previous: unknown) => {
      if (isSet) throw new InvalidArgumentError('The option is given twice.');
      isSet = true;
      return parse ? parse(text, previous) : text;
    });
  }
}
