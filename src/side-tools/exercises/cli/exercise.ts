/** `lab exercise`: lists the coding exercises, sets one up for an editor, and tests solutions. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import {
  type ConfigureCommand,
  ExitCode,
  formatTable,
  getErrorMessage,
  parseSeed,
  resolveUserPath,
  UsageError,
  withUsageErrors,
} from '#/cli/command';
import { formatSuggestion } from '#/engine/sim';
import type { Exercise } from '../model/exercise';
import { encodeSharedCode } from '../model/link';
import { listCostRows } from '../model/list-cost-rows';
import type { Cost, CostComparison } from '../model/measure-cost';
import { loadExercises } from '../model/node/load-exercises';
import { createSandboxHost } from '../model/node/sandbox-host';
import { createDeclarations, describeFaults, describeTiming, getApiReference } from '../model/node-api';
import { getProperties } from '../model/properties';
import type { TestResult } from '../model/test-program';
import type { ExerciseOutput } from './exercise-output';
import { describeFailingRun, formatFailingRun } from './failing-run';
import { measureSource, testSource } from './test-source';

type FileReport = Extract<ExerciseOutput, { results: unknown }>['results'][number];

interface InitOptions {
  fromSolution?: boolean;
}

const NAME_HELP = 'the exercise’s name; see `lab exercise list`';

export const configure: ConfigureCommand = async (command, { print, printEarly, readFile }) => {
  const folders = await loadExercises();
  function getFolder(name: string) {
    const folder = folders.find(({ slug }) => slug === name);
    if (folder) return folder;
    const suggestion = formatSuggestion(
      name,
      folders.map(({ slug }) => slug),
    );
    throw new UsageError(
      `There is no exercise called ${name}.${suggestion} \`lab exercise list\` shows them all.`,
    );
  }

  const isLaterStage = (name: string) => (getFolder(name).stage ?? 0) > 1;

  function createFiles(name: string, { fromSolution }: InitOptions) {
    if (fromSolution && !isLaterStage(name))
      throw new UsageError('Only a project’s later stages build on a solution. Remove --from-solution.');
    const { starterPath, exercise, path, lesson } = getFolder(name);
    // A later stage's `starterPath` is the solution of the stage before it.
    const firstStage = folders.find((other) => other.lesson === lesson && other.stage === 1);
    const source = readFileSync(
      firstStage && isLaterStage(name) && !fromSolution ? firstStage.starterPath : starterPath,
      'utf8',
    );
    const readme = formatTask(name, exercise) + formatGuide(name, join(path, 'guide.mdx'));
    return { source, declarations: createDeclarations(exercise), readme };
  }

  command
    .command('list')
    .description('list the exercises')
    .action(() => {
      const exercises = folders.map(({ slug, stage, exercise: { title, summary, difficulty } }) => ({
        name: slug,
        level: difficulty ?? `stage ${stage}`,
        title,
        summary,
      }));
      const json: ExerciseOutput = { exercises };
      print({ json, lines: formatTable(exercises.map(Object.values)), exitCode: ExitCode.ok });
    });

  command
    .command('init')
    .description('create a folder with the task, the starter code and type declarations')
    .argument('<name>', NAME_HELP)
    .argument('[folder]', 'where to put the files (default: a new folder with the exercise’s name)')
    .option(
      '--from-solution',
      'for a later stage of a project, start from our solution of the stage before it',
    )
    .action((name: string, folder: string = name, options: InitOptions) => {
      const { source, declarations, readme } = createFiles(name, options);
      const compilerOptions = {
        lib: ['ES2023'],
        types: [],
        module: 'ESNext',
        target: 'ES2023',
        moduleDetection: 'force',
        allowJs: true,
        noEmit: true,
      };
      const files = Object.entries({
        'solution.js': source,
        'faultline.d.ts': declarations,
        'tsconfig.json': `${JSON.stringify({ compilerOptions }, null, 2)}\n`,
        'README.md': readme,
      }).map(([file, text]) => ({ file: resolveUserPath(join(folder, file)), text }));
      const existing = files.find(({ file }) => existsSync(file));
      if (existing)
        throw new UsageError(`${existing.file} exists, so nothing was written. Choose another folder.`);
      withUsageErrors(() => {
        mkdirSync(resolveUserPath(folder), { recursive: true });
        for (const { file, text } of files) writeFileSync(file, text);
      });
      const json: ExerciseOutput = { files: files.map(({ file }) => file) };
      const lines = [
        `Created ${resolveUserPath(folder)}. Read README.md, edit solution.js, and run:`,
        `  npm run -s lab -- exercise test ${name} "${join(folder, 'solution.js')}"`,
      ];
      if (isLaterStage(name) && !options.fromSolution)
        lines.push(
          'This stage builds on the one before it. Copy your code into solution.js, or create another folder with --from-solution to start from ours.',
        );
      print({ json, lines, exitCode: ExitCode.ok });
    });

  command
    .command('test')
    .description('test solutions in the same sandbox as the page')
    .argument('<name>', NAME_HELP)
    .argument('<files...>', 'JavaScript or TypeScript files, each a whole solution')
    .option('--seed <n>', 'selects the random fault schedules', parseSeed, 1)
    .option(
      '--site <url>',
      'the address of Faultline, for links',
      process.env.FAULTLINE_URL ?? 'http://localhost:5173/',
    )
    .action(async (name: string, files: string[], { seed, site }: { seed: number; site: string }) => {
      const folder = getFolder(name);
      const { exercise } = folder;
      const host = await createSandboxHost();
      const pageUrl = `${site.replace(/\/*$/, '/')}exercises/${name}/`;
      const results: FileReport[] = [];
      let reference: Cost | undefined;
      for (const file of files) {
        try {
          const source = readFile(resolveUserPath(file));
          let result = await testSource(host, exercise, source, seed);
          if (result.verdict === 'passed') {
            reference ??= await measureSource(
              host,
              exercise,
              readFileSync(join(folder.path, 'solution.js'), 'utf8'),
            );
            result = { ...result, cost: { ...result.cost, reference } };
          }
          const details =
            result.verdict === 'failed' && (await describeFailingRun(host, exercise, source, result.run));
          results.push({ ...toReport(file, source, result, pageUrl), ...details });
        } catch (error) {
          if (!(error instanceof UsageError)) throw error;
          results.push({ file, verdict: 'unreadable', result: getErrorMessage(error) });
        }
        printEarly(results.slice(-1).flatMap(formatReport));
      }
      const json: ExerciseOutput = { exercise: name, results };
      print({ json, lines: [], exitCode: getBatchExitCode(results) });
    });
};

function toReport(file: string, source: string, result: TestResult, pageUrl: string): FileReport {
  const { verdict } = result;
  if (verdict === 'passed') {
    const schedules = Object.values(result.schedules).reduce((sum, count) => sum + count, 1);
    return {
      file,
      verdict,
      schedules,
      cost: result.cost,
      result: `Every property held in ${schedules} runs. That is not a proof.`,
    };
  }
  const report = {
    file,
    verdict,
    result: result.sentence,
    ...(result.line !== null && { line: result.line }),
  };
  if (verdict !== 'failed') return report;
  const fragment = encodeSharedCode({ source, run: result.run });
  return {
    ...report,
    property: result.property,
    foundWith: result.schedule,
    schedules: result.passed,
    ...(fragment && { link: pageUrl + fragment }),
  };
}

const formatCost = (cost: CostComparison): string[] =>
  listCostRows(cost).map(
    ({ label, own, reference }) => `  ${label}: ${own.text}${reference ? ` (ours: ${reference.text})` : ''}`,
  );

const formatReport = ({
  file,
  verdict,
  result,
  line,
  property,
  foundWith,
  link,
  cost,
  ...run
}: FileReport): string[] => [
  `${file}${line ? `:${line}` : ''}: ${verdict}. ${result}`,
  ...(cost ? formatCost(cost) : []),
  ...(property ? [`  That breaks “${property}”. It was first found with ${foundWith}.`] : []),
  ...formatFailingRun(run).map((text) => `  ${text}`),
  ...(link ? [`  Watch it: ${link}`] : []),
];

function getBatchExitCode(results: readonly FileReport[]): ExitCode {
  if (results.some(({ verdict }) => verdict === 'unreadable')) return ExitCode.invalidInput;
  if (results.some(({ verdict }) => verdict === 'failed' || verdict === 'error')) return ExitCode.violated;
  return results.some(({ verdict }) => verdict === 'unknown') ? ExitCode.unknown : ExitCode.ok;
}

function formatTask(name: string, exercise: Exercise): string {
  const { safety, liveness } = getProperties(exercise);
  const { specific, general } = getApiReference(exercise);
  const sections = [
    `# ${exercise.title}`,
    ...exercise.task,
    '## What must hold',
    [...safety, ...liveness]
      .map(([property, { description }]) => `- **${property}.** ${description}`)
      .join('\n'),
    '## What can go wrong',
    describeFaults(exercise),
    describeTiming(exercise),
    '## What you can use',
    'Your file runs on every node that Faultline doesn’t run itself. A crash loses its variables, keeps the disk, and runs the file again.',
    [...specific, ...general].map(({ usage, description }) => `- \`${usage}\`: ${description}`).join('\n'),
    '## Testing',
    `In Faultline’s folder, run \`npm run -s lab -- exercise test ${name} <path of solution.js>\`.`,
  ];
  return `${sections.join('\n\n')}\n`;
}

/** Returns a stage's guide as a section of Markdown, or '' if there is no such file. */
function formatGuide(name: string, path: string): string {
  if (!existsSync(path)) return '';
  const text = readFileSync(path, 'utf8')
    .replace(/^<Picture .*\/>$/gm, '*(Picture)*')
    .replace(/\[([^\]]+)\]\(\/[^)]*\)/g, '$1')
    .replace(/^#/gm, '##');
  return `\n## Guide\n\nThe pictures are on Faultline’s page \`/exercises/${name}/\`, under Guide.\n\n${text}`;
}
