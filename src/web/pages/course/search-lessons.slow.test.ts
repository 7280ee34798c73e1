import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lesson-search';
import { loadSections } from 'virtual:search-passages';
import { expect, it } from 'vitest';
import { symptoms as outageSymptoms } from './course-outline';
import reportedQueries from './reported-queries.fixture.tsv?raw';
import { loadSearch } from './search-lessons';
import { findWords } from './search-words';

const search = await loadSearch();
const sections = await loadSections();
const passages = sections.flatMap(({ texts, errors = [], ...place }) =>
  [...texts, ...errors.map(([, message]) => message)].map((text) => ({ ...place, text })),
);
const searchLessons = (query: string) => search(query).matches.filter(({ title }) => !title);
const searchTerms = (query: string) => search(query).terms;
const findSlugs = (query: string) => searchLessons(query).map(({ slug }) => slug);

it.each(
  reportedQueries
    .trim()
    .split('\n')
    .map((line) => line.split('\t')),
)('lists a fitting lesson among the first three results for "%s"', (query = '', slugs = '') => {
  const paths = search(query).matches.map(({ path }) => path);
  expect(paths.slice(0, 3)).toContainEqual(expect.stringMatching(`^/learn/(${slugs})/`));
});

it('finds each error message inside a log line', () => {
  const messages = sections.flatMap(({ slug, errors = [] }) => errors.map(([, text]) => ({ slug, text })));
  expect(messages.length).toBeGreaterThan(50);
  for (const { slug, text } of messages) {
    const filled = text.replaceAll('…', '4711');
    const line = `2031-05-04T10:15:02.113Z ERROR [acme-billing,7f3a9c] pid=4411 c.acme.InvoiceSync: ${filled} at InvoiceSync.kt:88`;
    expect.soft(findSlugs(line).slice(0, 3), line).toContain(slug);
  }
});

it('ranks each lesson first for its own number, term and title', () => {
  for (const { slug, number, term, title } of lessons)
    for (const query of [String(number), term, title]) expect.soft(findSlugs(query)[0], query).toBe(slug);
});

it('finds each lesson by each of its symptoms and glossary terms', () => {
  for (const { slug, symptoms, terms } of lessons)
    for (const query of [...symptoms, ...terms.flatMap(({ term, also }) => [term, ...also])])
      expect.soft(findSlugs(query), query).toContain(slug);
});

it('agrees with the outage symptoms on the course page', () => {
  for (const [slug, symptom] of outageSymptoms) expect.soft(findSlugs(symptom)[0], symptom).toBe(slug);
});

it.each(['Cassandra', 'Kubernetes', 'Redis', 'Stripe'])(
  'finds exactly the lessons that mention %s',
  (word) => {
    const pattern = new RegExp(`\\b${word}`, 'i');
    const texts = [
      ...passages,
      ...lessons.map((lesson) => ({
        slug: lesson.slug,
        text: [...lesson.symptoms, ...lesson.terms.flatMap(({ term, also }) => [term, ...also])].join(' '),
      })),
    ];
    const slugs = texts.filter(({ text }) => pattern.test(text)).map(({ slug }) => slug);
    expect(slugs).not.toEqual([]);
    expect(new Set(findSlugs(word))).toEqual(new Set(slugs));
  },
);

it('finds a passage by eight of its words in a row', () => {
  const sample = passages.filter(({ text }, i) => i % 40 === 0 && findWords(text).length > 12);
  expect(sample.length).toBeGreaterThan(20);
  for (const { slug, text } of sample) {
    const words = findWords(text).slice(3, 11);
    const query = text.slice(words[0]?.start, words[7]?.end);
    expect.soft(searchLessons(query).find((match) => match.slug === slug)?.text, query).toContain(query);
  }
});

it('finds each puzzle by its title', () => {
  for (const { id, title } of puzzles)
    expect
      .soft(
        search(title).matches.map(({ path }) => path),
        title,
      )
      .toContain(`/play/${id}/`);
});

it('finds each glossary entry by its term and by each synonym', () => {
  for (const { term, also } of lessons.flatMap(({ terms }) => terms))
    for (const query of [term, ...also])
      expect
        .soft(
          searchTerms(query).map((entry) => entry.term),
          query,
        )
        .toContain(term);
});
