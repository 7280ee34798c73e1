import type { LessonData } from '#/course/schema/lesson';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadPuzzles } from '#/web/pages/puzzles/load-puzzles';
import type { PreparedLesson } from './LessonContext';

async function loadForm({
  story,
  scenario,
}: LessonData): Promise<Pick<PreparedLesson, 'puzzles' | 'components'>> {
  if (story) return { puzzles: [], components: { Intro: (await import('./components/Intro')).Intro } };
  const [{ articleComponents }, puzzles] = await Promise.all([
    import('./article/article-components'),
    // A lesson's scenario has its slug as its name.
    loadPuzzles(scenario.name),
  ]);
  return { puzzles, components: articleComponents };
}

/**
 * Loads what a lesson's first screen needs. Await it before rendering.
 * @throws If a download fails, or a puzzle in the article has no recorded solution.
 */
export async function prepareLesson(data: LessonData): Promise<PreparedLesson> {
  const [module, form] = await Promise.all([loadProtocol(data.scenario.protocol), loadForm(data)]);
  return { data, module, ...form };
}
