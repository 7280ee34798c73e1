// Measures the exercises' sandbox against plain Node, the test against replaying its effect cache, the CLI's
// watchdog, and for each exercise and stage how soon it fails and how well its parts spread over workers.
import { createContext, runInContext } from 'node:vm';
import { median, medianRatio, type ReportRow, timeInterleaved } from '#/tooling/bench/measure';
import { testSource } from '../cli/test-source';
import { EffectCache } from '../model/effect-cache';
import { catalog, getExercise, host, runTest, runToEnd, watchedHost } from '../model/exercises.fixture';
import { planTest } from '../model/generate-schedules';
import { createModule } from '../model/module';
import { loadProgram } from '../model/program';
import { compile } from '../model/sandbox/compile';
import { Sandbox } from '../model/sandbox/sandbox';
import { runPart } from '../model/test-program';

const EVENTS = 2_000;
const MAX_FAILING_FILES = 8;
const ENVIRONMENT = '[0,0,1]';
const BOOT = JSON.stringify([
  'boot',
  { id: 'a', peers: ['b'], neighbours: ['b'], disk: {}, incarnation: 0, outputs: [] },
]);
const REQUEST = JSON.stringify(['message', 'b', 'add', { body: { amount: 1 }, callId: '0.1' }]);
const SOURCE =
  "node.on('add', async ({ amount }) => { await 0; node.disk.set('sum', (node.disk.get('sum') ?? 0) + amount); });";

function createRatioRow(label: string, ratio: number, max: number): ReportRow {
  return { label, measured: `${ratio.toPrecision(2)} times`, goal: `at most ${max}`, isMet: ratio <= max };
}

async function measureMs(work: () => unknown): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

async function benchmarkSandbox(): Promise<ReportRow[]> {
  const code = compile(SOURCE);
  const sandbox = await Sandbox.create(host, code);
  const context = createContext({ InternalError: Error });
  const runtime = runInContext(host.runtimeSource, context)(runInContext(host.inspectorSource, context));
  runtime.load(runInContext(code, context));
  sandbox.step(ENVIRONMENT, BOOT);
  runtime.put(`${ENVIRONMENT}\n${BOOT}`);

  const ratios = [];
  for (let round = 0; round < 7; round++) {
    const sandboxMs = await measureMs(() =>
      Array.from({ length: EVENTS }, () => sandbox.step(ENVIRONMENT, REQUEST)),
    );
    const nodeMs = await measureMs(async () => {
      for (let i = 0; i < EVENTS; i++) {
        runtime.put(`${ENVIRONMENT}\n${REQUEST}`);
        // The handler has finished when its reply appears.
        while (!JSON.parse(runtime.take())[1].some(([type]: string[]) => type === 'send'))
          await Promise.resolve().then().then().then().then();
      }
    });
    ratios.push(sandboxMs / nodeMs);
  }
  const resetMs = (await measureMs(() => Array.from({ length: EVENTS }, () => sandbox.reset()))) / EVENTS;
  const createMs = await measureMs(() => Sandbox.create(host, code));
  return [
    createRatioRow('async event, against the same code in node:vm', median(ratios), 12),
    createRatioRow('node reset, against a new sandbox', resetMs / createMs, 0.02),
  ];
}

async function benchmarkEffectCache(): Promise<ReportRow> {
  const { exercise, right } = getExercise('idempotency-keys');
  const program = await loadProgram(host, exercise, right[0]?.source ?? '');
  runTest(program);
  const cache = new EffectCache();
  cache.merge(program.cache.rows);
  const { live, replayed } = timeInterleaved(
    {
      live() {
        program.cache.clear();
        return runTest(program);
      },
      replayed: () => runTest({ ...program, cache, module: createModule(exercise, cache) }),
    },
    3,
  );
  return createRatioRow('test, against the same test from its effect cache', medianRatio(live, replayed), 6);
}

async function benchmarkWatchdog(): Promise<ReportRow> {
  const { exercise, right } = getExercise('idempotency-keys');
  const source = right[0]?.source ?? '';
  const ratios = [];
  for (let round = 0; round < 3; round++) {
    const watchedMs = await measureMs(() => testSource(watchedHost, exercise, source));
    ratios.push(
      watchedMs / (await measureMs(async () => runTest(await loadProgram(host, exercise, source)))),
    );
  }
  return createRatioRow('test in the CLI, against the same test without a watchdog', median(ratios), 1.5);
}

/** Returns when the last part would end, if each free worker took the next one. Ignores starting the workers. */
function getParallelMs(partsMs: readonly number[], workerCount: number): number {
  const endsMs: number[] = Array(workerCount).fill(0);
  for (const ms of partsMs) {
    const earliest = Math.min(...endsMs);
    endsMs[endsMs.indexOf(earliest)] = earliest + ms;
  }
  return Math.max(...endsMs);
}

async function benchmarkExercise({
  slug,
  exercise,
  starter,
  right,
  wrong,
}: (typeof catalog)[number]): Promise<ReportRow[]> {
  const program = await loadProgram(host, exercise, right[0]?.source ?? '');
  const partsMs = [];
  for (const part of planTest(program))
    partsMs.push(await measureMs(() => runToEnd(runPart(program, part, 0))));
  const passMs = getParallelMs(partsMs, 1);
  const stride = Math.ceil((1 + wrong.length) / MAX_FAILING_FILES);
  const failMs = [];
  for (const { source } of [starter, ...wrong].filter((_, i) => i % stride === 0))
    failMs.push(await measureMs(async () => runTest(await loadProgram(host, exercise, source))));
  const compare = (label: string, ms: number, max: number): ReportRow => {
    const row = createRatioRow(`${slug}: ${label}, against a pass`, ms / passMs, max);
    return { ...row, measured: `${row.measured} (${Math.round(ms)} ms, ${Math.round(passMs)} ms)` };
  };
  return [
    compare('find and shrink', median(failMs), 0.5),
    compare('its parts spread over four workers', getParallelMs(partsMs, 4), 0.5),
  ];
}

export async function* run(): AsyncIterable<ReportRow> {
  yield* await benchmarkSandbox();
  yield await benchmarkEffectCache();
  yield await benchmarkWatchdog();
  for (const exercise of catalog) yield* await benchmarkExercise(exercise);
}
