import type { LessonData } from '#/course/schema/lesson';
import { loadProtocol } from '#/protocols/load-protocol';
import type { PreparedLesson } from './LessonContext';
import { loadQuestionComponents } from './questions/kinds/load-components';

/**
 * Loads a lesson's protocol and question components. Await it before rendering, so that the
 * first render has its figures.
 */
export async function prepareLesson(data: LessonData): Promise<PreparedLesson> {
  const [module, questionComponents] = await Promise.all([
    loadProtocol(data.scenario.protocol),
    loadQuestionComponents(data.quiz),
  ]);
  return { data, module, questionComponents };
}
