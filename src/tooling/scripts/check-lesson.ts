/**
 * `npm run lesson -- <slug>`: quick checks for a lesson's author. Formats the lesson and its protocol, then checks
 * types, lint rules, front matter and every claim and question, and runs its golden files and oracle. Problems in
 * other files are only counted. Runs neither browser tests nor other unit tests.
 */

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { program } from 'commander';
import { CourseError } from '#/course/node/course-error';
import { findProtocolFolder } from '#/course/node/load-content';
import { readCourse } from '#/course/node/read-course';
import type { ItemResult } from '#/course/verify/verification-result';
import { formatCount, getErrorMessage } from '#/engine/text';
import { lint, projectRoot, readProjectFiles, rules } from '../lint/lint';
import { listPuzzleFiles } from '../vite/puzzle-modules';
import { readLessons } from '../vite/read-lessons';
import { countWords } from '../vite/reading-time';
import { expandTerms, findDuplicateTerms } from '../vite/term-definitions';

/** The tests that read a lesson's `tests` folder. */
const LESSON_TESTS = [
  'src/course/results/stage-golden.slow.test.ts',
  'src/course/results/puzzle-golden.slow.test.ts',
  'src/course/results/result-golden.slow.test.ts',
  'src/course/results/lesson-results.slow.test.ts',
  'src/course/playground/truth.slow.test.ts',
];

interface ProcessResult {
  readonly hasFailed: boolean;
  readonly stdout: string;
  /** Both stdout and stderr. */
  readonly output: string;
}

interface Problems {
  /** In the lesson or its protocol. */
  readonly own: readonly string[];
  readonly countElsewhere: number;
}

interface Verification {
  readonly failures: readonly string[];
  /** Whether the data and puzzles are valid, which the lesson's tests assume. */
  readonly isPlayable: boolean;
}

const runNode = (...args: string[]): Promise<ProcessResult> =>
  new Promise((resolve) => {
    const options = { cwd: projectRoot, env: { ...process.env, NO_COLOR: '1' }, maxBuffer: 2 ** 26 };
    execFile(process.execPath, args, options, (error, stdout, stderr) => {
      resolve({ hasFailed: error !== null, stdout, output: `${stdout}${stderr}`.trim() });
    });
  });

/** Runs a tool from node_modules, and returns its output lines if it fails. */
async function runTool(path: string, ...args: string[]): Promise<readonly string[]> {
  const { hasFailed, output } = await runNode(`node_modules/${path}`, ...args);
  return hasFailed ? output.split('\n') : [];
}

async function verifyLesson(slug: string, shouldUpdate: boolean): Promise<Verification> {
  const { stdout, output } = await runNode(
    '--import',
    '@oxc-node/core/register',
    'src/cli/main.ts',
    'verify',
    slug,
    `--golden=${shouldUpdate ? 'update' : 'check'}`,
    '--json',
  );
  if (stdout === '') return { failures: [output], isPlayable: false };
  const results: ItemResult[] = JSON.parse(stdout);
  const failed = results.filter(({ verdict }) => verdict !== 'passed');
  return {
    failures: failed.map(
      ({ kind, id, verdict, detail }) =>
        `${kind} ${id}: ${verdict === 'unknown' ? 'unknown. ' : ''}${detail.replaceAll('\n', '\n  ')}`,
    ),
    isPlayable: !failed.some(({ kind }) => kind === 'schema' || kind === 'puzzle'),
  };
}

async function recordPuzzles(slug: string): Promise<readonly string[]> {
  const { stdout, output } = await runNode(
    '--import',
    '@oxc-node/core/register',
    'src/cli/main.ts',
    'puzzles',
    slug,
    '--record',
    '--json',
  );
  if (stdout === '') return [output];
  const reports: { id: string; problems: string[] }[] = JSON.parse(stdout);
  return reports.flatMap(({ id, problems }) => problems.map((problem) => `${id}: ${problem}`));
}

async function runLessonTests(slug: string, shouldUpdate: boolean): Promise<readonly string[]> {
  // Read by `lesson-results.fixture.ts`.
  process.env.FAULTLINE_CHECKED_LESSON = slug;
  const args = ['run', ...LESSON_TESTS, '--reporter=dot', '--maxWorkers=1'];
  if (shouldUpdate) return runTool('vitest/vitest.mjs', ...args, '--update');
  const lines = await runTool('vitest/vitest.mjs', ...args);
  if (lines.length === 0) return [];
  return [...lines, `If a golden file should change, run: npm run lesson -- ${slug} --update`];
}

