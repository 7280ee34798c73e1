/** `lab puzzles`: solves and audits a lesson's puzzles, or plays one. Exits with 1 if a puzzle has a problem. */

import { writeFileSync } from 'node:fs';
import { Option } from 'commander';
import { auditBrief } from '#/course/cards/briefs/audit-brief';
import { listArrangements, solveBrief } from '#/course/cards/briefs/solve-brief';
import { formatBrief } from '#/course/node/golden/format-brief';
import { formatLive } from '#/course/node/golden/format-puzzle';
import { readPlays, recordPuzzleGolden } from '#/course/node/golden/puzzle-golden';
import { projectRoot } from '#/course/node/load-content';
import { readCourse } from '#/course/node/read-course';
import { getSolutionsPath, readPuzzles } from '#/course/node/read-puzzles';
import { auditBreak, type CasePlays, measureRandomPlay } from '#/course/puzzles/audit-break';
import { auditDefend } from '#/course/puzzles/audit-defend';
import { auditLive } from '#/course/puzzles/audit-live';
import { findOutlook, startBreak } from '#/course/puzzles/break';
import { computeSolution } from '#/course/puzzles/compute-solution';
import { listDefences } from '#/course/puzzles/defend';
import { describeMoves } from '#/course/puzzles/describe-play';
import { findAttack } from '#/course/puzzles/find-attack';
import type { Sweep } from '#/course/puzzles/list-tries';
import { getLiveResult, judgeTry, readTry } from '#/course/puzzles/live';
import { getTrialOutcome, judgeDay } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import { getTrialResults, type LoadedPuzzle, type Solution } from '#/course/puzzles/solution';
import type {
  BreakPuzzle,
  Brief,
  DefendPuzzle,
  LivePuzzle,
  Puzzle,
  SimulatedPuzzle,
} from '#/course/schema/puzzle';
import { verifyBrief } from '#/course/verify/brief';
import { verifyPuzzle, verifyPuzzleRules } from '#/course/verify/puzzle';
import { findDuplicates } from '#/engine/analysis/validate-scenario';
import { canonicalJson, SimulationError } from '#/engine/sim';
import { formatPercent, formatTime } from '#/engine/text';
import { loadProtocol } from '#/protocols/load-protocol';
import { type ConfigureCommand, getExitCode, UsageError } from '../command';
import { createNotFoundError } from '../scenario-options';

interface Report {
  readonly lines: readonly string[];
  readonly problems: readonly string[];
  readonly solution?: Solution;
  readonly plays?: CasePlays | undefined;
}

interface Options {
  readonly record?: true;
  readonly all?: true;
  readonly moves?: string;
}

const formatPlay = (play: Play): readonly string[] =>
  describeMoves(play).map(({ outcome }, i) => `    ${play.moveIds[i]}: ${outcome}`);

function reportBreak(loaded: LoadedPuzzle<BreakPuzzle>): Report {
  const { puzzle, module, solution } = loaded;
  const { randomWinRate, maxPiles } = measureRandomPlay(loaded);
  const { states, randomClickRate, fix, examples, problems, plays } = auditBreak(loaded);
  const lines = [
    `  Par ${solution.moves.length}, ${states} positions, up to ${maxPiles} piles. Random play wins ${formatPercent(randomWinRate)}.`,
    ...(randomClickRate === null ? [] : [`  40 random clicks win ${formatPercent(randomClickRate)}.`]),
    ...(fix ? [`  With the fix: ${fix.outcome}, ${fix.states} positions.`] : []),
    ...formatPlay(startBreak(puzzle, module).replay(solution.moves)),
    ...[...examples].flatMap(([text, plays]) => [
      `  “${text}”`,
      ...[...new Set([plays[0], plays[plays.length >> 1], plays.at(-1)])].map(
        (play) => `    ${play?.moveIds.join(', ')}`,
      ),
    ]),
  ];
  return { lines, problems, plays };
}

