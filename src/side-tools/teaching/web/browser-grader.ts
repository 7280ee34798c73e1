/** Provides the course to `gradeSubmissions` in the browser. Students' code runs in the exercises' workers. */

import { lessonLoaders } from 'virtual:lesson-loaders';
import { puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent } from '#/course/grading/successors';
import type { LessonData } from '#/course/schema/lesson';
import { MAX_TEST_MS, TEST_TIMEOUT_MESSAGE } from '#/side-tools/exercises/model/code-error';
import { testCode } from '#/side-tools/exercises/web/exercise-client';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import type { Grader } from '../model/grade-work';

export const createGrader = (signal: AbortSignal): Grader => ({
  async loadQuiz(slug) {
    const lesson = await lessonLoaders[slug]?.().catch(() => undefined);
    if (!lesson) throw new Error('A lesson could not be loaded. Check your connection, and try again.');
    return (lesson.data as LessonData).quiz;
  },
  async loadPuzzle(id) {
    const listed = findCurrent(puzzles, id);
    if (!listed) return undefined;
    const loaded = await loadPuzzle(listed).catch(() => undefined);
    if (!loaded) throw new Error('A puzzle could not be loaded. Check your connection, and try again.');
    return loaded;
  },
  async testCode(slug, source) {
    const timeout = AbortSignal.timeout(MAX_TEST_MS);
    try {
      return await testCode({ slug, source }, { signal: AbortSignal.any([signal, timeout]) });
    } catch (error) {
      if (timeout.aborted) return { verdict: 'unknown', sentence: TEST_TIMEOUT_MESSAGE };
      throw error;
    }
  },
});
