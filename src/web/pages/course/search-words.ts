/** How the search splits text into words, and how it shows the words that matched. */
import { stemmer } from 'stemmer';

export interface Word {
  /** In lower case, without apostrophes, hyphens and spaces. */
  readonly word: string;
  /** Offsets in the text. The end is exclusive. */
  readonly start: number;
  readonly end: number;
}

/** A word as it is written, with the parts between its hyphens and the humps of its camel case. */
export interface Compound extends Word {
  readonly parts: readonly Word[];
}

/** Characters of an excerpt: about two lines. */
const EXCERPT_LENGTH = 180;
const CONTEXT_LENGTH = 50;

const COMPOUND =
  /(?:tim(?:e[ds]?|ing) out|(?:two|multiple|several) times)\b|[\p{L}\p{N}]+(?:['’-][\p{L}\p{N}]+)*/giu;
const PART = /\p{Lu}{2,}s(?!\p{Ll})|\p{Lu}+(?=\p{Lu}\p{Ll})|[\p{Lu}\p{N}]*[\p{Ll}\p{Lo}\p{N}'’]+|\p{Lu}+/gu;

/** Words that count as the first of their line: irregular forms, abbreviations, and what other systems call it. */
const SYNONYMS = new Map(
  [
    'timeout timedout timesout timingout',
    'duplicate twice double dup twotimes multipletimes severaltimes',
    'lose lost loss',
    'run ran',
    'go went',
    'two 2',
    'leader leadership',
    'send sent',
    'hold held',
    'write wrote written',
    'fail failure',
    'stale outdated',
    'restart reboot',
    'job task',
    'primary master',
    'replica slave standby',
    'database db',
    'transaction tx txn',
    'acknowledge ack acked',
    'postgresql postgres pg',
    'mongodb mongo',
    'kubernetes k8s',
  ].flatMap((line) => {
    const stems = line.split(' ').map(stemmer);
    return stems.map((stem) => [stem, stems[0]] as const);
  }),
);

/** Returns the term that stands for all forms of a word, such as "retri" for "retrying". */
export function toTerm(word: string): string {
  const stem = stemmer(word);
  return SYNONYMS.get(stem) ?? stem;
}

function toWord({ 0: text, index }: RegExpExecArray, offset = 0): Word {
  const start = offset + index;
  return { word: text.toLowerCase().replace(/['’ -]/g, ''), start, end: start + text.length };
}

export const findWords = (text: string): Compound[] =>
  [...text.matchAll(COMPOUND)].map((match) => {
    const whole = toWord(match);
    const isCompound = /.[\p{Lu}-]/u.test(match[0]) && !match[0].includes(' ');
    const parts = isCompound ? [...match[0].matchAll(PART)].map((part) => toWord(part, match.index)) : [];
    return { ...whole, parts: parts.length > 1 ? parts : [whole] };
  });

/** Returns the words of a text, or else their parts, that are among `terms` as they are or as a term. */
export function findMatchingWords(text: string, terms: readonly string[]): Word[] {
  const isMatch = ({ word }: Word) => terms.includes(word) || terms.includes(toTerm(word));
  return findWords(text).flatMap<Word>((whole) => (isMatch(whole) ? whole : whole.parts.filter(isMatch)));
}

/** Cuts a text to the part with the most matching words, and splits it at each of them. */
export function getExcerpt(text: string, words: readonly string[]): { text: string; isMatch: boolean }[] {
  const found = findMatchingWords(text, words);
  const countFrom = ({ start }: Word) =>
    new Set(
      found
        .filter((other) => other.start >= start && other.end <= start + EXCERPT_LENGTH - CONTEXT_LENGTH)
        .map(({ word }) => word),
    ).size;
  const [first] = found.toSorted((a, b) => countFrom(b) - countFrom(a));
  const from = Math.min((first?.start ?? 0) - CONTEXT_LENGTH, text.length - EXCERPT_LENGTH);
  const start = from <= 0 ? 0 : text.lastIndexOf(' ', from) + 1;
  const space = text.indexOf(' ', Math.max(start + EXCERPT_LENGTH, first?.end ?? 0));
  const end = space < 0 ? text.length : space;
  const cuts = found.flatMap((word) =>
    word.start >= start && word.end <= end ? [word.start, word.end] : [],
  );
  return [start, ...cuts].map((cut, i) => ({
    text: `${i === 0 && start > 0 ? '… ' : ''}${text.slice(cut, cuts[i] ?? end)}${i === cuts.length && end < text.length ? ' …' : ''}`,
    isMatch: i % 2 === 1,
  }));
}
