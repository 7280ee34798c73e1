/** Provides the course to `gradeSubmissions` in the browser. Students' code runs in the exercises' worker. */

import { lessonLoaders } from 'virtual:lesson-loaders';
import { lessons } from 'virtual:lessons';
import type { Grader } from '#/course/assignments/grade-submissions';
import { CodeError } from '#/course/exercises/code-error';
import type { LessonData } from '#/course/schema/lesson';
import { catalog } from '#/web/pages/exercise/catalog';
import { runCode } from '#/web/workers/exercise-client';

/** The last resort, for code that spends its time in built-in functions, which the work budget can't count. */
const MAX_TEST_MS = 180_000;

export const createGrader = (signal: AbortSignal): Grader => ({
  lessons: lessons.map(({ slug }) => slug),
  exercises: catalog.map(({ slug }) => slug),
  async loadQuiz(slug) {
    const lesson = await lessonLoaders[slug]?.().catch(() => undefined);
    if (!lesson) throw new Error('A lesson could not be loaded. Check your connection, and try again.');
    return (lesson.data as LessonData).quiz;
  },
  async testCode(slug, source) {
    const timeout = AbortSignal.timeout(MAX_TEST_MS);
    try {
      return await runCode('test', { slug, source }, { signal: AbortSignal.any([signal, timeout]) });
    } catch (error) {
      if (timeout.aborted) return { verdict: 'error', sentence: 'The test was stopped after three minutes.' };
      if (error instanceof CodeError) return { verdict: 'error', sentence: error.message };
      throw error;
    }
  },
});
