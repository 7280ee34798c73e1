import { expect, it } from 'vitest';
import { scoreBlindStrategies } from '#/course/grading/blind-strategies';
import { readCourse } from '#/course/node/read-course';
import { lessonData } from '#/course/schema/lesson';
import { loadRawContent, projectRoot } from './load-content';

const MAX_ADVANTAGE = 0.1;

const { lessons } = await loadRawContent();
const questions = lessons.flatMap((lesson) => {
  const { prediction, quiz, reserve = [] } = lessonData.parse(lesson.data);
  return [prediction, ...quiz, ...reserve];
});

it.each(scoreBlindStrategies(questions))(
  'keeps the blind strategy $strategy within 10 points of chance over the course',
  ({ score, chance }) => {
    expect(score - chance).toBeLessThanOrEqual(MAX_ADVANTAGE);
  },
);

it.each(readCourse(projectRoot).core)('keeps a question of %s in reserve for the final test', (slug) => {
  const { reserve = [] } = lessonData.parse(lessons.find((lesson) => lesson.slug === slug)?.data);
  expect(reserve).not.toEqual([]);
});
