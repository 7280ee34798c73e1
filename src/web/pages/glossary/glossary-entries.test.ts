import { lessons } from 'virtual:lesson-search';
import { expect, it } from 'vitest';
import { filterEntries, glossaryEntries, groupByLetter } from './glossary-entries';

const findTerms = (query: string) => filterEntries(glossaryEntries, query).map(({ term }) => term);

it('has an entry for every term, with the lesson that defines it', () => {
  expect(glossaryEntries).toHaveLength(lessons.flatMap(({ terms }) => terms).length);
  expect(glossaryEntries.find(({ id }) => id === 'fencing-token')?.lesson).toEqual({
    slug: 'split-brain',
    topic: 'Split brain',
  });
});

it('leads to a lesson’s statement only from the term that it states', () => {
  const getPath = (id: string) => glossaryEntries.find((entry) => entry.id === id)?.path;
  expect(getPath('flp-result')).toBe('/learn/paxos/#the-flp-result');
  expect(getPath('fencing-token')).toBe('/learn/split-brain/#the-statement');
  expect(getPath('lease')).toBe('/learn/split-brain/');
});

it('gives each entry and letter an anchor that nothing else on the page has', () => {
  const shellIds = ['root', 'main', 'menu'];
  const ids = [...shellIds, ...[...glossaryEntries, ...groupByLetter(glossaryEntries)].map(({ id }) => id)];
  expect(ids.filter((id, i) => ids.indexOf(id) !== i || !/^[a-z0-9-]+$/.test(id))).toEqual([]);
});

it('sorts and groups without regard to case, with digits first', () => {
  const sample = ['CRDT', 'cache', 'deadline', '3f + 1', '304 Not Modified', 'consensus'];
  const groups = groupByLetter(glossaryEntries.filter(({ term }) => sample.includes(term)));
  expect(groups.map(({ letter, entries }) => [letter, ...entries.map(({ term }) => term)])).toEqual([
    ['0–9', '304 Not Modified', '3f + 1'],
    ['C', 'cache', 'consensus', 'CRDT'],
    ['D', 'deadline'],
  ]);
});

it.each([
  ['part of a term', 'FENCING', ['fencing', 'fencing token']],
  ['a synonym', 'lww', ['last writer wins']],
  ['other punctuation', 'compare and set', ['compare-and-set']],
  ['a term, without the definitions that mention it', 'saga', ['saga', 'saga log']],
  ['a definition, if no name matches', 'Deutsch', ['fallacies of distributed computing']],
  ['an unknown word', 'xylophone', []],
])('filters by %s', (_what, query, terms) => {
  expect(findTerms(query)).toEqual(terms);
});

it('keeps every entry for an empty query', () => {
  expect(filterEntries(glossaryEntries, ' ')).toEqual(glossaryEntries);
});
