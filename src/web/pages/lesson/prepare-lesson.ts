import type { LessonData } from '#/course/schema/lesson';
import { loadProtocol } from '#/protocols/load-protocol';
import type { PreparedLesson } from './LessonContext';

/** Loads a lesson's protocol. Await it before rendering, so that the first render has its figures. */
export async function prepareLesson(data: LessonData): Promise<PreparedLesson> {
  return { data, module: await loadProtocol(data.scenario.protocol) };
}
