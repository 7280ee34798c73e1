/**
 * `npm run lesson -- <slug>`: all that can be said of one lesson and its protocol in seconds, while somebody writes it. It
 * formats them, and then checks types, house rules, the top of the page and every proof. Leaves out the browsers, and
 * the tests of the protocol (`npx vitest run src/protocols/<name>`).
 */

import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { rules } from '../lint/house';
import { readHouse } from '../lint/read-house';
import { tell } from '../lint/rule';
import { parseFrontMatter } from '../vite/front-matter';
import { wordsIn } from '../vite/minutes';

const root = fileURLToPath(new URL('../../../', import.meta.url));

interface Ended {
  readonly status: number;
  readonly stdout: string;
  readonly output: string;
}

/** Runs one of the project's own tools with this Node. */
const tool = (file: string, ...args: string[]): Promise<Ended> =>
  new Promise((resolve) => {
    const options = { cwd: root, env: { ...process.env, NO_COLOR: '1' }, maxBuffer: 2 ** 26 };
    execFile(process.execPath, [`node_modules/${file}`, ...args], options, (error, stdout, stderr) => {
      const status = error ? Number(error.code) || 1 : 0;
      resolve({ status, stdout, output: `${stdout}${stderr}`.trim() });
    });
  });

/** Each check gives the lines that say what is wrong, and where; none if nothing is. */
type Check = (folder: string) => Promise<readonly string[]>;

const linesOf = ({ status, output }: Ended): readonly string[] => (status === 0 ? [] : output.split('\n'));

const format: Check = async (folder) =>
  linesOf(
    await tool(
      '@biomejs/biome/bin/biome',
      'check',
      '--write',
      '--diagnostic-level=error',
      folder,
      'src/protocols',
    ),
  );

const types: Check = async () =>
  linesOf(
    await tool('typescript/bin/tsc', '--incremental', '--tsBuildInfoFile', '.cache/lesson.tsbuildinfo'),
  );

const proofs: Check = async (folder) => {
  const { stdout, output } = await tool(
    'tsx/dist/cli.mjs',
    'src/cli/main.ts',
    'prove',
    slugOf(folder),
    '--json',
  );
  if (stdout === '') return [output];
  const verdicts = JSON.parse(stdout) as { kind: string; id: string; verdict: string; detail: string }[];
  return verdicts.flatMap(({ kind, id, verdict, detail }) =>
    verdict === 'held' ? [] : [`${kind} ${id}: ${verdict === 'unknown' ? 'unknown. ' : ''}${detail}`],
  );
};

const frontMatter: Check = async (folder) => {
  try {
    parseFrontMatter(readFileSync(`${root}${folder}/lesson.mdx`, 'utf8'), `${folder}/lesson.mdx`);
    return [];
  } catch (error) {
    return [error instanceof Error ? error.message : String(error)];
  }
};

const houseRules: Check = async () => {
  const house = readHouse(root);
  return rules.flatMap((rule) => rule.check(house).map((violation) => tell(rule, violation)));
};

const slugOf = (folder: string): string => folder.replace(/^lessons\/\d+-/, '');

async function say(title: string, wrong: Promise<readonly string[]>): Promise<boolean> {
  const lines = await wrong;
  console.log(
    [`${lines.length > 0 ? 'FAIL' : 'ok  '} ${title}`, ...lines.map((l) => `     ${l}`)].join('\n'),
  );
  return lines.length === 0;
}

async function check(folder: string): Promise<boolean> {
  mkdirSync(`${root}.cache`, { recursive: true });
  // Formatting moves lines, and the others name them.
  const formatted = await say('format and lint', format(folder));
  const others = await Promise.all([
    say('types', types(folder)),
    say('proofs', proofs(folder)),
    say('top of the page', frontMatter(folder)),
    say('house rules', houseRules(folder)),
  ]);
  const words = wordsIn(readFileSync(`${root}${folder}/lesson.mdx`, 'utf8'));
  console.log(`The page has ${words} words. Aim for 600 to 900.`);
  return formatted && others.every(Boolean);
}

const folders = readdirSync(`${root}lessons`).filter((name) => /^\d+-/.test(name));
const [wanted = ''] = process.argv.slice(2);
const folder = folders.find((name) => name === wanted || slugOf(`lessons/${name}`) === wanted);
if (folder === undefined) {
  const all = folders.map((name) => slugOf(`lessons/${name}`)).join(', ');
  console.error(`Which lesson? Write npm run lesson -- a-short-name. There are: ${all}.`);
  process.exitCode = 2;
} else if (!(await check(`lessons/${folder}`))) process.exitCode = 1;
