import { expect, it } from 'vitest';
import { lessonData } from '#/course/schema/lesson';
import { linkRule } from '../lint/link-rule';
import { lint, readProjectFiles } from '../lint/lint';
import { formatLessonReference, LESSON_REFERENCE_PATH } from './format-lesson-reference';

const text = formatLessonReference();

it('lists every field of a lesson’s data', () => {
  const section = text.split('\n## ').find((part) => part.startsWith('lessonData\n')) ?? '';
  const fields = [...section.matchAll(/^- `(\w+)`/gm)].map(([, name]) => name);
  expect(fields).toEqual(Object.keys(lessonData.shape));
});

it('links only to files and headings that exist', () => {
  const files = [...readProjectFiles(), { path: LESSON_REFERENCE_PATH, text }];
  expect(lint(linkRule, files).filter((line) => line.startsWith(LESSON_REFERENCE_PATH))).toEqual([]);
});
