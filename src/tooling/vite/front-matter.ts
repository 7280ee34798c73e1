/**
 * What the top of every `lesson.mdx` must say, and how it is read from the disk.
 * The slug and the number come from the folder's name, so that they are written once.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { minutesOf, workIn } from './minutes';

const sentence = z.string().trim().min(1);

/** A word of the field that a lesson introduces. */
const term = z.strictObject({
  term: sentence.max(60),
  /** In one sentence. */
  means: sentence.max(240),
  /** What else people call it. */
  also: z.array(sentence).default([]),
});

export const FrontMatter = z.strictObject({
  /** What the lesson is remembered by. It never answers the lesson's own prediction. */
  title: sentence.max(40),
  /** The word that people search for. */
  term: sentence.max(26),
  /** The main idea in one or two plain sentences: under the title, in search results and in link previews. */
  point: sentence.max(200),
  /** "What you can now say": what a reader could repeat tomorrow. */
  say: z.array(sentence.max(120)).length(3, 'write exactly three lines'),
  /** Invites to this lesson, at the end of the one before. */
  next: sentence.refine((line) => line.split(/\s+/).length <= 12, 'write at most 12 words'),
  /**
   * The part of the course: 0 The one sentence, 1 The eight fallacies, 2 CAP, 3 Consistency models, 4 Time, 5 Failure modes,
   * 6 Patterns, 7 Correct, and starting small.
   */
  part: z.int().min(0).max(7),
  /** What it introduces, for the glossary. */
  terms: z.array(term).min(1),
});

export type FrontMatter = z.infer<typeof FrontMatter>;

/** The data that lies beside `lesson.mdx`, each a module: without any of them it is not a lesson. */
export const dataFiles = ['scenario', 'lesson'] as const;

export interface LessonFolder extends FrontMatter {
  slug: string;
  number: number;
  /** How long somebody needs who does everything. */
  minutes: number;
  /** The folder's path from the root of the project, `lessons/01-neither`. */
  folder: string;
  /** Whether its page begins with the prediction, for which Play waits. */
  asks: boolean;
}

/** What every page of the lab knows of every lesson, so it is kept small. */
export type ListedLesson = Omit<LessonFolder, 'say' | 'terms' | 'folder' | 'asks'>;

/** A lesson as the list of all has it. */
export function listed({ say, terms, folder, asks, ...rest }: LessonFolder): ListedLesson {
  return rest;
}

/** Reads one lesson's source. Throws a sentence that names the file and what is wrong with it. */
export function parseFrontMatter(source: string, file: string): FrontMatter {
  const block = /^---\r?\n([\s\S]*?)\r?\n---/.exec(source);
  if (block === null)
    throw new Error(`${file} has no front matter: begin it with a block between two lines of ---.`);
  const result = FrontMatter.safeParse(parse(block[1] ?? ''));
  if (result.success) return result.data;
  const problems = result.error.issues.map(
    (issue) => `${issue.path.join('.') || 'the block'}: ${issue.message}`,
  );
  throw new Error(`${file}: its front matter is not right. ${problems.join('; ')}.`);
}

/** Reads every lesson under `<root>/lessons`, in order. A folder without a number, or a number used twice, throws. */
export function readLessons(root: string, onlySlug?: string): LessonFolder[] {
  const home = join(root, 'lessons');
  if (!existsSync(home)) return [];
  const lessons = readdirSync(home, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && (!onlySlug || entry.name.slice(3) === onlySlug))
    .map((entry) => readLesson(root, entry.name))
    .sort((a, b) => a.number - b.number);
  for (const [i, lesson] of lessons.entries()) {
    const twin = lessons
      .slice(0, i)
      .find((other) => other.number === lesson.number || other.slug === lesson.slug);
    if (twin)
      throw new Error(`${lesson.folder} and ${twin.folder} share a number or a slug: rename one of them.`);
  }
  return lessons;
}

function readLesson(root: string, name: string): LessonFolder {
  const folder = `lessons/${name}`;
  const match = /^(\d{2})-([a-z0-9]+(?:-[a-z0-9]+)*)$/.exec(name);
  if (match === null)
    throw new Error(`${folder}: name a lesson's folder NN-slug, such as lessons/01-neither.`);
  const file = `${folder}/lesson.mdx`;
  if (!existsSync(join(root, file)))
    throw new Error(`${folder} has no lesson.mdx: a lesson is a page first.`);
  const missing = dataFiles.find((part) => !existsSync(join(root, folder, `${part}.ts`)));
  if (missing)
    throw new Error(`${folder} has no ${missing}.ts. \`npm run lesson:new\` makes a folder with everything.`);
  const page = readFileSync(join(root, file), 'utf8');
  const front = parseFrontMatter(page, file);
  const data = readFileSync(join(root, folder, 'lesson.ts'), 'utf8');
  const minutes = minutesOf(workIn(page, data));
  const asks = /<Hook\s+asks\b/.test(page);
  return { slug: match[2] ?? '', number: Number(match[1]), minutes, folder, asks, ...front };
}
