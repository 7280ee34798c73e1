/** `lab grade`: grades the files that a class has handed in, and writes a CSV file. */

import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type ConfigureCommand, ExitCode, UsageError, withUsageErrors } from '#/cli/command';
import { listIds } from '#/course/grading/successors';
import { loadModule } from '#/course/puzzles/load-module';
import type { LessonData } from '#/course/schema/lesson';
import { parseGradingLink } from '../model/assignment';
import {
  formatCsv,
  formatScore,
  formatTotals,
  type GradedFile,
  gradeSubmissions,
} from '../model/grade-submissions';
import type { Grader } from '../model/grade-work';
import type { GradeOutput } from './grade-output';

/** Lists files, and those one folder down: course platforms often export a folder per student. */
function listFiles(folder: string, depth = 1): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !/^\.|^__MACOSX$|\.csv$/i.test(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() && depth > 0 ? listFiles(path, depth - 1) : path;
    })
    .sort();
}

function formatRow(row: GradedFile): string {
  const { file, student, studentId, date, earlierNames, error, summary, warnings } = row;
  const outcome = error
    ? `error. ${error}`
    : `${student}${studentId && ` (${studentId})`}, ${date && `${date}, `}${formatScore(row)}: ${summary}.`;
  const names = earlierNames.map((name) => `“${name}”`).join(', ');
  return [`${file}: ${outcome}`, ...(names ? [`Earlier names: ${names}.`] : []), ...warnings].join(' ');
}

export const configure: ConfigureCommand = (command, { print, printEarly, readFile, loadContent }) => {
  command
    .argument('<folder>', 'a folder with the files that students downloaded from an assignment')
    .option('--assignment <link>', 'the link that the students got, in quotes (required)')
    .option('--out <file>', 'where to write the table (default: grades.csv in the folder)')
    .action(async (folder: string, { assignment: link, out }: { assignment?: string; out?: string }) => {
      if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
        throw new UsageError(`There is no folder ${folder}. Put the students’ files in one, and name it.`);
      const files = withUsageErrors(() => listFiles(folder)).map((path) => ({
        name: relative(folder, path),
        read: () => readFile(path),
      }));
      if (files.length === 0) throw new UsageError(`${folder} has no files to grade.`);
      if (link === undefined)
        throw new UsageError(
          'Add --assignment "<link>", with the link that your students got. A file can’t be trusted to say what was assigned.',
        );

      const { lessons } = await loadContent();
      const quizzes = new Map(lessons.map(({ slug, data }) => [slug, (data as LessonData).quiz]));
      const puzzles = new Map(
        lessons
          .flatMap((lesson) => lesson.puzzles ?? [])
          .flatMap((item) => listIds(item.puzzle).map((id) => [id, item] as const)),
      );
      const assignment = parseGradingLink(link, {
        lessons: [...quizzes.keys()],
        puzzles: [...puzzles.keys()],
      });
      if (typeof assignment === 'string') throw new UsageError(assignment);
      const grader: Grader = {
        loadQuiz: async (slug) => quizzes.get(slug) ?? [],
        async loadPuzzle(id) {
          const { puzzle, solution } = puzzles.get(id) ?? {};
          if (!puzzle) return undefined;
          if (!solution)
            throw new Error(`The puzzle ${id} has no recorded solution. Run: npm run lab -- verify`);
          return loadModule(puzzle, solution);
        },
      };
      const graded: GradedFile[] = [];
      for await (const result of gradeSubmissions(files, grader, assignment)) {
        graded.push(result);
        printEarly([formatRow(result)]);
      }

      const csv = out || join(folder, 'grades.csv');
      withUsageErrors(() => writeFileSync(csv, formatCsv(graded)));
      const json: GradeOutput = { csv, files: graded };
      print({
        json,
        lines: [`Wrote ${csv}: ${formatTotals(graded)}`],
        exitCode: graded.some(({ error }) => error) ? ExitCode.invalidInput : ExitCode.ok,
      });
    });
};
