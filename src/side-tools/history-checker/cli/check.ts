/**
 * `lab check`: checks the histories in files against consistency models.
 * Exits with 2 if a file cannot be read, otherwise with 1 if a model is violated, otherwise with 3 if a result is
 * unknown or no model applied. An unreadable file does not stop the others from being checked.
 */

import { InvalidArgumentError, Option } from 'commander';
import {
  type ConfigureCommand,
  type Environment,
  ExitCode,
  formatTable,
  getExitCode,
  integerBetween,
  UsageError,
} from '#/cli/command';
import {
  type Budget,
  type CheckResult,
  type HistoryOperation,
  type ModelName,
  modelNames,
  type ObjectName,
  objectNames,
} from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { checkRecordedHistory } from '../model/check-recorded-history';
import { parseInput } from '../model/parse-input';
import {
  casModes,
  failureModes,
  getWarnings,
  keyModes,
  lockModes,
  nilModes,
  orderModes,
  overlapModes,
  type ParseChoice,
  type ParseOptions,
  type ParseRemark,
} from '../model/parse-options';
import type { ParsedHistory } from '../model/validate-history';
import type { CheckOutput } from './check-output';

interface CheckOptions extends Omit<ParseOptions, 'object' | 'initial'> {
  readonly dataType?: ObjectName;
  readonly models?: readonly ModelName[];
  readonly initial?: string;
  readonly steps?: number;
  readonly megabytes?: number;
}

/** The output for one history or unreadable file. */
interface Report {
  readonly json: CheckOutput[number];
  readonly lines: readonly string[];
}

export const configure: ConfigureCommand = (command, { readFile, print, warn }) => {
  command
    .argument('<files...>', 'histories as JSON, EDN, Jepsen logs, or lines such as "P1: W(x)1 R(y)0"')
    .addOption(new Option('--data-type <type>', 'the data type (default: inferred)').choices(objectNames))
    .option(
      '--models <a,b>',
      `consistency models (default: all that apply): ${modelNames.join(', ')}`,
      parseModels,
    )
    .option(
      '--initial <value>',
      'the initial value, as JSON or a plain string; {"x":9,"y":4} sets one per key',
    )
    .addOption(new Option('--keys <mode>', 'whether values are [key value] pairs').choices(keyModes))
    .addOption(new Option('--nil <mode>', 'what a read of nil means').choices(nilModes))
    .addOption(new Option('--cas <mode>', 'what a failed compare-and-set means').choices(casModes))
    .addOption(
      new Option('--order <mode>', 'what orders events whose index and time disagree').choices(orderModes),
    )
    .addOption(
      new Option('--overlap <mode>', 'whether operations without a start overlap').choices(overlapModes),
    )
    .addOption(
      new Option(
        '--lock <mode>',
        'strict: only the holder may release, and a free lock is never refused',
      ).choices(lockModes),
    )
    .addOption(new Option('--failures <mode>', 'what a failed read or removal means').choices(failureModes))
    .option('--ignore <a,b>', 'fields that don’t matter', (text) => text.split(','))
    .option('--steps <n>', 'the search budget', integerBetween(1, 1_000_000_000_000))
    .option('--megabytes <n>', 'the memory budget', integerBetween(1, 4096))
    .action((files: string[], options: CheckOptions) => {
      const reports = files.flatMap((file) => checkFile(file, options, readFile));
      const json = reports.map((report) => report.json);
      const errors = json.flatMap(({ error }) => error ?? []);
      for (const error of errors) warn(error);

      const verdicts = json.flatMap(({ results }) => Object.values(results).map(({ verdict }) => verdict));
      const isUnknown =
        verdicts.includes('unknown') ||
        json.some(({ results }) =>
          Object.values(results).every(({ verdict }) => verdict === 'not-applicable'),
        );
      print({
        json,
        lines: reports.flatMap(({ lines }) => lines),
        exitCode:
          errors.length > 0 ? ExitCode.invalidInput : getExitCode(verdicts.includes('violated'), isUnknown),
      });
    });
};

/** Returns the named models from strongest to weakest, whatever their order in `text`. */
function parseModels(text: string): readonly ModelName[] {
  const names = text.split(',').map((name) => name.trim());
  if (names.some((name) => !modelNames.some((model) => model === name))) {
    throw new InvalidArgumentError(`Allowed choices are ${modelNames.join(', ')}.`);
  }
  return modelNames.filter((model) => names.includes(model));
}

