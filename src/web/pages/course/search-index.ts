/** Ranks pages by their short texts, for a query, which may be a word, a sentence or a pasted log line. */
import MiniSearch, { type Query, type SearchResult } from 'minisearch';
import { findWords, hasSynonyms, toTerm } from './search-words';

export interface IndexEntry {
  /** Entries with the same key make one result. */
  readonly pageKey: string;
  readonly searchedText: string;
  /** Words that add to a match, but aren't one alone: the lesson's topic, or the system that prints an error. */
  readonly context: string;
  /** A phrase is a name or a symptom. */
  readonly kind: 'phrase' | 'error' | 'prose';
  readonly boost: number;
}

export interface IndexResults<Entry> {
  /** The best entry of each page that matches, with the terms that it matched. Best first. */
  readonly pages: readonly { entry: Entry; words: readonly string[] }[];
  /** The entries whose own text has every keyword, perhaps misspelt. Best first. */
  readonly completeEntries: readonly Entry[];
}

interface Keyword {
  /** The inverse document frequency: from about 2 for a common word to 8 for a unique one. */
  readonly rarity: number;
  /** Each page's share of the word's uses, from 0 to 1, by page key. */
  readonly pageShares: ReadonlyMap<string, number>;
}

interface Hit<Entry> {
  entry: Entry;
  score: number;
  keywords: Keyword[];
  /** How many of the keywords are in the entry's own text. */
  ownCount: number;
  words: string[];
  /** True if the query has all keywords of an error message, or of a phrase with several. */
  isQuoted?: boolean;
  /** True if the query has at least four words, and the entry has them in a row. */
  isVerbatim?: boolean;
}

const MAX_QUERY_LENGTH = 4000;
/** A longer query was probably pasted, so its unknown words are names, not typos. */
const MAX_TYPED_KEYWORDS = 5;
/** A query has results if a page has this share of the query's weight… */
const MIN_SHARE = 0.5;
/** …or, whatever else was pasted with it, if one of its entries has keywords with this total rarity… */
const MIN_RARITY = { phrase: 10, error: 10, prose: 24 };
/** …or if its topicality is this high. */
const MIN_TOPICALITY = 1.25;
/** Additive smoothing, in paragraphs, so that a word doesn't belong to the one page that happens to use it. */
const PRIOR_USES = 20;
/** Up to about this share of a word's uses, a page gains in proportion. Beyond it, the gain is logarithmic. */
const SATURATION_SHARE = 0.1;
const UNKNOWN_WORD_RARITY = 7;
/** A word this long, such as the name of an exception, is not there by chance, and counts double. */
const MIN_NAME_LENGTH = 16;
/** Each further hit on a page counts this share of the one before. */
const DECAY = 0.4;
/** Partial matches are left out if they score less than this share of the best match. */
const MIN_SCORE_SHARE = 0.05;
const MAX_RESCORED_HITS = 300;

/** Words that say nothing about the topic, in questions and in logs. */
const STOP_WORDS = new Set(
  `a an and are as at be been but by can cannot cant could did do does doesnt dont for from get gets getting got had has
  have how i if in into is it its me ms my no not o of on or our so sometimes still than that the their then there this to
  us using was we were what when which while why will with you your
  about among being may might must should some such these they those very would
  frequent frequently occasionally possible possibly potential potentially seem seems
  bug caused com err error errors exception fatal info issue issues java org problem problems warn warning`.split(
    /\s+/,
  ),
);

/** Matches a word with one typo, or two in a long word. Two swapped letters are one typo. */
function allowTypos(word: string): Query {
  const swaps = Array.from(
    { length: word.length - 1 },
    (_, i) => word.slice(0, i) + word[i + 1] + word[i] + word.slice(i + 2),
  );
  return { queries: [{ queries: [word], fuzzy: word.length > 7 ? 2 : 1 }, ...swaps] };
}

const listParts = (text: string) => findWords(text).flatMap(({ parts }) => parts.map(({ word }) => word));
const listPairs = (terms: readonly string[]) => terms.slice(1).map((term, i) => `${terms[i]} ${term}`);

const sumRarities = (keywords: readonly Keyword[]) => keywords.reduce((sum, { rarity }) => sum + rarity, 0);
/** The root keeps one rare word, which may be incidental, from outweighing two common ones. */
const sumWeights = (keywords: readonly Keyword[]) =>
  keywords.reduce((sum, { rarity }) => sum + Math.sqrt(rarity), 0);
const byScore = (a: { score: number }, b: { score: number }) => b.score - a.score;

