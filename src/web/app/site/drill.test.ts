// @vitest-environment happy-dom
import { lessons } from 'virtual:lessons';
import { act } from 'react';
import { expect, test } from 'vitest';
import { formatCaseCode } from '#/course/drills/case-code';
import { DRILLS } from '#/course/drills/drills';
import { getProgressStore } from '#/web/progress/use-progress';
import { click, clickButtons, clickWhenReady, getElement, readParts } from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, readTitle, reload, visit } from './site.fixture';

const PATH = '/practice/strongest-model/';
/** Sequential, but not linearizable. */
const code = formatCaseCode({ level: 1, seed: 3 });
const getStored = () => getProgress().drills['strongest-model'];

test('every drill belongs to lessons of the course', () => {
  expect(lessons.map(({ slug }) => slug)).toEqual(
    expect.arrayContaining(DRILLS.flatMap((drill) => [...drill.lessons])),
  );
});

test.each(DRILLS)('Review leads to $id, which starts with a worked case, once', async ({ title }) => {
  await openSite('/practice/');
  await clickWhenReady(title, 'Try one yourself');
  expect(readTitle()).toBe(title);
  const panel = readParts('panel');
  await reload();
  expect(readParts('panel')).toEqual(panel);
  expect(readMain()).toContain('Level 1 of 3');
});

test('a linked case names a mistake, outlasts a reload, and earns no mark', async () => {
  await openSite(`${PATH}?case=${code}`);
  await clickWhenReady('Linearizable');
  await reload();
  expect(readMain()).toContain('Did you ignore real time? Ann’s write of 1 ends before Bob’s read of 0');
  clickButtons('Sequential', 'Another one');
  expect(getStored()).toMatchObject({ level: 1, solvedCount: 1, responses: [] });
  expect([getProgress().lessons, getProgress().practice, location.search]).toEqual([{}, {}, '']);
});

test('the level follows a clean answer, and the learner’s choice', async () => {
  await openSite(`${PATH}?case=${code}`);
  await clickWhenReady('Sequential', 'Another one');
  expect(readMain()).toContain('Level 2 of 3');
  click(getElement('input[value="3"]'));
  expect(readMain()).toContain('Level 3 of 3');
});

test.each([
  ['?case=0.1.3', code, 'This link is from an older version'],
  ['?case=%zz', code, 'This link is damaged'],
  ['', 'nonsense', 'Your saved case is damaged'],
])(
  'the query "%s" with the saved case %s gives a fresh case, and keeps the progress',
  async (query, saved, notice) => {
    await openSite('/practice/');
    act(() =>
      getProgressStore().saveDrill(
        'strongest-model',
        { code: saved, responses: ['none'], hints: 0, level: 2 },
        true,
      ),
    );
    const before = getStored();
    await visit(PATH + query);
    expect(readMain()).toContain(notice);
    expect(readMain()).toContain('Level 2 of 3 · 1 solved');
    expect(readParts('feedback')).toEqual(['']);
    expect(getStored()).toEqual(before);
    clickButtons('Causal', 'Another one');
    expect(readMain()).not.toContain(notice);
  },
);

test('a sheet has six different cases, and answers only on request', async () => {
  await openSite(`${PATH}?case=${code}`);
  await clickWhenReady('Print a sheet');
  const listItems = () =>
    Array.from(document.querySelectorAll('[data-part=sheet] li'), ({ textContent }) => textContent);
  expect(new Set(listItems()).size).toBe(6);
  click(getElement('[type=checkbox]'));
  expect(listItems().slice(6)).toEqual(Array(6).fill(expect.stringMatching(/^It is/)));
});
