import { lessons, parts } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { findSystemName, labTopics } from './lab-topics';

it('lists every lesson under its term, and no name twice', () => {
  const listed = labTopics.flatMap(({ systems }) => systems.map(({ term }) => term));
  expect(listed).toEqual(expect.arrayContaining(lessons.map(({ term }) => term)));
  expect(new Set(listed).size).toBe(listed.length);
});

it('groups the systems as the course groups its lessons, with the five main topics first', () => {
  const findTitle = (name: string) =>
    labTopics.find(({ systems }) => systems.some(({ scenario }) => scenario === name))?.title;
  const titles = labTopics.map(({ title }) => title);
  expect(titles.toSorted()).toEqual(parts.map(({ title }) => title).toSorted());
  expect(titles.slice(3, 6)).toEqual(['Clocks', 'Failure modes', 'Timeouts and retries']);
  expect(['byzantine', 'ntp', 'raft-5'].map(findTitle)).toEqual(['Failure modes', 'Clocks', 'Consensus']);
});

it('gives every size of a cluster its name, and no other scenario', () => {
  expect(['raft-7', 'raft-figure-8', 'raft-figure-7', 'raft'].map(findSystemName)).toEqual([
    'Raft cluster',
    'Raft’s commit rule',
    undefined,
    'Raft leader election',
  ]);
});
