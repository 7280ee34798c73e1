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

/**
 * Words that count as the first of their line, in the course and in a query. A word stands for all its forms,
 * unless it starts with "=": "billed" means "charged", but a cloud's bill is something else.
 */
const SYNONYMS = [
  // Parts of a system
  'leader, leadership, primary, master',
  'replica, slave, standby, secondary, =follower, =followers',
  'server, node, machine, host, instance, pod, vm',
  'database, db',
  'record, row, document',
  'message, msg, sms',
  'device, phone',
  'job, task',
  'lock, mutex',
  'id, =identifier, =identifiers',
  'transaction, tx, txn',
  'clock, system time, server time, wall time',
  'postgresql, postgres, pg',
  'mongodb, mongo',
  'kubernetes, k8s',
  // What they do
  'charge, =billed, =billing, debit',
  'pay, paid, payment',
  'acknowledge, ack, acked',
  'reply, respond, =response, =responses',
  'run, ran, =executed, =executes, =executing',
  'submit, submission',
  'publish, emit',
  'create, insert',
  'delete, remove, erase, purge',
  'retry, resend, resent, reattempt',
  'restart, reboot, respawn',
  'deploy, deployment, redeploy, rollout, upgrade',
  'failover, switchover, takeover',
  'sync, =synchronisation, =synchronization',
  'push, websocket',
  'throttle, ratelimit',
  // What goes wrong
  'fail, failure',
  'crash, kill, die, died, dies, dying, =terminated, sigkill, sigterm, oomkilled, segfault',
  'lose, lost, loss, disappear, vanish, =missing',
  'duplicate, twice, double, dup, dupe, two times, multiple times, several times, more than once',
  'timeout, time out, timed out, times out, timing out',
  'hang, hung, freeze, froze, frozen',
  'stuck, stall, wedged',
  'unreachable, unresponsive, unhealthy',
  'stale, outdated, obsolete, out of date',
  'reappear, resurrect, undelete, revive',
  'overwrite, overwrote, overwritten, clobber',
  'disagree, diverge, mismatch, desync, out of sync, inconsistent, inconsistency',
  'collision, collide, clash',
  'overload, overwhelm, swamp, flood, hammer, spam, heavy load, high load',
  'exhaust, deplete, starve, starvation',
  'spike, surge, burst',
  'grow, accumulate, pile up, build up',
  'out of memory, oom, memory leak',
  'hot, hotspot, uneven, unevenly, unbalanced, imbalance, imbalanced',
  'partition, netsplit',
  'slow, sluggish',
  // How, where and when
  'remote, distant, far away',
  'immediately, instantly, right after, just after',
  'two, 2, dual, both, =multiple',
  'three, 3',
  'four, 4',
  'five, 5',
  'seven, 7',
  'eight, 8',
  'same, =identical',
  'concurrent, simultaneous',
  'forever, for ever, indefinitely, endless, endlessly',
  'wrong, wrongly, incorrect, incorrectly, erroneous',
  // Irregular forms
  'go, goes, went',
  'send, sent',
  'hold, held',
  'keep, kept',
  'sell, sold',
  'break, broke, broken',
  'write, wrote, written',
].map((line) => line.split(', '));

/** The term for each synonym, by its stem or by its exact form with the "=". */
const TERMS = new Map(
  SYNONYMS.flatMap((words) => {
    const keys = words.map((word) => (word.startsWith('=') ? word : stemmer(word.replaceAll(' ', ''))));
    return keys.map((key) => [key, keys[0]] as const);
  }),
);

/** Synonyms of several words, which are read as one word. */
const PHRASES = SYNONYMS.flat().filter((word) => word.includes(' '));
const COMPOUND = new RegExp(
  String.raw`(?:${PHRASES.join('|')})\b|[\p{L}\p{N}]+(?:['’-][\p{L}\p{N}]+)*`,
  'giu',
);
const PART = /\p{Lu}{2,}s(?!\p{Ll})|\p{Lu}+(?=\p{Lu}\p{Ll})|[\p{Lu}\p{N}]*[\p{Ll}\p{Lo}\p{N}'’]+|\p{Lu}+/gu;

/** Returns the term that stands for all forms and synonyms of a word, such as "retri" for "retrying". */
export function toTerm(word: string): string {
  const stem = stemmer(word);
  return TERMS.get(`=${word}`) ?? TERMS.get(stem) ?? stem;
}

/** True if the table of synonyms has the word. */
export const hasSynonyms = (word: string) => TERMS.has(`=${word}`) || TERMS.has(stemmer(word));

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
