import type { Playground } from '#/course/playground/playground';

const loaders = import.meta.glob<Playground>('/lessons/*/playground.ts', { import: 'default' });

/**
 * Loads a lesson's playground, with its system. Resolves to null if the lesson has none.
 * @throws If the download fails.
 */
export const loadPlayground = async (slug: string): Promise<Playground | null> =>
  (await loaders[`/lessons/${slug}/playground.ts`]?.()) ?? null;

export const hasPlayground = (slug: string): boolean => `/lessons/${slug}/playground.ts` in loaders;
