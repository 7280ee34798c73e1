/** Rules for the text that learners read: lessons, documents and string literals in the app. */

import {
  blankCode,
  blankOut,
  example,
  getLineNumber,
  isLintSource,
  isMarkdown,
  isScript,
  isTest,
  type Rule,
  type SourceFile,
  type Violation,
} from './rule';
import { scanScript, type TextSpan } from './scan-script';

function findReadableText(file: SourceFile): TextSpan[] {
  const { path, text } = file;
  if (isLintSource(path)) return [];
  if (isMarkdown(path)) return [{ text: blankCode(text).replace(/\{[^{}\n]*\}/g, blankOut), offset: 0 }];
  return /^(?:src|lessons)\//.test(path) && isScript(path) && !isTest(path) ? scanScript(file).strings : [];
}

function findMatches(file: SourceFile, span: TextSpan, pattern: RegExp, advice: string): Violation[] {
  return [...span.text.matchAll(pattern)].map((match) => ({
    path: file.path,
    line: getLineNumber(file.text, span.offset + match.index),
    message: `“${match[0].trim()}”: ${advice}.`,
  }));
}

const EXCLAMATION = /[\p{L}\p{N})"”’]!+(?=$|[\s"”’)<])/gmu;
const EMOJI = /\p{Emoji_Presentation}/gu;
const MARKETING_WORD =
  /\b(?:seamless(?:ly)?|effortless(?:ly)?|blazing(?:ly)?|world-class|cutting-edge|best-in-class|revolutionary|game-chang\w+|supercharge\w*|next-level|powerful|stunning)\b/gi;

/** The people on the stage may exclaim, unlike the course itself. */
const isSpeech = ({ text }: SourceFile, { offset }: TextSpan): boolean =>
  /\bsays: ['`]?$/.test(text.slice(Math.max(0, offset - 8), offset));

const neutralTone: Rule = {
  name: 'neutral tone',
  fix: 'state the fact plainly',
  check: (files) =>
    files.flatMap((file) =>
      findReadableText(file).flatMap((span) => [
        ...(isSpeech(file, span) ? [] : findMatches(file, span, EXCLAMATION, 'no exclamation marks')),
        ...findMatches(file, span, EMOJI, 'no emoji'),
        ...findMatches(file, span, MARKETING_WORD, 'no marketing words'),
      ]),
    ),
  invalid: [
    example('an exclamation in a page', 'lessons/a/lesson.mdx', 'The message is lost!'),
    example('an exclamation in a string', 'lessons/a/lesson.ts', "const quiz = { right: 'Well done!' };"),
    example('an exclamation in JSX', 'src/web/pages/a.tsx', 'const element = <p>Well done!</p>;'),
    example('an emoji', 'README.md', 'Break it \u{1F525} yourself.'),
    example('a marketing word', 'README.md', 'A powerful lab.'),
  ],
  valid: [
    example('code in a page', 'lessons/a/lesson.mdx', 'Write `!lost` here.\n\n```ts\nif (!lost) go!\n```'),
    example('a person’s speech', 'lessons/a/puzzles.ts', "const reaction = { says: 'My pizza!' };"),
    example('an image', 'README.md', '![The figure of a lesson](public/screenshot.png)'),
    example('negation', 'src/web/pages/a.tsx', 'const element = <p hidden={!open}>{a !== b}</p>;'),
    example('arrows and check marks', 'src/web/stage/a.ts', "const label = 'a → b ✓';"),
  ],
};

const LESSON_NUMBER = /\blessons?\s+\d+/gi;
const TABLE_OF_LESSON_NUMBERS = /^\| *Lessons? *\|(?=.*\n.*\n\| *\d)/gm;
const ADJACENT_LESSON = /\bthe (?:next|last|previous) lesson\b/gi;

const lessonReferences: Rule = {
  name: 'lesson references',
  fix: 'name the lesson by its topic or slug, and in a lesson link to it as [topic](/learn/slug/)',
  check: (files) =>
    files
      // Tests quote the numbers that the app computes and shows.
      .filter(({ path }) => !isLintSource(path) && !isTest(path) && !path.split('/').includes('e2e'))
      .flatMap((file) =>
        [
          LESSON_NUMBER,
          TABLE_OF_LESSON_NUMBERS,
          ...(/^lessons\/[^/]+\//.test(file.path) ? [ADJACENT_LESSON] : []),
        ].flatMap((pattern) =>
          findMatches(file, { text: file.text, offset: 0 }, pattern, 'this breaks when a lesson is added'),
        ),
      ),
  invalid: [
    example('a number in a page', 'lessons/a/lesson.mdx', 'Lesson 12 explains it.'),
    example('a range in a question', 'lessons/a/lesson.ts', "const hint = 'See lessons 2 to 9.';"),
    example('a number in a comment', 'src/protocols/a.ts', '/** The shop of lesson 31. */'),
    example('numbers in a table', 'README.md', '| Lesson | Spec |\n| --- | --- |\n| 18 | `backup` |'),
    example('an adjacent lesson', 'lessons/a/lesson.mdx', 'The next lesson is about that.'),
  ],
  valid: [
    example('a link', 'lessons/a/lesson.mdx', 'The lesson on [sagas](/learn/sagas/) has 3 steps.'),
    example('slugs in a table', 'README.md', '| Lesson | Spec |\n| --- | --- |\n| `sagas` | `trip` |'),
    example('a computed number', 'src/web/app/a.tsx', 'const element = <p>Lesson {lesson.number}</p>;'),
  ],
};

export const wordingRules: readonly Rule[] = [neutralTone, lessonReferences];
