import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('comments');
const scenario = schema.parse(await scenarioLoaders.birthday()) as Scenario;

const press = (id: string, at: number): Variant['script'] => {
  const command = scenario.actions.find((action) => action.id === id)?.command;
  if (!command) throw new Error(`There is no button ${id}.`);
  return [{ at, command }];
};
const says = (knobs: Variant['knobs'], script: Variant['script'] = [], params: Variant['params'] = {}) => {
  const run = finish(scenario, module, { knobs, params, ...(script ? { script } : {}) });
  return resultAt(scenario, module, { ...run, metrics: null })?.says;
};
const again = press('again', 1_500_000);
const [once, twice] = [
  'Your phone says “sent”. Friends see your comment.',
  'Your phone says “sent”. Friends see 2 comments.',
];
const keepsTrying = { 'after-timeout': 'until confirmed' };
const remembers = { memory: 'with the work' };

it('is well formed', () => expect(scenarioProblems(scenario, module)).toEqual([]));

it('says “not sent” of a comment that friends see, and shows it twice if somebody tries again', () => {
  expect(says({})).toBe('Your phone says “not sent”. Friends see your comment.');
  expect(says({}, again)).toBe(twice);
  expect(says({ 'no-signal': 0 })).toBe(once);
});

it('is right and shows it once only if the phone keeps trying and the server remembers', () => {
  expect(says(keepsTrying)).toBe(twice);
  expect(says(remembers)).toBe('Your phone says “not sent”. Friends see your comment.');
  expect(says(remembers, again)).toBe(once);
  expect(says({ ...keepsTrying, ...remembers })).toBe(once);
});

it('says “refused” if the server does', () => {
  expect(says({ 'no-signal': 0 }, press('refuse', 0))).toBe('Your phone says “refused”, and that’s true.');
});

it('sums up several comments', () => {
  const sum = (knobs: Variant['knobs']) =>
    says({ lost: 30, 'no-signal': 0, ...knobs }, [], { orders: 20, everyUs: 500_000 });
  expect(sum({})).toMatch(/^\d+ comments are “not sent”\. Friends see \d+\.$/);
  expect(sum(keepsTrying)).toMatch(/^Friends see \d+ of 20 comments twice\.$/);
  expect(sum({ ...keepsTrying, ...remembers })).toBe('All 20 comments are sent. Friends see each once.');
});

it('can stand beside any number of comments, when it says “not sent”', () => {
  const found = exploreScenario(scenario, module, { properties: Object.keys(module.properties) });
  expect(found.complete).toBe(true);
  expect(Object.keys(found.violations).sort()).toEqual(['not sent means not shown', 'shown at most once']);
});
