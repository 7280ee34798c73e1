import { expect, it } from 'vitest';
import { listScenarios } from './list-scenarios';
import { parseCatalogue } from './parse-catalogue';
import { smallLesson } from './small-lesson.fixture';

const { scenario } = smallLesson;
const { catalogue } = parseCatalogue({
  lessons: [{ slug: 'small', data: smallLesson }],
  scenarios: [
    { source: 'one', data: { ...scenario, name: 'the-same-elsewhere' } },
    { source: 'two', data: { ...scenario, name: 'another', title: 'Another scenario' } },
  ],
});
const listNames = (currentName?: string) =>
  listScenarios(catalogue, currentName).map(({ scenario, lesson }) => [scenario.name, lesson]);

it('lists lesson scenarios first and hides duplicate titles', () => {
  expect(listNames()).toEqual([
    [scenario.name, 1],
    ['another', null],
  ]);
});

it('always includes the open scenario', () => {
  expect(listNames('the-same-elsewhere')).toEqual([
    [scenario.name, 1],
    ['the-same-elsewhere', null],
    ['another', null],
  ]);
});
