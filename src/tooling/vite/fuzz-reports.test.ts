import { expect, it } from 'vitest';
import { validateReports } from './fuzz-reports';

const createReports = (propertyOverrides: object = {}, overrides: object = {}) => ({
  commit: '054c4c1',
  scenarios: [
    {
      scenario: 'x',
      properties: [
        {
          property: 'safe',
          isGuaranteed: true,
          schedules: 1_000,
          violatedBy: null,
          hasUndecided: false,
          ...propertyOverrides,
        },
      ],
      events: 5,
      followedUs: null,
      exploration: { states: 288, complete: true, violated: [] },
    },
  ],
  ...overrides,
});

it('accepts valid reports unchanged', () => {
  expect(JSON.parse(validateReports(JSON.stringify(createReports())))).toEqual(createReports());
  expect(JSON.parse(validateReports(JSON.stringify(createReports({}, { commit: null }))))).toMatchObject({
    commit: null,
  });
});

it.each([
  ['a fractional count', createReports({ schedules: 0.5 })],
  ['a negative count', createReports({ schedules: -1 })],
  ['a string in place of a number', createReports({ violatedBy: 'none' })],
  ['no scenario at all', createReports({}, { scenarios: [] })],
  ['an unknown field', createReports({}, { proved: true })],
])('rejects %s', (_, invalid) => {
  expect(() => validateReports(JSON.stringify(invalid))).toThrow('fuzz reports');
});
