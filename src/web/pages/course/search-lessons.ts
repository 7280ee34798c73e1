/** Full-text search over the course. Import it lazily: it brings MiniSearch, the glossary and every lesson's text. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lesson-search';
import { loadSections } from 'virtual:search-passages';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import { DRILLS, getDrillPath } from '#/course/drills/drills';
import { getExplanationAnchor, getPuzzleAnchor } from '#/course/heading-id';
import type { Passage, Section } from '#/course/passage';
import { SIDE_TOOLS } from '#/course/side-tools';
import { formatList } from '#/engine/text';
import { type GlossaryEntry, glossaryEntries } from '#/web/pages/glossary/glossary-entries';
import type { SearchableLesson } from '#/web/pages/lesson/lesson-module';
import { PAGE_PATHS } from '#/web/router/route';
import { sitePages } from '#/web/router/site-pages';
import { createIndex, type IndexEntry } from './search-index';
import { getExcerpt } from './search-words';

export { revealPassage } from './reveal-passage';

/** The best match in a lesson, a puzzle or another page. Its text is empty if a lesson's number, term or title matched. */
export interface SearchMatch extends Passage {
  /** What matched, for `findMatchingWords`. */
  readonly words: readonly string[];
  readonly excerpt: ReturnType<typeof getExcerpt>;
}

export interface SearchResults {
  /** Best first, with the best puzzles after the first few. Each lesson and each page is listed once. */
  readonly matches: readonly SearchMatch[];
  /** The few glossary entries whose term or synonym matches best. */
  readonly terms: readonly GlossaryEntry[];
}

interface Entry extends IndexEntry {
  readonly passage: Passage;
  /** The glossary entry, if the text is its term or a synonym. */
  readonly term?: GlossaryEntry;
}

/** A reference would otherwise outrank the paragraph that explains the topic. */
const BOOSTS = { name: 5, symptom: 2.5, error: 2.5, title: 2, prose: 1, source: 0.3 };
const MAX_TERM_MATCHES = 5;
const MAX_PUZZLE_MATCHES = 2;
const PAGES_BEFORE_PUZZLES = 3;

const topics = new Map<string | null, string>(lessons.map(({ slug, term }) => [slug, term]));

function toPhraseEntry(passage: Passage, searchedText: string, boost: number): Entry {
  const { slug, path } = passage;
  const pageKey = slug ?? path;
  return { passage, pageKey, searchedText, context: topics.get(slug) ?? '', kind: 'phrase', boost };
}

function listLessonEntries({ slug, term, title, symptoms }: SearchableLesson): Entry[] {
  const toEntry = (searchedText: string, boost: number, text: string, path = `/learn/${slug}/`) =>
    toPhraseEntry({ slug, path, section: '', text }, searchedText, boost);
  return [
    toEntry(term, BOOSTS.name, ''),
    toEntry(title, BOOSTS.title, ''),
    ...symptoms.map((symptom) => toEntry(symptom, BOOSTS.symptom, symptom)),
    ...glossaryEntries
      .filter(({ lesson }) => lesson.slug === slug)
      .flatMap((entry) =>
        [entry.term, ...entry.also].map((name) => ({
          ...toEntry(name, BOOSTS.symptom, `Explains “${name}”`, entry.path),
          term: entry,
        })),
      ),
  ];
}

function listSectionEntries({ texts, errors = [], ...place }: Section): Entry[] {
  const boost = place.section === 'Sources' ? BOOSTS.source : BOOSTS.prose;
  return [
    ...texts.map((text) => ({ ...toPhraseEntry({ ...place, text }, text, boost), kind: 'prose' as const })),
    ...errors.map(([system, text]) => ({
      ...toPhraseEntry({ ...place, text }, text, BOOSTS.error),
      kind: 'error' as const,
      context: system,
    })),
  ];
}

const listedPages = [
  ...Object.entries(sitePages).map(([page, text]) => ({
    ...text,
    path: `/${PAGE_PATHS[page as keyof typeof sitePages]}`,
  })),
  ...SIDE_TOOLS.map(({ name, description, address }) => ({ title: name, description, path: address })),
  ...DRILLS.map((drill) => ({
    title: `Exercise: ${drill.title}`,
    description: `Practise with generated exercises: ${formatList(drill.lessons.map((slug) => topics.get(slug) ?? slug))}.`,
    path: `/${getDrillPath(drill)}`,
  })),
  // Without its situation, whose words would compete with the lessons' symptoms.
  ...PREPARED_DARES.map(({ id, title }) => ({
    title,
    description: sitePages.sharedDare.title,
    path: `/dare/${id}/`,
  })),
];

