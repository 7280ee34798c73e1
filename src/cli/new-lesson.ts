/** Writes the folder of a new lesson. */

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { curriculum } from '#/course/curriculum';
import { BadInput } from './answer';
import { asked, onlyFlags, wholeFlag } from './asked';
import { lessonFiles } from './lesson-template';

const course = curriculum.flatMap(({ number: part, lessons }) =>
  lessons.map((lesson) => ({ ...lesson, part })),
);

/**
 * `<slug or number> ["<title>"] [--number N] [--part P]`. A lesson of the course gets its number, title and part from the
 * course. Any other needs a title, and comes last. Returns the new folder's path from the root. Throws a sentence for bad input.
 */
export function newLesson(root: string, argv: readonly string[]): string {
  const line = asked(argv);
  onlyFlags(line, ['number', 'part']);
  const [named, ownTitle, ...rest] = line.words;
  const planned = course.find(({ slug, number }) => slug === named || number === Number(named));
  const slug = planned?.slug ?? named;
  const title = ownTitle ?? planned?.title;
  if (slug === undefined || title === undefined || rest.length > 0) {
    throw new BadInput(
      'Name a lesson of the course, or give a short name and a title: npm run lesson:new -- gossip "How updates spread"',
    );
  }
  if (!/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(slug) || slug.length > 40) {
    throw new BadInput(`A slug is lower-case letters, digits and dashes, not ${slug}.`);
  }
  if (title.trim() === '' || title.length > 40) throw new BadInput('A title has 1 to 40 characters.');
  const lessons = join(root, 'lessons');
  const known = existsSync(lessons) ? readdirSync(lessons).filter((name) => /^\d{2}-/.test(name)) : [];
  if (known.some((name) => name.slice(3) === slug))
    throw new BadInput(`There is a lesson called ${slug} already.`);
  const next = Math.max(course.length, ...known.map((name) => Number(name.slice(0, 2)))) + 1;
  const number = String(wholeFlag(line, 'number', 1, 99) ?? planned?.number ?? next).padStart(2, '0');
  const twin = known.find((name) => name.startsWith(`${number}-`));
  if (twin !== undefined) throw new BadInput(`lessons/${twin} has that number already.`);
  const before = known
    .filter((name) => name < number)
    .sort()
    .at(-1);
  const part =
    wholeFlag(line, 'part', 0, 7) ??
    planned?.part ??
    (before === undefined ? 0 : partOf(join(lessons, before)));
  const folder = join(lessons, `${number}-${slug}`);
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(lessonFiles({ number, slug, title, part }))) {
    writeFileSync(join(folder, name), text);
  }
  return `lessons/${number}-${slug}`;
}

const partOf = (folder: string): number =>
  Number(/^part: (\d)$/m.exec(readFileSync(join(folder, 'lesson.mdx'), 'utf8'))?.[1] ?? 0);
