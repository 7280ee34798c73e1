import { expect, it } from 'vitest';
import { loadProtocol } from '#/protocols';
import { proveLesson } from './lesson';
import { small } from './small.fixture';

const rpc = await loadProtocol('rpc');

/** What the prover objects to in the small lesson with these parts. */
const wrongWith = (parts: object): string =>
  proveLesson('small', { ...small, ...parts }, rpc)
    .flatMap(({ verdict, detail }) => (verdict === 'held' ? [] : [detail]))
    .join(' ');

it.each([
  ['retries', 0, /^$/],
  ['retries', 1, /twins retry, right: "charged at most once" should hold/],
  ['retrys', 0, /No world of the lesson has the setting/],
])('asks a promise only of worlds in which %s is %d', (param, is, said) => {
  const checks = [{ property: 'charged at most once', only: { param, is } }];
  expect(wrongWith({ scenario: { ...small.scenario, checks } })).toMatch(said);
});

it('runs a world that only a figure in the text shows', () => {
  expect(wrongWith({ figures: { eager: { knobs: { retries: 12 } } } })).toMatch(
    /retries is a number from 0 to 3/,
  );
});

it.each([undefined, 'What happens to the card when a reply is lost'])(
  'refuses a question named %s',
  (name) => {
    expect(wrongWith({ bet: { ...small.bet, name } })).toMatch(/bet.name/);
  },
);
