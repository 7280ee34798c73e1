import { expect, it } from 'vitest';
import type { Exercise } from './exercise';
import { getStarterPath, parseExerciseFolder, sortCatalog } from './exercise-folders';

const createEntry = (folder: string, difficulty?: Exercise['difficulty']) => ({
  ...parseExerciseFolder(folder),
  exercise: { difficulty } as Exercise,
});

it('orders by difficulty, then by lesson, and puts the stages last', () => {
  const entries = [
    createEntry('b/project/10-last'),
    createEntry('b/project/2-log-repair'),
    createEntry('a', 'easy'),
    createEntry('b', 'hard'),
    createEntry('c', 'easy'),
  ];
  const slugs = sortCatalog(entries, ['b', 'c', 'a']).map(({ slug }) => slug);
  expect(slugs).toEqual(['c', 'a', 'b', 'b-log-repair', 'b-last']);
});

it('rejects a stage without a number, a missing difficulty and a name that is taken', () => {
  expect(() => createEntry('a/project/log')).toThrow('must be named like');
  expect(() => sortCatalog([createEntry('a')], [])).toThrow('has no difficulty');
  const sameName = [createEntry('a-log', 'easy'), createEntry('a/project/1-log')];
  expect(() => sortCatalog(sameName, [])).toThrow('called a-log');
});

it('starts a later stage from the solution of the stage before it', () => {
  const [first, second] = [createEntry('a/project/1-vote'), createEntry('a/project/2-log')];
  expect(getStarterPath(first, [first, second])).toBe('a/project/1-vote/starter.js');
  expect(getStarterPath(second, [first, second])).toBe('a/project/1-vote/solution.js');
  expect(() => getStarterPath(second, [second])).toThrow('has no stage 1');
});
