import { expect, it } from 'vitest';
import { loadRawContent, projectRoot } from '#/course/node/load-content';
import { readCourse } from '#/course/node/read-course';
import { lessonData } from '#/course/schema/lesson';
import { scoreLessons } from '#/course/verify/score-lessons';

const MAX_ADVANTAGE = 0.15;

const { lessons } = await loadRawContent();
const scores = await scoreLessons(lessons.map(({ data }) => lessonData.parse(data)));

it.each(scores)(
  'keeps the blind strategy $strategy within 15 points of chance over the course',
  ({ score, chance }) => {
    expect(score - chance).toBeLessThanOrEqual(MAX_ADVANTAGE);
  },
);

it.each(readCourse(projectRoot).essentials)(
  'gives the essential lesson %s five questions, and one for the final test',
  (slug) => {
    const { quiz, finalQuestion } = lessonData.parse(lessons.find((lesson) => lesson.slug === slug)?.data);
    expect(quiz.length).toBeGreaterThanOrEqual(5);
    expect(finalQuestion).toBeDefined();
  },
);
