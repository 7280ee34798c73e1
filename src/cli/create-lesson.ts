import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Command } from 'commander';
import { recordPictureGolden } from '#/course/node/golden/picture-golden';
import { recordPuzzleGolden } from '#/course/node/golden/puzzle-golden';
import { loadLesson } from '#/course/node/load-content';
import { COURSE_FILE, readCourse } from '#/course/node/read-course';
import { getSolutionsPath, readPuzzles } from '#/course/node/read-puzzles';
import { verifyRawLesson } from '#/course/node/verify-lesson';
import { auditBreak, type CasePlays } from '#/course/puzzles/audit-break';
import { auditLive } from '#/course/puzzles/audit-live';
import { computeSolution } from '#/course/puzzles/compute-solution';
import type { Solution } from '#/course/puzzles/solution';
import { loadProtocol } from '#/protocols/load-protocol';
import { UsageError, withUsageErrors } from './command';
import { renderLessonFiles } from './lesson-template';

const MAX_NAME_LENGTH = 40;
/** Leaves room for the numbers in the ids of its puzzles. */
const MAX_SLUG_LENGTH = MAX_NAME_LENGTH - 2;

function parseArguments(argv: readonly string[]) {
  const command = new Command('npm run lesson:new --')
    .description('Create a working lesson with placeholders for its text, and add it to the course.')
    .argument('[slug]', 'the name of its folder and its URL')
    .argument('[title]', 'its subtitle')
    .option('--after <slug>', 'the lesson that it follows, in the same part (default: the last one)')
    .exitOverride()
    .parse(argv, { from: 'user' });
  const [slug, title] = command.args;
  if (slug === undefined || title === undefined) {
    throw new UsageError('Give a slug and a title: npm run lesson:new -- gossip "How updates spread"');
  }
  if (!/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(slug) || slug.length > MAX_SLUG_LENGTH) {
    throw new UsageError(
      `A slug must consist of up to ${MAX_SLUG_LENGTH} lower-case letters, digits and dashes, not ${slug}.`,
    );
  }
  if (title.trim() === '' || title.length > MAX_NAME_LENGTH) {
    throw new UsageError(`A title must have 1 to ${MAX_NAME_LENGTH} characters.`);
  }
  return { slug, title, ...command.opts<{ after?: string }>() };
}

/**
 * Creates a lesson folder from the template, and adds its line to `lessons/course.ts`.
 * @returns The new lesson's slug.
 * @throws {UsageError | CommanderError} If the arguments are invalid or the slug is taken. Nothing is written then.
 */
export async function createLesson(root: string, argv: readonly string[]): Promise<string> {
  const { slug, title, after } = parseArguments(argv);
  const { slugs } = withUsageErrors(() => readCourse(root));
  if (slugs.includes(slug)) throw new UsageError(`There is a lesson called ${slug} already.`);
  const previousSlug = after ?? slugs.at(-1) ?? '';
  if (!slugs.includes(previousSlug)) throw new UsageError(`There is no lesson called ${previousSlug}.`);
  const course = insertSlug(readFileSync(join(root, COURSE_FILE), 'utf8'), slug, previousSlug);

  // Solving the puzzles takes a while, and a running development server must see only the complete lesson.
  const draftRoot = join(root, '.cache/new-lesson');
  const folder = join(draftRoot, 'lessons', slug);
  for (const [name, text] of Object.entries(renderLessonFiles({ slug, title }))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  await recordPuzzles(draftRoot, slug);
  await recordPictures(draftRoot, slug);
  renameSync(folder, join(root, 'lessons', slug));
  writeFileSync(join(root, COURSE_FILE), course);
  return slug;
}

async function recordPictures(root: string, slug: string): Promise<void> {
  const lesson = await loadLesson(root, slug, []);
  recordPictureGolden(root, slug, await verifyRawLesson(lesson, ['picture', 'quiz']));
}

async function recordPuzzles(root: string, slug: string): Promise<void> {
  const solutions: Record<string, Solution> = {};
  const plays: Record<string, CasePlays> = {};
  for (const { puzzle } of await readPuzzles(root, slug)) {
    if (puzzle.kind === 'brief') throw new Error('The lesson template must not have a brief.');
    const module = await loadProtocol(puzzle.scenario.protocol);
    const solution = computeSolution(puzzle, module);
    solutions[puzzle.id] = solution;
    if (puzzle.kind === 'break') plays[puzzle.id] = auditBreak({ puzzle, module, solution }).plays;
    if (puzzle.kind === 'live') plays[puzzle.id] = auditLive({ puzzle, module, solution }).plays;
  }
  writeFileSync(getSolutionsPath(root, slug), `${JSON.stringify(solutions, null, 2)}\n`);
  await recordPuzzleGolden(root, slug, plays);
}

/** Returns the source of `lessons/course.ts` with a line for `slug` below that of `previousSlug`. */
function insertSlug(source: string, slug: string, previousSlug: string): string {
  const previousLine = new RegExp(`^( *)'${previousSlug}',.*`, 'm');
  if (!previousLine.test(source)) {
    throw new UsageError(`In ${COURSE_FILE}, put '${previousSlug}', on a line of its own.`);
  }
  return source.replace(previousLine, `$&\n$1'${slug}',`);
}
