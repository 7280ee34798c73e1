import type { LessonData } from '#/course/schema/lesson';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadPuzzles } from '#/web/pages/puzzles/load-puzzles';
import { loadPlaygroundViews } from './article/load-playground-views';
import type { PreparedLesson } from './LessonContext';

/**
 * Loads what a lesson's first screen needs. Await it before rendering.
 * @throws If a download fails, or a puzzle in the article has no recorded solution.
 */
export async function prepareLesson(data: LessonData): Promise<PreparedLesson> {
  const [module, puzzles] = await Promise.all([
    loadProtocol(data.scenario.protocol),
    // A lesson's scenario has its slug as its name.
    loadPuzzles(data.scenario.name),
  ]);
  const playground = import.meta.env.SSR ? await loadPlaygroundViews(data.scenario.name) : null;
  return { data, module, playground, puzzles };
}
