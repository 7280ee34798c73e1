/** The front matter of a `lesson.mdx`, which the build and `lab verify` both check. */

import { parse } from 'yaml';
import { z } from 'zod';
import { STATEMENT_ANCHOR } from '../heading-id.ts';
import type { ParsedStatement } from '../statement.ts';

const nonEmptyText = z.string().trim().min(1);

/** A glossary entry: a technical term that this lesson, and no other, defines. */
const term = z.strictObject({
  term: nonEmptyText.max(60),
  /** A short definition that makes sense outside the lesson. */
  means: nonEmptyText.max(240),
  /** Synonyms. Words that are only related belong in `symptoms`. */
  also: z.array(nonEmptyText).default([]),
});

/** An error message or log line of a real system. */
const errorMessage = z.strictObject({
  /** The product or library that prints it. */
  system: nonEmptyText.max(40),
  /** Its exact words, after the name of its exception or code if it has one. Write … for the parts that vary. */
  message: nonEmptyText.max(200),
  /** What has happened, in the terms of this lesson. */
  means: nonEmptyText.max(160),
  /** The address of the source code, documentation or bug report in which you read the message. */
  source: nonEmptyText.startsWith('https://'),
});

export const FrontMatter = z.strictObject({
  /** The subtitle. Must not reveal the answer to the lesson's opening. */
  title: nonEmptyText.max(40),
  /** The topic, as people would search for it: the heading and the page title. */
  term: nonEmptyText.max(36),
  /** The main idea in one or two plain sentences: under the subtitle, in search results and in link previews. */
  summary: nonEmptyText.max(200),
  /** The takeaways shown under "What to remember". */
  takeaways: z.array(nonEmptyText.max(120)).length(3, 'write exactly three lines'),
  /** The teaser shown at the end of the previous lesson. */
  teaser: nonEmptyText.refine((line) => line.split(/\s+/).length <= 12, 'write at most 12 words'),
  /** What people search for when they need this lesson: problems as they would describe them, and synonyms. */
  symptoms: z.array(nonEmptyText.max(60)).min(1),
  /** What real systems print when this failure happens. "In production" lists them, and search finds them. Leave it out if the failure is silent. */
  errors: z.array(errorMessage).default([]),
  terms: z.array(term).min(1),
});

export type FrontMatter = z.infer<typeof FrontMatter>;

/**
 * Parses the front matter of an MDX source.
 * @throws If it is missing or invalid. The message names `file`.
 */
export function parseFrontMatter(source: string, file: string): FrontMatter {
  const block = /^---\r?\n([\s\S]*?)\r?\n---/.exec(source);
  if (block === null)
    throw new Error(`${file} has no front matter: begin it with a block between two lines of ---.`);
  const result = FrontMatter.safeParse(parse(block[1] ?? ''));
  if (result.success) return result.data;
  const problems = result.error.issues.map(
    (issue) => `${issue.path.join('.') || 'the block'}: ${issue.message}`,
  );
  throw new Error(`${file}: invalid front matter. ${problems.join('; ')}.`);
}

/**
 * Returns a page's main statement.
 * @throws If it has none, or its name is not among `terms`. The message names `file`.
 */
export function findMainStatement(
  statements: readonly ParsedStatement[],
  file: string,
  terms: FrontMatter['terms'],
): ParsedStatement {
  const main = statements.find(({ anchor }) => anchor === STATEMENT_ANCHOR);
  if (!main) throw new Error(`${file}: write <Statement kind="…" name="…"> around the lesson’s main result.`);
  if (!terms.some(({ term }) => term.toLowerCase() === main.name.toLowerCase()))
    throw new Error(`${file}: add "${main.name}" to the terms, so that the glossary leads to the statement.`);
  return main;
}