const isInOwnText = ({ match }: SearchResult) => Object.values(match).flat().includes('searchedText');

/** Divides a word's uses among the pages. A use in a name or a symptom counts as many paragraphs. */
function getPageShares(uses: readonly IndexEntry[]): Map<string, number> {
  const total = uses.reduce((sum, { boost }) => sum + boost ** 2, PRIOR_USES);
  const shares = new Map<string, number>();
  for (const { pageKey, boost } of uses) shares.set(pageKey, (shares.get(pageKey) ?? 0) + boost ** 2 / total);
  return shares;
}

/**
 * Measures how much a whole page is about the keywords, as the logarithm of a factor for its score. A single
 * passage can have several of them by chance.
 */
function getTopicality(pageKey: string, keywords: readonly Keyword[]): number {
  const gains = keywords.map(({ pageShares }) =>
    Math.log1p((pageShares.get(pageKey) ?? 0) / SATURATION_SHARE),
  );
  return (2 * gains.reduce((sum, gain) => sum + gain, 0)) / Math.sqrt(keywords.length);
}

/** Returns the best hit of each page, or nothing if no page has enough of the keywords. `hits` are sorted by score. */
function rankPages<Entry extends IndexEntry>(
  hits: readonly Hit<Entry>[],
  keywords: readonly Keyword[],
  query: string,
) {
  const hitsByPage = new Map<string, [Hit<Entry>, ...Hit<Entry>[]]>();
  for (const hit of hits)
    if (!hitsByPage.get(hit.entry.pageKey)?.push(hit)) hitsByPage.set(hit.entry.pageKey, [hit]);
  const pages = [...hitsByPage.values()]
    .map((pageHits) => {
      const [best] = pageHits;
      const listFound = (some: readonly Hit<Entry>[]) => [...new Set(some.flatMap((hit) => hit.keywords))];
      // A word that is only somewhere else in the prose counts half.
      const mainHits = pageHits.filter((hit) => hit === best || hit.entry.kind !== 'prose');
      const share =
        (sumWeights(listFound(mainHits)) + sumWeights(listFound(pageHits))) / 2 / sumWeights(keywords);
      const isComplete = pageHits.some((hit) => hit.keywords.length === keywords.length);
      const hasStrongHit = pageHits.some(
        (hit) => hit.isQuoted || sumRarities(hit.keywords) >= MIN_RARITY[hit.entry.kind],
      );
      const topicality = getTopicality(best.entry.pageKey, keywords);
      const hitScore = pageHits.reduce((sum, hit, i) => sum + hit.score * DECAY ** i, 0);
      const score = share * Math.exp(topicality) * hitScore;
      const isMatch = share >= MIN_SHARE || hasStrongHit || topicality >= MIN_TOPICALITY;
      const quotes = pageHits.filter(({ isVerbatim }) => isVerbatim);
      // Two passages may differ only in the forms of their words.
      const shown = quotes.find(({ entry }) => entry.searchedText.includes(query)) ?? quotes[0] ?? best;
      return { ...shown, score, isComplete, isMatch };
    })
    .sort(byScore);
  // The thresholds don't filter single pages: the best page may miss them, while a worse one meets them.
  if (!pages.some(({ isMatch }) => isMatch)) return [];
  return pages.filter(
    ({ isComplete, score }) => isComplete || score >= MIN_SCORE_SHARE * (pages[0]?.score ?? 0),
  );
}

