import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { getLessonDrawing } from './Thumbnail';

it('has a drawing for every lesson, at least that of its topic', () => {
  expect(lessons.filter(({ slug }) => getLessonDrawing(slug).length === 0)).toEqual([]);
});
