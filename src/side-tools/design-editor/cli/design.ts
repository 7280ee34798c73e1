/**
 * `lab design`: lists the problems of a design made of cards, in the editor's words. Exits with 1 if a promise
 * breaks, otherwise with 4 if a problem isn't minor, and otherwise with 3 if the design is too large.
 */

import {
  type ConfigureCommand,
  ExitCode,
  formatTable,
  integerBetween,
  resolveUserPath,
  UsageError,
} from '#/cli/command';
import { compileDesign } from '#/engine/designs/compile-design';
import { describeRun } from '#/engine/designs/describe-run';
import { formatProperty } from '#/engine/designs/format-design';
import { parseDesign } from '#/engine/designs/parse-design';
import type { Program } from '#/engine/designs/program';
import { DesignError } from '#/engine/designs/schema';
import { DEFAULT_MAX_FAILURES, finishSearch } from '#/engine/designs/search/check-design';
import { formatPlace } from '#/engine/designs/verdict/coverage';
import { createValueFormat } from '#/engine/designs/verdict/explainer';
import { FAILURE_COLUMNS, formatCell } from '#/engine/designs/verdict/failure-table';
import { type DesignVerdict, judgeDesign } from '#/engine/designs/verdict/judge-design';
import type { Story } from '#/engine/designs/verdict/problems';
import { formatCount } from '#/engine/text';
import { formatCauseLabel, formatEnding, listDetails } from '../model/format-problem';
import type { DesignOutput } from './design-output';

const EXIT_CODES: Readonly<Record<DesignVerdict['status'], ExitCode>> = {
  breaks: ExitCode.violated,
  'has problems': ExitCode.otherProblems,
  'too large': ExitCode.unknown,
  'no problem found': ExitCode.ok,
  holds: ExitCode.ok,
};

export const configure: ConfigureCommand = (command, context) => {
  command
    .argument('<file>', 'a design in JSON; src/engine/designs/README.md describes the format')
    .option('--faults <n>', 'the most failures in one run', integerBetween(0, 9), DEFAULT_MAX_FAILURES)
    .action((file: string, { faults }: { faults: number }) => {
      const program = compileFile(file, context.readFile(resolveUserPath(file)));
      const json = toJson(program, finishSearch(judgeDesign(program, { maxFailures: faults })));
      context.print({ json, lines: formatOutput(json), exitCode: EXIT_CODES[json.verdict] });
    });
};

function compileFile(file: string, text: string): Program {
  try {
    return compileDesign(parseDesign(text));
  } catch (error) {
    if (error instanceof DesignError)
      throw new UsageError(`${file}: ${error.message.replaceAll('\n', '\\n')}`);
    throw error;
  }
}

function toJson(program: Program, verdict: DesignVerdict): DesignOutput {
  const { report, problems } = verdict;
  const formatValue = createValueFormat(program);
  const listSteps = ({ moves }: Story) =>
    describeRun(program, moves, formatValue).events.map(({ text, failure }) => ({ text, failure }));
  return {
    verdict: verdict.status,
    headline: verdict.headline,
    caveats: [...verdict.caveats],
    promises: program.design.promises.map(formatProperty),
    goodDays: verdict.goodDays.map((day) => `${day.title}: ${formatEnding(day)}`),
    problems: problems.map((problem) => ({
      title: problem.title,
      severity: problem.severity,
      failures: problem.failures,
      details: Object.fromEntries(listDetails(problem)),
      story: listSteps(problem),
      otherCauses: problem.otherStories.map((story) => ({ reason: story.reason, story: listSteps(story) })),
      sites: problem.siteStories.map(({ site }) => ({ place: formatPlace(site.place), failure: site.kind })),
    })),
    table: verdict.table.map(({ part, cells }) => ({
      part,
      cells: Object.fromEntries(cells.map((cell, i) => [FAILURE_COLUMNS[i], formatCell(cell, problems)])),
    })),
    maxFailures: report.maxFailures,
    searchedFailures: report.searchedFailures,
    states: report.stateCount,
    sampledRuns: report.sampleCount,
    coverage: [...verdict.coverage],
  };
}

const indent = (lines: readonly string[]) => lines.map((line) => `  ${line}`);

function formatProblem(
  { title, severity, details, story, otherCauses, sites }: DesignOutput['problems'][number],
  index: number,
): string[] {
  const formatSteps = (steps: typeof story) =>
    steps.map(
      ({ text, failure }, i) => `${String(i + 1).padStart(3)}. ${failure ? `[${failure}] ` : ''}${text}`,
    );
  const places = [...new Set(sites.map(({ place }) => place))].sort().map((place) => {
    const failures = sites.filter((site) => site.place === place).map(({ failure }) => failure);
    return `${place}: ${failures.join(', ')}`;
  });
  return [
    `Problem ${index + 1}${severity === 'minor' ? ' (minor)' : ''}: ${title}`,
    ...indent([
      ...Object.entries(details).map(([label, text]) => `${label}: ${text}`),
      ...formatSteps(story),
      ...otherCauses.flatMap((cause, i) => [
        `${formatCauseLabel(i)}: ${cause.reason}`,
        ...formatSteps(cause.story),
      ]),
      ...(places.length > 0 ? ['Where one failure is enough (a crash comes just before its card):'] : []),
      ...indent(places),
    ]),
  ];
}

function formatOutput(output: DesignOutput): string[] {
  const { headline, caveats, promises, goodDays, problems, table, coverage, states } = output;
  const rows = table.map(({ part, cells }) => [part, ...Object.values(cells)]);
  const sections = [
    [headline, ...caveats],
    [...promises.map((promise) => `Promise: ${promise}`), ...goodDays],
    ...problems.map(formatProblem),
    rows.length > 0 ? formatTable([['Part', ...FAILURE_COLUMNS], ...rows]) : [],
    [`Searched ${formatCount(states, 'state')}.`, ...indent(coverage)],
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .flatMap((lines, i) => (i === 0 ? lines : ['', ...lines]));
}
