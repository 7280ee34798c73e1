// @vitest-environment happy-dom

import { act } from 'react';
import { expect, it } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { getProgressStore } from '#/web/progress/use-progress';
import { render } from '#/web/ui/render.fixture';
import { LessonProvider } from '../LessonContext';
import { prepareLesson } from '../prepare-lesson';
import { Checklist } from './Checklist';

const prepared = await prepareLesson(neitherLesson);

it('highlights the first task and saves answers to the progress store', async () => {
  const { container: page } = render(
    <LessonProvider lesson={prepared} slug="starting-small">
      <Checklist />
    </LessonProvider>,
  );
  await act(() => getProgressStore().ready);
  const setAnswer = (index: number, value: string) => {
    const select = page.querySelectorAll('select')[index] as HTMLSelectElement;
    act(() => {
      select.value = value;
      select.dispatchEvent(new Event('change', { bubbles: true }));
    });
  };
  setAnswer(2, 'no');
  expect(page.querySelector('a')?.getAttribute('href')).toMatch(/learn\/idempotency-keys\/$/);
  expect(page.textContent).toMatch(/It is safe to repeat.*Start here on Monday: Count the orders/);
  setAnswer(1, 'no');
  expect(page.textContent).toMatch(/Start here on Monday: Set a limit.*First step: Count the orders/s);
  expect(getProgressStore().exportJson()).toContain('"answers":{"retries":"no","timeouts":"no"}');
  act(() => getProgressStore().reset());
  expect(page.textContent).not.toContain('Monday');
});