/** Builds an index, and returns a function that searches it. */
export function createIndex<Entry extends IndexEntry>(
  entries: readonly Entry[],
): (query: string) => IndexResults<Entry> {
  // Stemming is the slow part, and the course repeats its words.
  const terms = new Map<string, string>();
  const getTerm = (word: string) => terms.get(word) ?? toTerm(word);
  const unhyphenatedWords = new Set<string>();
  const index = new MiniSearch({
    fields: ['searchedText', 'context'],
    tokenize: (text) =>
      findWords(text).flatMap(({ word, parts, start, end }) => {
        if (!text.slice(start, end).includes('-')) unhyphenatedWords.add(word);
        return parts.length > 1 ? [word, ...parts.map((part) => part.word)] : word;
      }),
    // The word itself stays in the index, to match while it is unfinished or misspelt.
    processTerm(word) {
      const term = getTerm(word);
      terms.set(word, term);
      return term === word ? word : [term, word];
    },
    searchOptions: { processTerm: (term) => term, boost: { context: 0.4 } },
  });
  index.addAll(entries.map(({ searchedText, context }, id) => ({ id, searchedText, context })));

  /** Lists a query's different words. "fail-over" and "PostgreSQL" stay whole, because they are known words. */
  function listKeywords(query: string): string[] {
    const words = findWords(query).flatMap(({ word, parts }) =>
      unhyphenatedWords.has(word) || hasSynonyms(word) ? word : parts.map((part) => part.word),
    );
    const keywords = words.filter((word) => !STOP_WORDS.has(word));
    return [
      ...new Map((keywords.length > 0 ? keywords : words).map((word) => [getTerm(word), word])).values(),
    ];
  }

  /** Looks for any form of a word. If it was typed and the course doesn't have it, also looks for completions, or else for typos. */
  function searchKeyword(word: string, isTyped: boolean, isLast: boolean) {
    const isUnfinished = isTyped && !terms.has(word) && /\D/.test(word) && (isLast || word.length > 3);
    let results = index.search({
      queries: [getTerm(word), ...(isUnfinished ? [{ queries: [word], prefix: true }] : [])],
    });
    const isGuess = results.length === 0 && isTyped && /^\D{4,30}$/.test(word);
    if (isGuess) results = index.search(allowTypos(word));
    const pageShares = getPageShares(results.filter(isInOwnText).map(({ id }) => entries[id] as Entry));
    // Unknown IDs, times and addresses don't count against a match.
    if (results.length === 0)
      return { results, pageShares, rarity: /\d/.test(word) ? 0 : UNKNOWN_WORD_RARITY };
    const rarity = Math.log(entries.length / results.length) * (word.length >= MIN_NAME_LENGTH ? 2 : 1);
    return { results, pageShares, rarity };
  }

  const analyses = new Map<Entry, ReturnType<typeof analyze>>();
  function analyze({ searchedText }: Entry) {
    const words = findWords(searchedText).filter(({ word }) => !STOP_WORDS.has(word));
    return {
      pairs: [...new Set(listPairs(listParts(searchedText).map(getTerm)))],
      words: words.map(({ word }) => word),
    };
  }

  /** Rewards words in the query's order, and a phrase that the query contains in full. */
  function rescore(hit: Hit<Entry>, queryPairs: ReadonlySet<string>): Hit<Entry> {
    const { entry } = hit;
    const analysis = analyses.get(entry) ?? analyze(entry);
    analyses.set(entry, analysis);
    const sharedPairs = analysis.pairs.filter((pair) => queryPairs.has(pair));
    const found = analysis.words.filter(
      (word) => hit.words.includes(getTerm(word)) || hit.words.includes(word),
    );
    const phraseShare = entry.kind === 'prose' ? 0 : found.length / (analysis.words.length || 1);
    return {
      ...hit,
      score: hit.score * (1 + sharedPairs.length / 3) * (1 + 2 * phraseShare ** 2),
      isVerbatim: queryPairs.size >= 3 && sharedPairs.length === queryPairs.size,
      isQuoted: phraseShare === 1 && (entry.kind === 'error' || found.length > 1),
    };
  }

  return (text) => {
    const query = text.slice(0, MAX_QUERY_LENGTH);
    const words = listKeywords(query);
    const keywords = words.map((word, i) =>
      searchKeyword(word, words.length <= MAX_TYPED_KEYWORDS, i === words.length - 1),
    );

    const hitsById = new Map<number, Hit<Entry>>();
    for (const keyword of keywords)
      for (const result of keyword.results) {
        const { id, score, terms: words } = result;
        const hit = hitsById.get(id) ?? {
          entry: entries[id] as Entry,
          score: 0,
          keywords: [],
          ownCount: 0,
          words: [],
        };
        hitsById.set(id, hit);
        hit.score += score / words.length;
        hit.keywords.push(keyword);
        hit.words.push(...words);
        if (isInOwnText(result)) hit.ownCount += 1;
      }

    const queryPairs = new Set(listPairs(listParts(query).map(getTerm)));
    const hits = [...hitsById.values()]
      .filter(({ ownCount }) => ownCount > 0)
      .map((hit) => ({ ...hit, score: hit.score * sumWeights(hit.keywords) * hit.entry.boost }))
      .sort(byScore)
      .map((hit, i) => (i < MAX_RESCORED_HITS ? rescore(hit, queryPairs) : hit))
      .sort(byScore);
    const pages = rankPages(hits, keywords, query);
    return {
      pages: pages.map(({ entry, words }) => ({ entry, words })),
      completeEntries: hits.filter(({ ownCount }) => ownCount === keywords.length).map(({ entry }) => entry),
    };
  };
}
