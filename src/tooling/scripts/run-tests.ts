/**
 * `npm test` and `npm run test:full`. Two sequences of stages run side by side, and continue after a failure.
 * The last line is always `N passed, N failed`.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { Argument, Option, program } from 'commander';
import { readCourse } from '#/course/node/read-course';
import type { TestScope } from '#/engine/sim/testing/sample.fixture';
import { COURSE_SCRIPTS, getSharedOutputPath, runCourseScript } from '../vite/run-script';
import { ensureBrowser } from './browsers.mjs';
import {
  applyExitCode,
  type Counts,
  countFuzzResults,
  countPlaywright,
  countVerdicts,
  countVitest,
  type FuzzResult,
  type LessonVerdict,
} from './test-reports';

const REPORT_DIR = resolve('.cache/test');
/** Only catches hangs. */
const STAGE_TIMEOUT_MS = 240 * 60_000;

const { isTTY } = process.stdout;

/** Runs a script with this Node. Windows cannot spawn `npm` or `.bin` shims without a shell. */
async function runNode(args: string[], output: 'inherit' | 'pipe' = 'inherit') {
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', output, 'inherit'],
    timeout: STAGE_TIMEOUT_MS,
  });
  let stdout = '';
  child.stdout?.setEncoding('utf8').on('data', (chunk) => {
    stdout += chunk;
  });
  const [code] = await once(child, 'close');
  return { exitCode: code === 0 && !child.killed ? 0 : 1, stdout };
}

/** Runs commands in parallel and counts each as one check. */
async function runChecks(...commands: string[]): Promise<Counts> {
  const results = await Promise.all(commands.map((command) => runNode(command.split(' '))));
  const failed = results.filter(({ exitCode }) => exitCode !== 0).length;
  return { passed: results.length - failed, failed };
}

/** Returns the path for a report, after deleting the report of any earlier run. */
function prepareReport(name: string): string {
  const path = resolve(REPORT_DIR, `${name}.json`);
  rmSync(path, { force: true });
  return path;
}

async function runVitest(project: string): Promise<Counts> {
  const report = prepareReport(project);
  const { exitCode } = await runNode([
    'node_modules/vitest/vitest.mjs',
    'run',
    `--project=${project}`,
    '--silent=passed-only',
    ...(isTTY ? [] : ['--no-color']),
    `--reporter=${isTTY ? 'dot' : 'minimal'}`,
    '--reporter=json',
    `--outputFile.json=${report}`,
  ]);
  return applyExitCode(countVitest(JSON.parse(readFileSync(report, 'utf8'))), exitCode);
}

async function runPlaywright(
  project: string,
  browser: Parameters<typeof ensureBrowser>[0] = 'chromium',
): Promise<Counts> {
  if (results.get('build')?.failed) throw new Error('Not run, because the build failed.');
  await ensureBrowser(browser);
  const report = prepareReport(project);
  process.env.PLAYWRIGHT_JSON_OUTPUT_FILE = report;
  const { exitCode } = await runNode([
    'node_modules/@playwright/test/cli.js',
    'test',
    '--config=e2e/playwright.config.ts',
    `--project=${project}`,
    `--reporter=${isTTY ? 'dot' : 'list'},json`,
    ...(lesson ? [`--grep=lesson ${lesson}:`] : []),
  ]);
  return applyExitCode(countPlaywright(JSON.parse(readFileSync(report, 'utf8'))), exitCode);
}

/** Runs a CLI command for one target, or for all with one shard per core. Prints the entries that fail. */
async function runCli<Entry>(
  command: string,
  target: string | undefined,
  count: (entries: Entry[]) => Counts,
  ...options: string[]
) {
  const length = Math.min(availableParallelism(), 16);
  const shards = target ? [[target]] : Array.from({ length }, (_, i) => ['--shard', `${i + 1}/${length}`]);
  const runs = await Promise.all(
    shards.map((args) =>
      runNode(
        ['--import', '@oxc-node/core/register', 'src/cli/main.ts', command, ...args, ...options, '--json'],
        'pipe',
      ),
    ),
  );
  const entries = runs.flatMap(({ stdout }): Entry[] => JSON.parse(stdout || '[]'));
  for (const entry of entries) if (count([entry]).failed) console.dir(entry, { depth: null });
  return {
    entries,
    counts: applyExitCode(count(entries), Math.max(...runs.map(({ exitCode }) => exitCode))),
  };
}

