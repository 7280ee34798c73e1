import { lessonLoaders } from 'virtual:lesson-loaders';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { createPool } from './question-pool';

/** Loads a lesson's questions and scenario, and caches it for offline use. Returns null if it can't be fetched. */
export async function loadPool(slug: string) {
  const lesson = await lessonLoaders[slug]?.().catch(() => undefined);
  if (!lesson) return null;
  cacheLesson(slug);
  return { ...createPool(slug, lesson.data), scenario: lesson.data.scenario };
}

/** Loads several lessons, in the given order, and counts those that can't be fetched. Never rejects. */
export async function loadPools(slugs: readonly string[]) {
  const pools = (await Promise.all(slugs.map(loadPool))).filter((pool) => pool !== null);
  return { pools, missingCount: slugs.length - pools.length };
}
