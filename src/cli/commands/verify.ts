/** `lab verify`: verifies lessons against the simulator. Exits with 1 on a failure, and with 3 if a budget ran out. */

import process from 'node:process';
import { type BlindResult, scoreBlindStrategies, summarizeStrategy } from '#/course/grading/blind-strategies';
import type { RawLesson } from '#/course/parse-content';
import { lessonData } from '#/course/schema/lesson';
import { verifyPuzzleIds } from '#/course/verify/lesson-puzzles';
import { ScenarioRunner } from '#/course/verify/scenario-runner';
import type { ItemVerdict } from '#/course/verify/verdict';
import { pickWorstOutcome } from '#/course/verify/worst-outcome';
import { formatPercent } from '#/engine/text';
import {
  type ConfigureCommand,
  createShardOption,
  formatTable,
  getExitCode,
  type Shard,
  selectShard,
} from '../command';
import { projectRoot } from '../load-content';
import { createNotFoundError, getProtocol } from '../scenario-options';
import { createVerificationCache, disabledCache, type VerificationCache } from '../verification-cache';
import { verifyRawLesson } from '../verify-lesson';

export const configure: ConfigureCommand = (command, context) => {
  command
    .argument('[lesson]', 'a lesson’s slug (default: all lessons)')
    .option('--questions', 'verify only the questions, and score the ways of answering them blindly')
    .addOption(createShardOption())
    .action(async (slug: string | undefined, { shard, questions }: { shard?: Shard; questions?: true }) => {
      // The lessons are not validated here, so that an invalid lesson gets a failed verdict instead of a warning.
      const { lessons } = await context.loadContent(questions && slug);
      const slugs = lessons.map((lesson) => lesson.slug);
      if (slug !== undefined && !slugs.includes(slug)) throw createNotFoundError('lesson', slug, slugs);
      const selected = lessons.filter((lesson) => slug === undefined || lesson.slug === slug);

      const cache = context.useVerificationCache ? createVerificationCache(projectRoot) : disabledCache;
      const verdicts: ItemVerdict[] = [];
      for (const lesson of selectShard(selected, shard)) {
        if (questions) verdicts.push(...(await verifyRawLesson(lesson, ['prediction', 'quiz'])));
        else verdicts.push(...(cache.get(lesson) ?? (await verifyAndCache(lesson, cache))));
        verdicts.push(...verifyPuzzleIds(lesson, lessons));
      }

      const count = (status: ItemVerdict['verdict']) =>
        verdicts.filter(({ verdict }) => verdict === status).length;
      const rows = verdicts.map(({ verdict, lesson, kind, id, detail }) => [
        verdict === 'failed' ? 'FAILED' : verdict,
        lesson,
        `${kind} ${id}`,
        detail,
      ]);
      context.print({
        json: verdicts,
        lines: [
          ...formatTable(rows),
          ...(questions ? await formatBlindScores(selected, verdicts) : []),
          `${count('passed')} passed, ${count('failed')} failed, ${count('unknown')} unknown.`,
        ],
        exitCode: getExitCode(count('failed') > 0, count('unknown') > 0),
      });
    });
};

/** Scores the blind strategies over all valid lessons. For a single lesson, also names the questions that they solve. */
async function formatBlindScores(
  lessons: readonly RawLesson[],
  verdicts: readonly ItemVerdict[],
): Promise<readonly string[]> {
  const valid = lessons.flatMap((lesson) => lessonData.safeParse(lesson.data).data ?? []);
  const questions = valid.flatMap(({ prediction, quiz, reserve = [] }) => [prediction, ...quiz, ...reserve]);
  const worstPicks: BlindResult[] = [];
  for (const { scenario, prediction } of valid) {
    // The runs of a prediction that failed verification may throw.
    const verdict = verdicts.find(
      ({ lesson, kind }) => lesson === scenario.name && kind === 'prediction',
    )?.verdict;
    if (prediction.kind !== 'predict' || verdict !== 'passed') continue;
    const pick = pickWorstOutcome(
      new ScenarioRunner(scenario, await getProtocol(scenario.protocol)),
      prediction,
    );
    if (pick) worstPicks.push(pick);
  }
  const scores = [
    ...scoreBlindStrategies(questions),
    ...summarizeStrategy('worst outcome of a story', worstPicks),
  ];
  const rows = scores.map(({ strategy, questionCount, score, chance, solvedIds }) => [
    strategy,
    String(questionCount),
    formatPercent(score),
    formatPercent(chance),
    lessons.length === 1 ? solvedIds.join(', ') : String(solvedIds.length),
  ]);
  return [
    '',
    ...formatTable([['blind strategy', 'questions', 'score', 'chance', 'beats chance on'], ...rows]),
    '',
  ];
}

/** Adds the lesson's CPU time to its first verdict. The time is not cached. */
async function verifyAndCache(lesson: RawLesson, cache: VerificationCache): Promise<readonly ItemVerdict[]> {
  const startUsage = process.cpuUsage();
  const verdicts = await verifyRawLesson(lesson);
  cache.set(lesson, verdicts);
  const { user, system } = process.cpuUsage(startUsage);
  return verdicts.map((verdict, i) =>
    i === 0 ? { ...verdict, cpuSeconds: (user + system) / 1e6 } : verdict,
  );
}