function reportDefend(loaded: LoadedPuzzle<DefendPuzzle>): Report {
  const { puzzle, module, solution } = loaded;
  const lines = listDefences(puzzle).flatMap((defence) =>
    puzzle.trials.flatMap((trial, i) => {
      const { holds, text, moves, states } = getTrialResults(solution, defence.id)[i] ?? {};
      const attack = findAttack(loaded, defence, i);
      const judge = attack?.createJudge() ?? judgeDay(puzzle, module, defence, trial);
      const { status, text: headline } = getTrialOutcome(puzzle, trial, judge);
      return [
        `  ${defence.id}, ${trial.title}: ${holds ? 'holds' : 'fails'}${states ? ` in ${states} positions` : ''}. ${text}`,
        ...(moves && attack ? formatPlay(attack) : []),
        `    Outcome, ${status}: ${headline}`,
      ];
    }),
  );
  return { lines, problems: auditDefend(loaded) };
}

function reportLive(loaded: LoadedPuzzle<LivePuzzle>, sweep: Sweep, recorded?: CasePlays): Report {
  const { problems, tries, wins, unexplained, plays } = auditLive(loaded, sweep, recorded);
  const summary = `${wins} of ${tries} tries win, and ${unexplained} have no reason.`;
  return { lines: [summary, ...formatLive(loaded, plays)].map((line) => `  ${line}`), problems, plays };
}

function reportAudit(
  { puzzle, module, solution }: LoadedPuzzle<SimulatedPuzzle>,
  sweep: Sweep,
  recorded?: CasePlays,
): Report {
  switch (puzzle.kind) {
    case 'live':
      return reportLive({ puzzle, module, solution }, sweep, recorded);
    case 'break':
      return reportBreak({ puzzle, module, solution });
    case 'defend':
      return reportDefend({ puzzle, module, solution });
  }
}

function reportBrief(brief: Brief): Report {
  const solution = solveBrief(brief);
  const { verdict, detail } = verifyBrief(brief, solution);
  const { problems, examples } = auditBrief(brief, solution);
  const lines = [
    `${solution.holding?.length} of ${listArrangements(brief).length} designs hold.`,
    ...formatBrief(brief, solution),
    '## Reasons',
    ...examples.map(({ design, text }) => `  ${design}: ${text}`),
  ];
  return {
    lines: lines.map((line) => `  ${line}`),
    solution,
    problems: verdict === 'passed' ? problems : [detail, ...problems],
  };
}

async function reportPuzzle(puzzle: Puzzle, sweep: Sweep, recorded?: CasePlays): Promise<Report> {
  if (puzzle.kind === 'brief') return reportBrief(puzzle);
  const module = await loadProtocol(puzzle.scenario.protocol);
  const rules = verifyPuzzleRules(puzzle, module);
  if (rules.verdict !== 'passed') return { lines: [], problems: [rules.detail] };
  try {
    const solution = computeSolution(puzzle, module);
    const { verdict, detail } = verifyPuzzle(puzzle, module, solution);
    const { lines, problems, plays } = reportAudit({ puzzle, module, solution }, sweep, recorded);
    return { lines, solution, plays, problems: verdict === 'passed' ? problems : [detail, ...problems] };
  } catch (error) {
    if (error instanceof SimulationError) return { lines: [], problems: [error.message] };
    throw error;
  }
}

const splitMoves = (list: string) => list.split(',').flatMap((id) => id.trim() || []);

async function reportTry(system: LivePuzzle, list: string): Promise<Report> {
  const module = await loadProtocol(system.scenario.protocol);
  const { moves, invalidIds } = readTry(system, module, splitMoves(list));
  if (invalidIds.length > 0)
    return {
      lines: [],
      problems: [`“${invalidIds[0]}” isn’t on offer. Spell moves as the audit prints them.`],
    };
  const judge = judgeTry(system, module, moves);
  const { isWon, outcome, reason } = getLiveResult(system, judge);
  const numbers = JSON.stringify(judge.getResult().numbers);
  return {
    lines: [`  ${isWon ? 'win' : 'miss'}: ${outcome.text} > ${reason}`, `  ${numbers}`],
    problems: [],
  };
}

