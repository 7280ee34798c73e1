import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { formatCount } from '#/engine/text';
import type { CourseItems } from '../model/assignment';

/** The slugs of everything that can be assigned, in course order. */
export const courseItems: CourseItems = {
  lessons: lessons.map(({ slug }) => slug),
  puzzles: puzzles.map(({ id }) => id),
};

/** Returns a text such as "2 lessons and 3 puzzles". */
export const formatItemCounts = (items: CourseItems): string =>
  `${formatCount(items.lessons.length, 'lesson')} and ${formatCount(items.puzzles.length, 'puzzle')}`;