/** Saves what the builds and the Vitest runs would each compute again from the whole course. */
async function shareOutputs(verdicts: readonly LessonVerdict[]): Promise<void> {
  const root = resolve('.');
  writeFileSync(getSharedOutputPath(root, 'verify'), JSON.stringify(verdicts));
  const names = Object.keys(COURSE_SCRIPTS) as (keyof typeof COURSE_SCRIPTS)[];
  await Promise.all(
    names.map(async (name) =>
      writeFileSync(getSharedOutputPath(root, name), await runCourseScript(root, name)),
    ),
  );
  process.env.FAULTLINE_VERIFIED_ROOT = root;
}

/** Searches the whole project for unused code, and for globals that a layer's platform doesn't have. */
const auditSources = () =>
  runChecks(
    'node_modules/knip/bin/knip.js --config=.config/knip.ts --no-progress',
    // Without tests as entry points, this finds the files that only tests import.
    'node_modules/knip/bin/knip.js --config=.config/knip.ts --no-progress --production --include=files',
    'node_modules/typescript/bin/tsc -p .config/tsconfig.headless.json --checkers 1',
    'node_modules/typescript/bin/tsc -p .config/tsconfig.cli.json --checkers 1',
  );

const sumCounts = (counts: readonly Counts[]): Counts => ({
  passed: counts.reduce((sum, { passed }) => sum + passed, 0),
  failed: counts.reduce((sum, { failed }) => sum + failed, 0),
});

const stages = {
  lint: () =>
    runChecks(
      'src/tooling/scripts/check-lockfile.mjs',
      'node_modules/@biomejs/biome/bin/biome ci --colors=off .',
    ),
  // Each further checker would repeat much of the first one's work, on a core that another stage needs.
  types: () =>
    runChecks(
      'node_modules/typescript/bin/tsc --checkers 1 --incremental --tsBuildInfoFile .cache/types.tsbuildinfo',
    ),
  async verify() {
    const { entries, counts } = await runCli<LessonVerdict>(
      'verify',
      lesson,
      countVerdicts,
      '--golden=check',
    );
    if (!lesson) await shareOutputs(entries);
    const [slowest] = entries.toSorted((a, b) => (b.cpuSeconds ?? 0) - (a.cpuSeconds ?? 0));
    if (slowest?.cpuSeconds)
      console.log(`Slowest lesson: ${slowest.lesson}, ${slowest.cpuSeconds.toFixed(1)} CPU seconds`);
    return counts;
  },
  async fuzz() {
    const scenario = lesson && (await import(`../../../lessons/${lesson}/scenario.ts`)).default.name;
    const { counts } = await runCli<FuzzResult>('fuzz-report', scenario, (reports) => {
      // Each scenario that is fuzzed without an exception also counts as one passed check.
      const { passed, failed } = countFuzzResults(reports);
      return { passed: passed + reports.length, failed };
    });
    return counts;
  },
  build: () => runChecks('node_modules/vite/bin/vite.js build'),
  smoke: () => runPlaywright('smoke'),
  unit: () => runVitest('unit'),
  audit: auditSources,
  sweeps: () => runVitest('slow'),
  flows: () => runPlaywright('slow-chromium'),
  size: () => runPlaywright('size'),
  chromium: () => runPlaywright('chromium'),
  firefox: () => runPlaywright('firefox', 'firefox'),
  webkit: () => runPlaywright('webkit', 'webkit'),
  long: () => runVitest('long'),
} satisfies Record<string, () => Promise<Counts>>;

type Stage = keyof typeof stages;