/** What else learners call a page, by its path. */
const OTHER_NAMES: Readonly<Record<string, readonly string[]>> = {
  '/practice/': ['Review', 'Puzzles', 'Test me'],
};

const pageEntries = listedPages.flatMap(({ title, description, path }) => {
  const passage = { slug: null, title, path, section: '', text: description };
  return [
    toPhraseEntry(passage, `${title} ${path}`, BOOSTS.name),
    ...(OTHER_NAMES[path] ?? []).map((name) => toPhraseEntry(passage, name, BOOSTS.name)),
    { ...toPhraseEntry(passage, description, BOOSTS.prose), kind: 'prose' as const },
  ];
});

/** What readers call the job of “Your system”. With “failure mode” or “service down”, it would outrank their lessons. */
const SYSTEM_PHRASES = [
  'my architecture',
  'architecture diagram',
  'blast radius',
  'FMEA',
  'effects analysis',
  'what-if analysis',
  'what if my database fails',
  'single point of failure',
  'SPOF',
  'resilience review',
];

const systemEntries = SYSTEM_PHRASES.map((phrase) => {
  const { title, description } = sitePages.system;
  const passage = { slug: null, title, path: `/${PAGE_PATHS.system}`, section: '', text: description };
  return toPhraseEntry(passage, phrase, BOOSTS.symptom);
});

/** A puzzle is also found by its concept and explanation. Its result shows neither, because they give the answer away. */
function listPuzzleEntries(sections: readonly Section[]): Entry[] {
  const textsByPath = new Map(sections.map(({ path, texts }) => [path, texts]));
  return puzzles.flatMap(({ id, lesson, title, concept }) => {
    const getTexts = (anchor: string) => textsByPath.get(`/learn/${lesson}/#${anchor}`) ?? [];
    const passage = { slug: lesson, title: `Puzzle: ${title}`, path: `/play/${id}/`, section: '', text: '' };
    const toEntry = (text: string, boost: number) => ({
      ...toPhraseEntry(passage, text, boost),
      pageKey: id,
    });
    return [
      toEntry(title, BOOSTS.name),
      // An id often names the harm where the title tells the story.
      toEntry(id, BOOSTS.title),
      toEntry(concept, BOOSTS.title),
      ...[getPuzzleAnchor(id), getExplanationAnchor(id)]
        .flatMap(getTexts)
        .map((text) => ({ ...toEntry(text, BOOSTS.prose), kind: 'prose' as const })),
    ];
  });
}

/** Builds the index, and returns a function that searches it. It tolerates other forms of a word, typos and extra words. */
export async function loadSearch(): Promise<(query: string) => SearchResults> {
  const sections = await loadSections();
  // An index of their own, so that puzzles change neither the rarity of words nor the order of lessons.
  const searchPuzzles = createIndex(listPuzzleEntries(sections));
  const search = createIndex([
    ...lessons.flatMap(listLessonEntries),
    ...sections.flatMap(listSectionEntries),
    ...pageEntries,
    ...systemEntries,
  ]);
  return (query) => {
    // Not in the index, because log lines are full of numbers.
    const numbered = lessons.find(({ number }) => number === Number(query));
    const text = numbered?.term ?? query;
    const { pages, completeEntries } = search(text);
    // The lessons have the puzzles' texts too, and their larger index is better at rejecting nonsense.
    const puzzlePages = pages.length > 0 ? searchPuzzles(text).pages.slice(0, MAX_PUZZLE_MATCHES) : [];
    return {
      matches: pages
        .toSpliced(PAGES_BEFORE_PUZZLES, 0, ...puzzlePages)
        .map(({ entry: { passage }, words }) => ({
          ...passage,
          words,
          excerpt: getExcerpt(passage.text, words),
        })),
      terms: [...new Set(completeEntries.flatMap(({ term }) => term ?? []))].slice(0, MAX_TERM_MATCHES),
    };
  };
}
