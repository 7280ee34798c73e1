/** Types and helpers shared by all commands. Every command loads this module, so keep its imports light. */

import { type Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import type { RawContent } from '#/course/parse-content';
import { getErrorMessage } from '#/engine/text';

export const ExitCode = {
  ok: 0,
  /** A property, model or claim does not hold. */
  violated: 1,
  invalidInput: 2,
  /** A budget or bound was reached before there was a verdict. */
  unknown: 3,
  /** The command itself has failed, so there is no verdict. */
  internalError: 5,
} as const;
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

export interface CommandResult {
  /** Printed with `--json`. */
  readonly json: unknown;
  /** Printed without `--json`. */
  readonly lines: readonly string[];
  readonly exitCode: ExitCode;
}

/** The CLI's access to the file system, which tests replace. */
export interface Environment {
  /** @param onlySlug Allows leaving out the other lessons, if the course has this one. */
  readonly loadContent: (onlySlug?: string) => Promise<RawContent>;
  /** @throws {UsageError} If the file cannot be read. */
  readonly readFile: (path: string) => string;
  readonly useVerificationCache: boolean;
  /** Writes to stdout at once. Without it, early lines are returned with the rest of the output. */
  readonly stream?: (text: string) => void;
}

export interface CommandContext extends Environment {
  /** The command's first operand. It is available before parsing, because it decides which knob options exist. */
  readonly firstOperand: string | undefined;
  readonly print: (result: CommandResult) => void;
  /** Prints lines before the result, unless `--json` is set. Escapes line breaks in them, which could forge a line. */
  readonly printEarly: (lines: readonly string[]) => void;
  /** Writes a line to stderr. */
  readonly warn: (message: string) => void;
}

/** Adds a command's arguments, options and action. */
export type ConfigureCommand = (command: Command, context: CommandContext) => void | Promise<void>;

export type CommandEntry = readonly [
  name: string,
  description: string,
  load: () => Promise<{ readonly configure: ConfigureCommand }>,
];

/** Invalid input. The CLI prints the message and exits with 2. */
export class UsageError extends Error {}

/** Runs `action` and rethrows any error as a UsageError. For library calls that validate the user's input. */
export function withUsageErrors<T>(action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new UsageError(getErrorMessage(error));
  }
}

/** Returns the exit code for an error that commander threw after printing help or a usage error, or null. */
export function getCommanderExitCode(error: unknown): ExitCode | null {
  if (!(error instanceof CommanderError)) return null;
  return error.exitCode === 0 ? ExitCode.ok : ExitCode.invalidInput;
}

/** A violation takes precedence over an unknown result. */
export function getExitCode(isViolated: boolean, isUnknown = false): ExitCode {
  if (isViolated) return ExitCode.violated;
  return isUnknown ? ExitCode.unknown : ExitCode.ok;
}

/** Creates an option parser for an integer from `min` to `max`, inclusive. */
export const integerBetween = (min: number, max: number) => (text: string) => {
  const value = Number(text);
  if (text.trim() !== '' && Number.isInteger(value) && value >= min && value <= max) return value;
  throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
};

export const parseSeed = integerBetween(0, 2 ** 32 - 1);

export function parseSwitch(text: string): boolean {
  if (text === 'on' || text === 'true') return true;
  if (text === 'off' || text === 'false') return false;
  throw new InvalidArgumentError('Expected on or off.');
}

export interface Shard {
  /** 1-based. */
  readonly index: number;
  readonly count: number;
}

const MAX_SHARDS = 64;

export const createShardOption = () =>
  new Option('--shard <I/N>', 'run only the Ith of N parts, to share the work between processes').argParser(
    (text): Shard => {
      const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
      if (index >= 1 && index <= count && count <= MAX_SHARDS) return { index, count };
      throw new InvalidArgumentError(`Expected I/N with 1 <= I <= N <= ${MAX_SHARDS}.`);
    },
  );

/** Returns every Nth item, starting at the Ith. Returns all items if there is no shard. */
export const selectShard = <T>(items: readonly T[], shard: Shard | undefined): readonly T[] =>
  shard ? items.filter((_, i) => i % shard.count === shard.index - 1) : items;

/** Aligns rows into columns, separated by two spaces. The last column is not padded. */
export function formatTable(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => (row[i] ?? '').length)));
  return rows.map((row) =>
    row.map((cell, i) => (i === row.length - 1 ? cell : cell.padEnd((widths[i] ?? 0) + 2))).join(''),
  );
}

export const mapValues = <T, U>(
  record: Readonly<Record<string, T>>,
  transform: (value: T, key: string) => U,
): Record<string, U> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, transform(value, key)]));

/** The parser of an option that may be repeated. */
export const collect = (value: string, previous: readonly string[]): string[] => [...previous, value];