const ALL_STAGES = Object.keys(stages) as Stage[];
const QUICK_STAGES: Stage[] = ['lint', 'types', 'verify', 'smoke', 'unit'];
/** The argument `slow` selects these. */
const SLOW_STAGES: Stage[] = ['audit', 'sweeps', 'flows'];
const LESSON_STAGES: Stage[] = ['verify', 'fuzz', 'smoke', 'size', 'chromium'];
/** These often wait, or use only one core, so they run beside the others. The longest of them starts early. */
const BACKGROUND_STAGES: Stage[] = ['lint', 'types', 'build', 'flows', 'smoke', 'audit'];
/** The smoke test plays the build of `npm start` instead. */
const STAGES_NEEDING_BUILD: Stage[] = ['flows', 'size', 'chromium', 'firefox', 'webkit'];

program
  .name('npm test --')
  .addArgument(new Argument('[stages...]', 'run only these stages').choices([...ALL_STAGES, 'slow']))
  .addOption(new Option('--lesson <slug>', 'test one lesson').choices(readCourse('.').slugs))
  .option('--slow', 'add the slow stages to the quick ones, as CI does')
  .option('--full', 'run every stage, as `npm run test:full` does')
  .option('--exhaustive', 'run every case of a sweep, instead of a sample')
  .addOption(
    new Option('--seed <number>', 'select other samples and random trials')
      .env('FAULTLINE_SEED')
      .default('1'),
  )
  .option('--no-build', 'test the existing dist/')
  .parse();
const { slow, full, exhaustive, lesson, build, seed } = program.opts<{
  slow?: true;
  full?: true;
  exhaustive?: true;
  lesson?: string;
  build: boolean;
  seed: string;
}>();

const defaultStages = (full ? ALL_STAGES : QUICK_STAGES).filter(
  (stage) => !lesson || LESSON_STAGES.includes(stage),
);
const selected = new Set(program.args.length > 0 ? program.args : defaultStages);
if (selected.delete('slow') || slow) for (const stage of SLOW_STAGES) selected.add(stage);
if (!build) selected.delete('build');
else if (STAGES_NEEDING_BUILD.some((stage) => selected.has(stage))) selected.add('build');
// Otherwise the build would verify the lessons by itself, and the sweeps would compute their pictures again.
if (selected.has('build') && !lesson) selected.add('verify');

function getScope(): TestScope {
  if (exhaustive || lesson) return 'exhaustive';
  return full ? 'release' : 'quick';
}

mkdirSync(REPORT_DIR, { recursive: true });
// Read by `sample.fixture.ts` and `e2e/support/lesson-slugs.ts`.
process.env.FAULTLINE_SCOPE = getScope();
process.env.FAULTLINE_SEED = seed;
if (lesson) process.env.FAULTLINE_LESSON = lesson;
// The simulations allocate many short-lived objects, which a larger young generation collects much less often.
process.env.NODE_OPTIONS = `--max-semi-space-size=128 ${process.env.NODE_OPTIONS ?? ''}`;
const results = new Map<Stage, Counts & { seconds: number }>();

async function runStage(stage: Stage): Promise<void> {
  console.log(`\n== ${stage}`);
  const startMs = performance.now();
  const counts = await stages[stage]().catch((error: Error) => {
    console.error(error.message);
    return { passed: 0, failed: 1 };
  });
  results.set(stage, { ...counts, seconds: Math.round((performance.now() - startMs) / 1000) });
}

// The build reads the verdicts of `verify`, which is the first stage in the foreground.
const verified = selected.has('verify') ? runStage('verify') : undefined;
const foregroundStages = ALL_STAGES.filter(
  (stage) => stage !== 'verify' && !BACKGROUND_STAGES.includes(stage),
);

async function runBackground(): Promise<void> {
  for (const stage of BACKGROUND_STAGES.filter((name) => selected.has(name))) {
    if (stage === 'build' || stage === 'smoke') await verified;
    await runStage(stage);
  }
}

const background = runBackground();
await verified;
for (const stage of foregroundStages.filter((name) => selected.has(name))) {
  if (STAGES_NEEDING_BUILD.includes(stage)) await background;
  await runStage(stage);
}
await background;

const total = sumCounts([...results.values()]);
console.table(Object.fromEntries(results));
console.log(
  `Took ${Math.round(process.uptime())} s. Samples and random trials used seed ${seed}. Repeat them with --seed ${seed}.`,
);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;
