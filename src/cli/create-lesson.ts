import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { curriculum } from '#/course/curriculum';
import { integerBetween, UsageError } from './command';
import { renderLessonFiles } from './lesson-template';

const MAX_NAME_LENGTH = 40;

const plannedLessons = curriculum.flatMap(({ number: part, lessons }) =>
  lessons.map((lesson) => ({ ...lesson, part })),
);

function parseArguments(argv: readonly string[]) {
  const command = new Command('npm run lesson:new --')
    .description('Create a working lesson with placeholders for its text.')
    .argument('[slug]', 'a new slug, or the slug or number of a lesson in the curriculum')
    .argument('[title]', 'required unless the lesson is in the curriculum')
    .option('--number <n>', 'position in the course (default: last)', integerBetween(1, 99))
    .option('--part <n>', 'part of the course (default: that of the preceding lesson)', integerBetween(0, 7))
    .exitOverride()
    .parse(argv, { from: 'user' });
  const [name, title] = command.args;
  return { name, title, ...command.opts<{ number?: number; part?: number }>() };
}

/**
 * Creates a lesson folder from the template. A lesson in the curriculum takes its number, title and part from there.
 * @returns The new folder's path, relative to `root`.
 * @throws {UsageError | CommanderError} If the arguments are invalid, or the slug or number is taken.
 */
export function createLesson(root: string, argv: readonly string[]): string {
  const args = parseArguments(argv);
  const planned = plannedLessons.find(
    ({ slug, number }) => slug === args.name || number === Number(args.name),
  );
  const slug = planned?.slug ?? args.name;
  const title = args.title ?? planned?.title;
  if (slug === undefined || title === undefined) {
    throw new UsageError(
      'Name a lesson in the curriculum, or give a slug and a title: npm run lesson:new -- gossip "How updates spread"',
    );
  }
  if (!/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(slug) || slug.length > MAX_NAME_LENGTH) {
    throw new UsageError(`A slug must consist of lower-case letters, digits and dashes, not ${slug}.`);
  }
  if (title.trim() === '' || title.length > MAX_NAME_LENGTH) {
    throw new UsageError(`A title must have 1 to ${MAX_NAME_LENGTH} characters.`);
  }

  const lessonsDir = join(root, 'lessons');
  const folders = existsSync(lessonsDir)
    ? readdirSync(lessonsDir).filter((name) => /^\d{2}-/.test(name))
    : [];
  if (folders.some((name) => name.slice(3) === slug)) {
    throw new UsageError(`There is a lesson called ${slug} already.`);
  }
  const nextNumber = Math.max(plannedLessons.length, ...folders.map((name) => Number(name.slice(0, 2)))) + 1;
  const number = String(args.number ?? planned?.number ?? nextNumber).padStart(2, '0');
  const conflict = folders.find((name) => name.startsWith(`${number}-`));
  if (conflict !== undefined) throw new UsageError(`lessons/${conflict} has that number already.`);

  const previous = folders.toSorted().findLast((name) => name < number);
  const part =
    args.part ?? planned?.part ?? (previous === undefined ? 0 : readPart(join(lessonsDir, previous)));
  const folder = `lessons/${number}-${slug}`;
  mkdirSync(join(root, folder), { recursive: true });
  for (const [name, text] of Object.entries(renderLessonFiles({ number, slug, title, part }))) {
    writeFileSync(join(root, folder, name), text);
  }
  return folder;
}

const readPart = (folder: string): number =>
  Number(/^part: (\d)$/m.exec(readFileSync(join(folder, 'lesson.mdx'), 'utf8'))?.[1] ?? 0);
