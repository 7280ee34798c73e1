// @vitest-environment happy-dom
/** The end of the course, as a learner uses it: habits against storms, and the list to take home. */

import { act, type ReactNode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, expect, it, vi } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { Grid } from '../grid/Grid';
import { lesson01 } from '../lesson-01.fixture';
import { LessonProvider } from '../page/LessonContext';
import { prepareLesson } from '../page/prepare';
import { learnersProgress } from '../progress/use-progress';
import { Checklist } from './Checklist';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const usual = await prepareLesson(lesson01);
const busy = schema.parse(await scenarioLoaders['busy-shop']()) as Scenario;
const claim = {
  ...{ id: 'habits', kind: 'grid', text: 'Two habits against two storms.', says: '{met} of {all} survived.' },
  switches: ['timeouts', 'retries'],
  worlds: { knob: 'storm', values: ['replies lost', 'slow phones'] },
  properties: [
    { property: 'everybody pays once', short: 'Paid once' },
    { property: 'the shop is open', short: 'Open' },
  ],
  ...{ best: [], choice: [] },
} as const;
const prepared = {
  ...usual,
  module: await loadProtocol('checkout'),
  data: { ...usual.data, scenario: busy, claims: [claim], story: { variant: {}, beats: [] } },
} as unknown as typeof usual;

let root: Root;
let page: HTMLElement;
function show(part: ReactNode): void {
  page = document.createElement('div');
  document.body.append(page);
  root = createRoot(page);
  act(() =>
    root.render(
      <LessonProvider lesson={prepared} slug="starting-small">
        {part}
      </LessonProvider>,
    ),
  );
}
afterEach(() => {
  act(() => root.unmount());
  page.remove();
  vi.useRealTimers();
  vi.unstubAllGlobals();
  localStorage.clear();
});

it('the table follows the switches, and each row is a run', () => {
  vi.useFakeTimers();
  vi.stubGlobal('IntersectionObserver', undefined);
  show(<Grid claim="habits" />);
  // Each run is made in a turn of its own.
  const decide = () => {
    for (const _ of claim.worlds.values) act(() => vi.runAllTimers());
  };
  decide();
  expect(page.textContent).toContain('0 of 2 survived.');
  const retries = page.querySelectorAll<HTMLInputElement>('input[role=switch]')[1];
  act(() => retries?.click());
  decide();
  expect(page.textContent).toContain('1 of 2 survived.');
  expect(page.querySelectorAll('tbody button')).toHaveLength(2);
});

it('the list says where to start, and is part of the progress', async () => {
  show(<Checklist />);
  await act(() => learnersProgress().ready);
  const answer = (place: number, value: string) => {
    const select = page.querySelectorAll('select')[place] as HTMLSelectElement;
    act(() => {
      select.value = value;
      select.dispatchEvent(new Event('change', { bubbles: true }));
    });
  };
  answer(2, 'no');
  expect(page.querySelector('a')?.getAttribute('href')).toMatch(/learn\/timeouts\/$/);
  expect(page.textContent).toMatch(/It has a timeout.*Start here on Monday: Set a limit/);
  answer(1, 'no');
  expect(page.textContent).toMatch(/Start here on Monday: Count the orders.*First step: Set a limit/s);
  expect(learnersProgress().exported()).toContain('"answers":{"timeouts":"no","retries":"no"}');
  act(() => learnersProgress().forget());
  expect(page.textContent).not.toContain('Monday');
});
