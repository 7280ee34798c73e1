/** `lab verify`: verifies lessons against the simulator. Exits with 1 on a failure, and with 3 if a budget ran out. */

import { Option } from 'commander';
import type { BlindScore } from '#/course/grading/blind-strategies';
import { recordPictureGolden, verifyPictureGolden } from '#/course/node/golden/picture-golden';
import { projectRoot } from '#/course/node/load-content';
import { createVerificationCache, disabledCache, verifyWithCache } from '#/course/node/verification-cache';
import { verifyRawLesson } from '#/course/node/verify-lesson';
import type { RawLesson } from '#/course/parse-content';
import { lessonData } from '#/course/schema/lesson';
import { verifyPuzzleIds } from '#/course/verify/lesson-puzzles';
import { scoreLessons } from '#/course/verify/score-lessons';
import type { ItemResult } from '#/course/verify/verification-result';
import { SimulationError } from '#/engine/sim';
import { formatPercent } from '#/engine/text';
import {
  type ConfigureCommand,
  createShardOption,
  formatTable,
  getExitCode,
  type Shard,
  selectShard,
} from '../command';
import { createNotFoundError } from '../scenario-options';

interface Options {
  readonly shard?: Shard;
  readonly questions?: true;
  readonly golden?: 'check' | 'update';
}

export const configure: ConfigureCommand = (command, context) => {
  command
    .argument('[lessons...]', 'the lessons’ slugs (default: all lessons)')
    .option('--questions', 'verify only the questions, and score the ways of answering them blindly')
    .addOption(
      new Option('--golden <action>', 'also check or update each lesson’s tests/pictures.txt')
        .choices(['check', 'update'])
        .conflicts('questions'),
    )
    .addOption(createShardOption())
    .action(async (requested: string[], { shard, questions, golden }: Options) => {
      // The lessons are not validated here, so that an invalid lesson gets a failed result instead of a warning.
      const { lessons } = await context.loadContent(
        questions && requested.length === 1 ? requested[0] : undefined,
      );
      const slugs = lessons.map((lesson) => lesson.slug);
      const unknown = requested.find((slug) => !slugs.includes(slug));
      if (unknown !== undefined) throw createNotFoundError('lesson', unknown, slugs);
      const selected = lessons.filter(({ slug }) => requested.length === 0 || requested.includes(slug));

      const cache = context.useVerificationCache ? createVerificationCache(projectRoot) : disabledCache;
      const results: ItemResult[] = [];
      for (const lesson of selectShard(selected, shard)) {
        const own = questions
          ? await verifyRawLesson(lesson, ['quiz'])
          : await verifyWithCache(lesson, cache);
        results.push(...own, ...verifyPuzzleIds(lesson, lessons));
        if (golden === 'update') recordPictureGolden(projectRoot, lesson.slug, own);
        if (golden === 'check') results.push(verifyPictureGolden(projectRoot, lesson.slug, own));
      }

      const count = (status: ItemResult['verdict']) =>
        results.filter(({ verdict }) => verdict === status).length;
      const rows = results.flatMap(({ verdict, lesson, kind, id, detail }) => {
        const [first = '', ...others] = detail.split('\n');
        return [
          [verdict === 'failed' ? 'FAILED' : verdict, lesson, `${kind} ${id}`, first],
          ...others.map((line) => ['', '', '', line]),
        ];
      });
      context.print({
        json: results,
        lines: [
          ...formatTable(rows),
          ...(questions ? await formatBlindScores(selected, requested.length > 0) : []),
          `${count('passed')} passed, ${count('failed')} failed, ${count('unknown')} unknown.`,
        ],
        exitCode: getExitCode(count('failed') > 0, count('unknown') > 0),
      });
    });
};

/** Scores the blind strategies over all valid lessons, and names or counts the questions that they solve. */
async function formatBlindScores(
  lessons: readonly RawLesson[],
  namesQuestions: boolean,
): Promise<readonly string[]> {
  const valid = lessons.flatMap((lesson) => lessonData.safeParse(lesson.data).data ?? []);
  let scores: readonly BlindScore[];
  try {
    scores = await scoreLessons(valid);
  } catch (error) {
    // The results must still be printed, because they say which variant is invalid.
    if (!(error instanceof SimulationError)) throw error;
    return ['', `The blind strategies can’t be scored: ${error.message}`, ''];
  }
  const rows = scores.map(({ strategy, questionCount, score, chance, solvedIds }) => [
    strategy,
    String(questionCount),
    formatPercent(score),
    formatPercent(chance),
    namesQuestions ? solvedIds.join(', ') : String(solvedIds.length),
  ]);
  return [
    '',
    ...formatTable([['blind strategy', 'questions', 'score', 'chance', 'beats chance on'], ...rows]),
    '',
  ];
}
