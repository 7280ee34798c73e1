import { describe, expect, it } from 'vitest';
import { curriculum } from '#/course/curriculum';
import { courseMap } from './course-map';

const neither = { slug: 'neither', number: 1, term: 'T', title: 'Written', minutes: 20, part: 0 };

describe('courseMap', () => {
  it('shows every planned lesson, and only those that are there as here', () => {
    const lessons = courseMap(curriculum, [neither]).flatMap((part) => part.lessons);
    expect(lessons).toHaveLength(38);
    expect(lessons.filter((lesson) => lesson.state === 'here').map((lesson) => lesson.slug)).toEqual([
      'neither',
    ]);
    expect(lessons.map((lesson) => lesson.number)).toEqual(Array.from({ length: 38 }, (_, i) => i + 1));
  });

  it('lets a lesson that is there speak for itself', () => {
    const [first] = courseMap(curriculum, [neither])[0]?.lessons ?? [];
    expect(first).toMatchObject({ term: 'T', title: 'Written', minutes: 20 });
  });

  it('does not lose a lesson that nobody planned', () => {
    const extra = { ...neither, slug: 'extra', number: 39, part: 7 };
    expect(courseMap(curriculum, [extra]).at(-1)?.lessons.at(-1)).toMatchObject({
      slug: 'extra',
      state: 'here',
    });
  });
});