/** Falls back to a string, so that `--initial a` needs no quotes. */
function parseInitialValue(text: string): Json {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function checkFile(file: string, options: CheckOptions, readFile: Environment['readFile']): Report[] {
  const reportError = (error: string): Report[] => [{ json: { name: file, results: {}, error }, lines: [] }];
  let text: string;
  try {
    text = readFile(file);
  } catch (error) {
    if (error instanceof UsageError) return reportError(error.message);
    throw error;
  }

  const { dataType, initial, models, steps, megabytes, ...modes } = options;
  const parseOptions: ParseOptions = {
    ...(dataType && { object: dataType }),
    ...(initial !== undefined && { initial: parseInitialValue(initial) }),
    ...modes,
  };
  const input = parseInput(text, { name: file, ...parseOptions });
  if (input.ok) return input.histories.map((history) => reportHistory(history, options));

  const hints = (input.choices ?? []).map((choice) => `  ${formatChoice(choice)}`);
  if (!input.isUnsupported) {
    const example = `  A history that the checker can read:\n${input.example?.replace(/^/gm, '    ')}`;
    return reportError(
      [`${file}:${input.line}:${input.column}: ${input.reason}`, ...hints, example].join('\n'),
    );
  }
  const json = { name: file, results: {}, notChecked: input.reason };
  return [{ json, lines: [`${file}: not checked`, `  ${input.reason}`, ...hints, ''] }];
}

const DATA_TYPE_SOURCES: Readonly<Record<ParsedHistory['objectSource'], string>> = {
  options: 'set by --data-type',
  file: 'declared in the file',
  operations: 'inferred from the operations; override with --data-type',
};

function reportHistory(
  { history, object, objectSource, remarks }: ParsedHistory,
  { models, steps, megabytes }: CheckOptions,
): Report {
  const budget: Partial<Budget> = {
    ...(steps !== undefined && { steps }),
    ...(megabytes !== undefined && { bytes: megabytes * 1024 * 1024 }),
  };
  const results = (models ?? modelNames)
    .map((model) => [model, checkRecordedHistory(history, object, model, { budget })] as const)
    .filter(([, { verdict }]) => models !== undefined || verdict !== 'not-applicable');

  const { name, initial, operations } = history;
  const warnings = getWarnings(remarks);
  const toJson = ({ verdict, reason, operations: indices }: CheckResult) => ({
    verdict,
    reason,
    operations: [...indices],
    lines: indices.flatMap((index) => operations[index]?.line ?? []),
    ...(warnings.length > 0 && { warnings: [...warnings] }),
  });
  const verdictRows = formatTable(
    results.map(([model, { verdict, reason }]) => [
      `  ${model}`,
      `${verdict === 'violated' ? 'VIOLATED' : verdict}${warnings.length > 0 && verdict !== 'not-applicable' ? ' (see warning)' : ''}`,
      reason,
    ]),
  );
  const warningLines = remarks
    .filter(({ isWarning }) => isWarning)
    .map((remark) => `    Warning: ${formatRemark(remark)}`);
  const size = formatCount(operations.length, 'operation');
  return {
    json: {
      name,
      results: Object.fromEntries(results.map(([model, result]) => [model, toJson(result)])),
      ...(remarks.length > 0 && { remarks: remarks.map(({ text }) => text) }),
    },
    lines: [
      `${name}: ${size} on a ${object} (${DATA_TYPE_SOURCES[objectSource]}), initially ${JSON.stringify(initial)}`,
      ...remarks.filter(({ isWarning }) => !isWarning).map((remark) => `  ${formatRemark(remark)}`),
      ...results.flatMap(([, result], i) => [
        verdictRows[i] ?? '',
        ...(i === 0 ? warningLines : []),
        ...formatOperations(operations, result.operations),
      ]),
      '',
    ],
  };
}

const formatRemark = ({ text, choice }: ParseRemark): string =>
  choice ? `${text} ${formatChoice(choice)}` : text;

/** Formats an alternative way to parse the file, with the options that select it. */
function formatChoice({ label, options }: ParseChoice): string {
  const flags = Object.entries(options).map(
    ([name, value]) =>
      `--${name === 'object' ? 'data-type' : name} ${/^[\w,.-]*$/.test(String(value)) ? value : `'${String(value).replaceAll("'", '')}'`}`,
  );
  return `${label}: ${flags.join(' ')}`;
}

function formatOperations(
  operations: readonly HistoryOperation[],
  indices: readonly number[],
): readonly string[] {
  return formatTable(
    indices.map((index) => {
      const { line, process, type, key, value, result, start, end } = operations[index] as HistoryOperation;
      const args = `${key === undefined ? '' : `${key}, `}${value === undefined ? '?' : JSON.stringify(value)}`;
      return [
        `      ${line === undefined ? `ops[${index}]` : `line ${line}`}`,
        process,
        `${type}(${args})${result === undefined ? '' : `: ${JSON.stringify(result)}`}`,
        `from ${start} to ${end ?? 'unknown'}`,
      ];
    }),
  );
}
