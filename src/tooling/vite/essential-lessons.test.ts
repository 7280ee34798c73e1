/** A learner may skip the other lessons, so no essential lesson may rely on one. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readLessons } from './read-lessons';

const lessons = readLessons('.');
const deeperLessons = lessons.filter(({ isEssential }) => !isEssential);

/** Glossary terms that a reader understands in their everyday sense. */
const EVERYDAY_WORDS = [
  'anomaly',
  'bandwidth',
  'buffer',
  'cache',
  'chosen',
  'deadline',
  'false alarm',
  'in doubt',
  'probe',
  'promise',
  'push',
  'safety',
  'snapshot',
  'throughput',
  'UUID',
];

/** Returns the text that teaches, without the front matter, the headings and the reference sections. */
const readText = (folder: string): string =>
  readFileSync(`${folder}/lesson.mdx`, 'utf8')
    .replace(/^---[\s\S]*?\n---/, '')
    .replace(/<(InProduction|Limitations|Sources)>[\s\S]*?<\/\1>|^#.*/gm, '');

describe.each(lessons.filter(({ isEssential }) => isEssential))(
  'the essential lesson $slug',
  ({ folder }) => {
    const text = readText(folder);

    it('opens without a link to a deeper lesson', () => {
      const [intro] = /<Opening\b[\s\S]*<\/Opening>/.exec(text) ?? [];
      expect(intro).toBeDefined();
      expect(
        deeperLessons.map(({ slug }) => slug).filter((slug) => intro?.includes(`/learn/${slug}/`)),
      ).toEqual([]);
    });

    it('explains or links each term that a deeper lesson defines', () => {
      const explained =
        text.match(/<Term[^>]*>[^<]*|\[[^\]]*\]\([^)]*|(?<!\*)\*[^*\n]+\*(?!\*)/g)?.join('\n') ?? '';
      const uses = (source: string, term: string) =>
        new RegExp(`\\b${term.replace(/[+.]/g, '\\$&')}(?:s|y)?\\b`, 'i').test(source);
      const unexplained = deeperLessons
        .flatMap(({ terms }) => terms.map(({ term }) => term))
        .filter((term) => !EVERYDAY_WORDS.includes(term) && uses(text, term) && !uses(explained, term));
      expect(unexplained).toEqual([]);
    });
  },
);
