import { expect, it } from 'vitest';
import { small } from '../verify/small.fixture';
import { offered } from './offered';
import { readCatalogue } from './read';

const { scenario } = small;
const { catalogue } = readCatalogue({
  lessons: [{ slug: 'small', data: small }],
  scenarios: [
    { from: 'one', data: { ...scenario, name: 'the-same-elsewhere' } },
    { from: 'two', data: { ...scenario, name: 'another', title: 'Another world' } },
  ],
});
const names = (shown?: string) =>
  offered(catalogue, shown).map(({ scenario, lesson }) => [scenario.name, lesson]);

it('offers each world once, those of lessons first', () => {
  expect(names()).toEqual([
    [scenario.name, 1],
    ['another', null],
  ]);
});

it('also offers what is open now, so that the list can show it', () => {
  expect(names('the-same-elsewhere')).toEqual([
    [scenario.name, 1],
    ['the-same-elsewhere', null],
    ['another', null],
  ]);
});