async function reportPosition(puzzle: Puzzle, moves: string): Promise<Report> {
  const ids = splitMoves(moves);
  if (puzzle.kind === 'live') return reportTry(puzzle, moves);
  if (puzzle.kind !== 'break') return { lines: [], problems: ['Only a Live puzzle or a Break has moves.'] };
  const play = startBreak(puzzle, await loadProtocol(puzzle.scenario.protocol)).replay(ids);
  const lines = [
    ...formatPlay(play),
    `  At ${formatTime(play.view.at)}: ${JSON.stringify(findOutlook(puzzle, play))}`,
    ...play.view.nodes.map(
      ({ id, status, state, durable, timers }) =>
        `  ${id}: ${JSON.stringify({ status, state, durable, timers })}`,
    ),
    `  Next: ${play.network
      .listMoves(play.position)
      .map(({ id }) => id)
      .join(', ')}`,
  ];
  return { lines, problems: [] };
}

export const configure: ConfigureCommand = (command, context) => {
  command
    .argument('<lesson>', 'a lesson’s slug')
    .argument('[puzzle]', 'a puzzle’s id (default: all of the lesson)')
    .option('--record', 'write the lesson’s solutions.json, tests/plays.json and tests/puzzles.txt')
    .addOption(
      new Option('--all', 'sweep every span of every fault, instead of a sample').conflicts('record'),
    )
    .option('--moves <list>', 'play these moves, separated by commas, and print the position')
    .action(async (lesson: string, id: string | undefined, options: Options) => {
      const { slugs } = readCourse(projectRoot);
      if (!slugs.includes(lesson)) throw createNotFoundError('lesson', lesson, slugs);
      const all = await readPuzzles(projectRoot, lesson);
      const [duplicate] = findDuplicates(
        'puzzles',
        all.map(({ puzzle }) => puzzle.id),
      );
      if (duplicate) throw new UsageError(`${duplicate} Give the newer one another id.`);
      const solutions = Object.fromEntries(all.map(({ puzzle, solution }) => [puzzle.id, solution]));
      const ids = Object.keys(solutions);
      if (id !== undefined && !ids.includes(id)) throw createNotFoundError('puzzle', id, ids);

      const recorded = readPlays(projectRoot, lesson);
      const plays: Record<string, CasePlays | undefined> = {};
      const reports: (Report & { readonly id: string })[] = [];
      let hasInvalidPuzzle = false;
      for (const { puzzle, solution } of all.filter((entry) => (id ?? entry.puzzle.id) === entry.puzzle.id)) {
        const report = await (options.moves === undefined
          ? reportPuzzle(puzzle, options.all ? 'all' : 'sample', recorded[puzzle.id])
          : reportPosition(puzzle, options.moves));
        solutions[puzzle.id] = report.solution ?? solution;
        hasInvalidPuzzle ||= !report.solution && report.problems.length > 0;
        plays[puzzle.id] = report.plays;
        const isStale = !options.record && canonicalJson(solutions[puzzle.id]) !== canonicalJson(solution);
        const problems = [
          ...report.problems,
          ...(isStale ? ['Its solution is missing or out of date. Add --record.'] : []),
        ];
        reports.push({ id: puzzle.id, lines: report.lines, problems });
      }
      if (options.record && all.length > 0) {
        writeFileSync(getSolutionsPath(projectRoot, lesson), `${JSON.stringify(solutions, null, 2)}\n`);
        // The golden file plays every puzzle, so an invalid one would only fail a second time.
        if (!hasInvalidPuzzle)
          await recordPuzzleGolden(projectRoot, lesson, plays).catch((error) => {
            if (!(error instanceof SimulationError)) throw error;
            reports.push({ id: 'tests/puzzles.txt', lines: [], problems: [error.message] });
          });
      }
      context.print({
        json: reports,
        lines:
          all.length === 0
            ? [`There is no lessons/${lesson}/puzzles.ts.`]
            : reports.flatMap((report) => [
                report.id,
                ...report.lines,
                ...report.problems.map((text) => `  FAILED: ${text}`),
              ]),
        exitCode: getExitCode(
          reports.some(({ problems }) => problems.length > 0),
          false,
        ),
      });
    });
};
