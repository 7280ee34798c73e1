// @vitest-environment happy-dom
import { lessons } from 'virtual:lessons';
import { act } from 'react';
import { expect, test } from 'vitest';
import { formatCaseCode } from '#/course/drills/case-code';
import { DRILLS, findDrill } from '#/course/drills/drills';
import { getProgressStore } from '#/web/progress/use-progress';
import { click, clickButtons, clickWhenReady, getElement, readParts } from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, readTitle, reload, visit } from './site.fixture';

const PATH = '/practice/strongest-model/';
/** Sequential, but not linearizable. */
const code = formatCaseCode({ version: 1, level: 1, seed: 3 });
const getStored = () => getProgress().drills['strongest-model'];

test('every drill belongs to lessons of the course', () => {
  expect(lessons.map(({ slug }) => slug)).toEqual(
    expect.arrayContaining(DRILLS.flatMap((drill) => [...drill.lessons])),
  );
});

test.each(DRILLS)('Practice leads to $id, which starts with a worked case, once', async ({ title }) => {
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
  expect(getStored()).toMatchObject({ cases: [{ code }, { level: 1, responses: [] }], solvedCount: 1 });
  expect([getProgress().lessons, getProgress().practice]).toEqual([{}, {}]);
  expect(location.search).toBe(`?case=${getStored()?.cases[1]?.code}`);
});

test.each([`?case=${code}`, ''])(
  'a tab that was opened with "%s" keeps its case, answer and address while another tab answers',
  async (query) => {
    await openSite(`${PATH}?case=${code}`);
    await clickWhenReady('Linearizable');
    await visit(PATH + query);
    const panel = readParts('panel');
    const otherWork = { code: '1.3.22', responses: ['causal'], hints: 0, level: 3 } as const;
    act(() => getProgressStore().saveDrill('strongest-model', otherWork, false));
    expect([readParts('panel'), location.search]).toEqual([panel, `?case=${code}`]);
    await reload();
    expect(readParts('panel')).toEqual(panel);
  },
);

test('each level keeps its half-done case, but not a solved one', async () => {
  const visitLevel3 = () => {
    for (const level of [3, 1]) click(getElement(`input[value="${level}"]`));
  };
  await openSite(`${PATH}?case=${code}`);
  await clickWhenReady('Linearizable');
  const panel = readParts('panel');
  visitLevel3();
  expect([readParts('panel'), location.search]).toEqual([panel, `?case=${code}`]);
  clickButtons('Sequential');
  visitLevel3();
  expect(readParts('feedback')).toEqual(['']);
});

test('a fresh case can be exchanged for another of its level, and of the present version', async () => {
  await openSite(`${PATH}?case=${code}`);
  await clickWhenReady('Another one');
  expect(location.search).toMatch(`?case=${findDrill('strongest-model')?.version}.1.`);
  expect(getStored()?.solvedCount).toBe(0);
});

test('“no event” is an answer to which events are concurrent', async () => {
  await openSite('/practice/lamport-concurrent/?case=1.1.198');
  await clickWhenReady('No event is concurrent');
  expect(readMain()).toContain('You left out q');
});

test('the level follows a clean answer, and the learner’s choice', async () => {
  await openSite(`${PATH}?case=${code}`);
  await clickWhenReady('Sequential', 'Another one');
  expect(readMain()).toContain('Level 2 of 3');
  click(getElement('input[value="3"]'));
  expect(readMain()).toContain('Level 3 of 3');
});

test.each([
  ['?case=99.1.3', code, 'This link is from a newer version'],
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

test('a sheet has six different cases, its address, and answers only on request', async () => {
  await openSite(`${PATH}?case=${code}`);
  await clickWhenReady('Print a sheet');
  const listItems = () =>
    Array.from(document.querySelectorAll('[data-part=sheet] li'), ({ textContent }) => textContent);
  expect(new Set(listItems()).size).toBe(6);
  expect(readParts('sheet')[0]).toContain(`${location.origin}${PATH}?case=${code}`);
  click(getElement('[type=checkbox]'));
  expect(listItems().slice(6)).toEqual(Array(6).fill(expect.stringMatching(/^It is/)));
});