function checkFrontMatter(slug: string, page: string): Problems {
  const own: string[] = [];
  let unreadableCount = 0;
  const lessons = readSlugs().flatMap((other) => {
    try {
      return readLessons(projectRoot, other);
    } catch (error) {
      if (other === slug) own.push(getErrorMessage(error));
      else unreadableCount++;
      return [];
    }
  });
  try {
    // Without its front matter, the lesson's own terms would all be reported as undefined.
    if (own.length === 0) {
      expandTerms(page, `lessons/${slug}/lesson.mdx`, lessons);
      for (const file of listPuzzleFiles(projectRoot, slug))
        expandTerms(readFileSync(file, 'utf8'), file, lessons);
    }
  } catch (error) {
    own.push(getErrorMessage(error));
  }
  const otherDuplicates = findDuplicateTerms(lessons.filter((lesson) => lesson.slug !== slug));
  own.push(...findDuplicateTerms(lessons).filter((duplicate) => !otherDuplicates.includes(duplicate)));
  return { own, countElsewhere: unreadableCount + otherDuplicates.length };
}

function lintProject(): readonly string[] {
  const files = readProjectFiles();
  return rules.flatMap((rule) => lint(rule, files));
}

/** Returns one message per type error. The compiler indents an error's further lines. */
async function checkTypes(): Promise<readonly string[]> {
  const options = ['--pretty', 'false', '--incremental', '--tsBuildInfoFile', '.cache/types.tsbuildinfo'];
  const lines = await runTool('typescript/bin/tsc', ...options);
  return lines.length === 0 ? [] : lines.join('\n').split(/\n(?=\S)/);
}

/** Splits messages by the path that they start with. One without a path, such as a tool's crash, is the author's. */
function splitByFolder(messages: readonly string[], folders: readonly string[]): Problems {
  const own = messages.filter(
    (message) =>
      !/^[\w./-]*[./][\w-]+[:(]/.test(message) || folders.some((folder) => message.startsWith(`${folder}/`)),
  );
  return { own, countElsewhere: messages.length - own.length };
}

/** Returns the lesson's folder and its protocol's. Verification reports a scenario or protocol that can't be loaded. */
async function findOwnFolders(slug: string): Promise<readonly string[]> {
  const folder = `lessons/${slug}`;
  const protocolFolder = await import(pathToFileURL(`${projectRoot}${folder}/scenario.ts`).href).then(
    (exports) => findProtocolFolder(String(exports.default?.protocol)),
    () => null,
  );
  return protocolFolder === null ? [folder] : [folder, protocolFolder];
}

/** Prints the outcome of a check, and sets the exit code if the lesson or its protocol has problems. */
function report(title: string, { own, countElsewhere }: Problems): void {
  const note = countElsewhere > 0 ? ` (${formatCount(countElsewhere, 'problem')} elsewhere)` : '';
  console.log(`${own.length > 0 ? 'FAIL' : 'ok  '} ${title}${note}`);
  for (const problem of own) console.log(problem.replace(/^/gm, '     '));
  if (own.length > 0) process.exitCode = 1;
}

/** Records, verifies and tests a lesson. It skips a step that would only repeat the errors of the one before. */
async function checkRuns(slug: string, shouldUpdate: boolean): Promise<void> {
  if (shouldUpdate) {
    const problems = await recordPuzzles(slug);
    report('puzzle recordings', { own: problems, countElsewhere: 0 });
    if (problems.length > 0) {
      console.log('skip verification, golden files and oracle, until the puzzles pass');
      return;
    }
  }
  const { failures, isPlayable } = await verifyLesson(slug, shouldUpdate);
  report('verification', { own: failures, countElsewhere: 0 });
  if (isPlayable)
    report('golden files and oracle', { own: await runLessonTests(slug, shouldUpdate), countElsewhere: 0 });
  else console.log('skip golden files and oracle, until the data and the puzzles pass');
}

async function checkLesson(slug: string, shouldUpdate: boolean): Promise<void> {
  const folders = await findOwnFolders(slug);
  console.log(`Checking ${folders.join(' and ')}.`);
  mkdirSync(`${projectRoot}.cache`, { recursive: true });
  // Format first, because the other checks report line numbers.
  const biomeArgs = ['check', '--write', '--diagnostic-level=error', ...folders];
  report('format and lint', {
    own: await runTool('@biomejs/biome/bin/biome', ...biomeArgs),
    countElsewhere: 0,
  });

  const typeErrors = checkTypes();
  const page = readFileSync(`${projectRoot}lessons/${slug}/lesson.mdx`, 'utf8');
  report('front matter and terms', checkFrontMatter(slug, page));
  report('project rules', splitByFolder(lintProject(), folders));
  await checkRuns(slug, shouldUpdate);
  report('types', splitByFolder(await typeErrors, folders));
  console.log(`The page has ${countWords(page)} words.`);
}

function readSlugs(): readonly string[] {
  try {
    return readCourse(projectRoot).slugs;
  } catch (error) {
    if (error instanceof CourseError) program.error(error.message, { exitCode: 2 });
    throw error;
  }
}

await program
  .name('npm run lesson --')
  .argument('[slug]', 'the name of the lesson’s folder')
  .option('--update', 'record its puzzles again, and renew its golden files', false)
  .action(async (slug: string | undefined, { update }: { update: boolean }) => {
    const slugs = readSlugs();
    if (slug !== undefined && slugs.includes(slug)) await checkLesson(slug, update);
    else program.error(`Which lesson? There are: ${slugs.join(', ')}.`, { exitCode: 2 });
  })
  .parseAsync();
