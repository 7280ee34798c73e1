/** `npm run test:real [lesson…]` runs the lessons' snippets on real servers. See ../real/README.md. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { program } from 'commander';
import { compareDesignModel } from '../real/compare-design-model';
import { compareIsolationModel } from '../real/compare-isolation-model';
import { compareSystemModel } from '../real/compare-system-model';
import { MissingServerError } from '../real/find-programs';
import {
  EXPERIMENT_SUFFIX,
  formatCounts,
  formatRecordCommand,
  hashSnippet,
  RECORDING_SUFFIX,
  type Recording,
} from '../real/recording';
import { Scope } from '../real/scope';
import { type PostgresServer, startPostgres } from '../real/servers';
import { type Experiment, Testbed } from '../real/testbed';

const LESSONS = new URL('../../../lessons/', import.meta.url);

/** Only catches hangs. */
const TESTBED_LIMIT_MS = 10 * 60_000;

program
  .name('npm run test:real --')
  .description('Runs the lessons’ snippets on throwaway PostgreSQL, Redis, etcd and Prometheus servers.')
  .argument('[lesson...]', 'the lessons to run (default: all)')
  .option('--record', 'renew the recordings that the pages show')
  .parse();
const shouldRecord = program.opts().record === true;

const rootScope = new Scope();
let sharedPostgres: Promise<PostgresServer> | undefined;
let activeTestbed: Testbed | undefined;
let isExiting = false;

async function exit(code: number): Promise<void> {
  if (isExiting) return;
  isExiting = true;
  await activeTestbed?.close();
  await rootScope.close();
  process.exit(code);
}

/** Rejects the work in progress. Set while a testbed is open. */
let failTestbed: (error: unknown) => void = () => {};

async function withTestbed<T>(work: (testbed: Testbed) => Promise<T>): Promise<T> {
  if (isExiting) throw new Error('Interrupted.');
  const testbed = new Testbed(() => (sharedPostgres ??= startPostgres(rootScope)));
  activeTestbed = testbed;
  try {
    return await new Promise<T>((resolve, reject) => {
      failTestbed = reject;
      work(testbed).then(resolve, reject);
      void sleep(TESTBED_LIMIT_MS).then(() => reject(new Error('The experiment hangs.')));
    });
  } finally {
    await testbed.close();
  }
}

/** Returns the counts as text. Throws unless the bug does harm, the fix does none, and the recording agrees. */
async function runExperiment(slug: string, file: URL): Promise<string> {
  const { snippets, fault, harm, run }: Experiment = (await import(file.href)).default;
  const products: Record<string, string> = {};
  const runSide = (side: 'bug' | 'fix') =>
    withTestbed(async (testbed) => {
      const counts = await run(testbed, side);
      Object.assign(products, testbed.products);
      return counts;
    });
  const [bug, fix] = [await runSide('bug'), await runSide('fix')];
  const summary = `Bug ${formatCounts(bug).padEnd(10)}  Fix ${formatCounts(fix).padEnd(8)}  ${harm}`;
  if (!(bug.harmed > 0)) throw new Error(`${summary}\nThe bug did no harm.`);
  if (fix.harmed !== 0 || !(fix.total > 0)) throw new Error(`${summary}\nThe fix didn't hold.`);

  const hashes = snippets.map((name) => [name, hashSnippet(readFileSync(new URL(name, file), 'utf8'))]);
  const versions = Object.entries(products).sort();
  const recording: Recording = {
    fault,
    harm,
    bug,
    fix,
    products: Object.fromEntries(versions.length > 0 ? versions : [['Node.js', process.versions.node]]),
    snippets: Object.fromEntries(hashes),
  };
  const path = new URL(file.href.replace(EXPERIMENT_SUFFIX, RECORDING_SUFFIX));
  if (shouldRecord) writeFileSync(path, `${JSON.stringify(recording, null, 2)}\n`);
  const recorded = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
  // Other versions of the servers are welcome, if they give the same counts.
  if (!isDeepStrictEqual({ ...recorded, products: recording.products }, recording))
    throw new Error(`${summary}\nThe recording is out of date. Renew it: ${formatRecordCommand(slug)}`);
  return summary;
}

const checks = readdirSync(LESSONS).flatMap((slug) => {
  const folder = new URL(`${slug}/production/`, LESSONS);
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith(EXPERIMENT_SUFFIX))
    .map((name) => ({
      slug,
      name: name.replace(EXPERIMENT_SUFFIX, ''),
      run: () => runExperiment(slug, new URL(name, folder)),
    }));
});
checks.push({
  slug: 'isolation',
  name: 'model',
  run: () => withTestbed((testbed) => compareIsolationModel(testbed, shouldRecord)),
});
checks.push({ slug: 'designs', name: 'model', run: () => withTestbed(compareDesignModel) });
checks.push({ slug: 'system', name: 'model', run: () => withTestbed(compareSystemModel) });

if (process.platform === 'win32')
  program.error(
    'The experiments need Unix signals. Run them in WSL: https://learn.microsoft.com/windows/wsl/install',
  );
const slugs = new Set(checks.map(({ slug }) => slug));
for (const slug of program.args)
  if (!slugs.has(slug)) program.error(`"${slug}" has no experiment. Choose from: ${[...slugs].join(', ')}.`);

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => exit(130));
// The output was piped to a program that has ended.
process.stdout.on('error', () => exit(1));
// For example, a snippet that doesn't listen for its client's `error` event.
process.on('uncaughtException', (error) => failTestbed(error));

const selected = checks.filter(({ slug }) => program.args.length === 0 || program.args.includes(slug));
const width = Math.max(...selected.map(({ slug, name }) => `${slug}/${name}`.length));
const installHelp = new Set<string>();
let passed = 0;
for (const { slug, name, run } of selected) {
  const label = `${slug}/${name}`.padEnd(width);
  try {
    console.log(`ok    ${label}  ${await run()}`);
    passed++;
  } catch (error) {
    if (isExiting) break;
    const isMissing = error instanceof MissingServerError;
    if (isMissing) installHelp.add(error.message);
    console.log(`FAIL  ${label} `, isMissing ? 'A server is missing.' : error);
  }
}
for (const help of installHelp) console.log(`\n${help}`);
console.log(`\n${passed} of ${selected.length} passed in ${Math.round(process.uptime())} s.`);
await exit(passed === selected.length ? 0 : 1);
