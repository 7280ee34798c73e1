/** Provides the course to `gradeSubmissions` in the browser. */

import { lessonLoaders } from 'virtual:lesson-loaders';
import { puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent } from '#/course/grading/successors';
import type { LessonData } from '#/course/schema/lesson';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import type { Grader } from '../model/grade-work';

export const browserGrader: Grader = {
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
};
