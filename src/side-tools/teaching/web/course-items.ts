import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { sum } from 'd3-array';
import { formatCount, formatList } from '#/engine/text';
import type { Assignment, CourseItems } from '../model/assignment';

/** The slugs of the lessons and puzzles that can be assigned, in course order. */
export const courseItems: CourseItems = {
  lessons: lessons.map(({ slug }) => slug),
  puzzles: puzzles.map(({ id }) => id),
};

/** Returns a text such as "2 lessons and 3 puzzles", or "1 lesson, 4 puzzles and 5 exercise cases". */
export function formatItemCounts(assignment: Assignment): string {
  const counts = {
    lesson: assignment.lessons.length,
    puzzle: assignment.puzzles.length,
    'exercise case': sum(assignment.drills ?? [], ({ count }) => count),
  };
  const texts = Object.entries(counts).flatMap(([noun, count]) =>
    count > 0 ? formatCount(count, noun) : [],
  );
  return formatList(texts) || 'nothing to grade';
}
