import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { formatCount } from '#/engine/text';
import { catalog } from '#/side-tools/exercises/web/catalog';
import type { CourseItems } from '../model/assignment';

/** The slugs of everything that can be assigned, in course order. */
export const courseItems: CourseItems = {
  lessons: lessons.map(({ slug }) => slug),
  puzzles: puzzles.map(({ id }) => id),
  exercises: catalog.map(({ slug }) => slug),
};

/** Returns a text such as "2 lessons, 3 puzzles and 1 exercise". */
export const formatItemCounts = (items: CourseItems): string =>
  `${formatCount(items.lessons.length, 'lesson')}, ${formatCount(items.puzzles.length, 'puzzle')} and ${formatCount(items.exercises.length, 'exercise')}`;
