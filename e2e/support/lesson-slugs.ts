import { existsSync, readFileSync } from 'node:fs';
import { cross } from 'd3-array';
import { essentials, parts } from '../../lessons/course';
import { listPlacedIds } from '../../src/course/puzzles/placed-puzzles';
import { sample } from '../../src/engine/sim/testing/sample.fixture';

/** The slugs of all lessons, in course order. Start a test's title with `lesson <slug>:`, so that `--lesson` selects it. */
export const lessonSlugs = parts.flatMap(({ lessons }) => lessons);

/**
 * Pairs each lesson with each variant of a test, such as a viewport. A sample run has one pair in `stride`, so a stride
 * of `variants.length` keeps every lesson.
 */
export const sampleLessonVariants = <Variant>(variants: readonly Variant[], stride: number) =>
  sample(cross(lessonSlugs, variants), stride);

/** Lists the puzzles that a lesson places in its article, in order. */
export const listArticlePuzzleIds = (slug: string): readonly string[] =>
  listPlacedIds(readFileSync(new URL(`../../lessons/${slug}/lesson.mdx`, import.meta.url), 'utf8'));

/** The slugs of the essential lessons, in order. */
export const essentialSlugs = lessonSlugs.filter((slug) => essentials.includes(slug));

/**
 * The lessons for checks that hardly depend on the lesson: one for each kind of frame, or the one that
 * `--lesson` selects.
 */
export const sampleSlugs: readonly string[] = process.env.FAULTLINE_LESSON
  ? [process.env.FAULTLINE_LESSON]
  : ['neither', 'linearizability', 'vector-clocks', 'timeouts', 'raft'];

/** Returns the `picture.*` builders that a lesson calls. Importing every lesson would slow each worker's start. */
function listPictureKinds(slug: string): readonly string[] {
  const file = new URL(`../../lessons/${slug}/pictures.ts`, import.meta.url);
  if (!existsSync(file)) return [];
  const kinds = readFileSync(file, 'utf8').match(/\bpicture\.\w+(?=[(<])/g);
  if (!kinds) throw new Error(`lessons/${slug}/pictures.ts calls no picture builder.`);
  return kinds;
}

function samplePictureSlugs(): readonly string[] {
  const lessons = lessonSlugs.map((slug) => ({ slug, kinds: listPictureKinds(slug) }));
  const selected = [...new Set(lessons.flatMap(({ kinds }) => kinds))].flatMap((kind) => {
    const users = lessons.filter(({ kinds }) => kinds.includes(kind));
    return sample(users, users.length).map(({ slug }) => slug);
  });
  // The slow stage uses outbox.
  return [...new Set(['outbox', ...selected])];
}

/** The lessons with pictures. A sample run has one for each kind of picture. */
export const pictureSlugs = samplePictureSlugs();

/** The first lesson with each kind of picture. Builders that share a kind's component have no folder. */
export const pictureSlugByKind = new Map(
  lessonSlugs.toReversed().flatMap((slug) =>
    listPictureKinds(slug)
      .map((builder) => builder.replace('picture.', '').replace(/[A-Z]/g, '-$&').toLowerCase())
      .filter((kind) => existsSync(new URL(`../../src/web/pictures/${kind}`, import.meta.url)))
      .map((kind) => [kind, slug] as const),
  ),
);
