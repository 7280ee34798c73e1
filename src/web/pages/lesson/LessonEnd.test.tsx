import { lessons } from 'virtual:lessons';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { GOALS } from '#/course/system/goals';
import { SystemLink } from './LessonEnd';

const systemLinks = new Map(
  lessons.map((lesson) => {
    const html = renderToStaticMarkup(<SystemLink slug={lesson.slug} />);
    return [lesson.slug, /href="[^"]*\/(system\/[^"]*)"/.exec(html)?.[1]];
  }),
);

it('leads from each lesson that a goal recommends to an example whose goal does', () => {
  const goals = Object.entries(GOALS);
  for (const slug of goals.flatMap(([, goal]) => goal.lessons))
    expect(
      goals.filter(([, goal]) => goal.lessons.includes(slug)).map(([id]) => `system/?open=${id}`),
    ).toContain(systemLinks.get(slug));
});

it('leads to “Your system” from the closing lessons, but not from an unrelated one', () => {
  expect(['correct', 'starting-small', 'clocks'].map((slug) => systemLinks.get(slug))).toEqual([
    'system/',
    'system/',
    undefined,
  ]);
});
