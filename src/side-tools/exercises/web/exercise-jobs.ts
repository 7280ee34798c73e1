/**
 * The jobs that run a learner's code. They report progress at least every `HEARTBEAT_MS` while they work, and
 * the page terminates the worker if they stop doing so.
 */

import wasmUrl from '@jitl/quickjs-wasmfile-release-sync/wasm?url';
import { computeFailureTable, type FailureTable } from '#/engine/analysis/failure-table';
import type { RunInput } from '#/engine/sim';
import type { JobContext } from '#/web/workers/jobs';
import { CodeError } from '../model/code-error';
import { debugRun } from '../model/debugger/debug-run';
import type { Faults } from '../model/exercise-run';
import { createScenario, type ExerciseRun } from '../model/exercise-run';
import { explainFaults } from '../model/explain-faults';
import { findUnknownNames, type UnknownName } from '../model/find-unknown-names';
import { planTest } from '../model/generate-schedules';
import { type Cost, type CostComparison, measureCost } from '../model/measure-cost';
import { loadProgram, type Program, recordRun } from '../model/program';
import { compile } from '../model/sandbox/compile';
import inspectorSource from '../model/sandbox/inspector.js?raw';
import runtimeSource from '../model/sandbox/runtime.js?raw';
import type { TestPart } from '../model/test-part';
import { getOutline, runPart, shrinkPart } from '../model/test-program';
import { getCatalogEntry } from './bundled-exercises';

interface CodeRequest {
  readonly slug: string;
  readonly source: string;
}

interface TestRequest extends CodeRequest {
  readonly seed?: number;
}

/** A thrown error would lose its line on the way to the page. */
export type CodeOutcome<T> = { value: T } | { error: { message: string; line: number | null } };

const HEARTBEAT_MS = 100;

const solutions = import.meta.glob<string>('../content/**/solution.js', {
  eager: true,
  query: '?raw',
  import: 'default',
});
/** By slug. */
const referenceCosts = new Map<string, Cost>();

let wasm: WebAssembly.Module | undefined;
let cached: (CodeRequest & { readonly program: Program }) | undefined;
const plans = new WeakMap<Program, { readonly seed: number | undefined; readonly parts: TestPart[] }>();
let sendHeartbeat = () => {};
let nextHeartbeatAt = 0;

function watch<T>(work: () => T): T {
  if (performance.now() >= nextHeartbeatAt) {
    nextHeartbeatAt = performance.now() + HEARTBEAT_MS;
    sendHeartbeat();
  }
  return work();
}

/** Compiles an empty module, which fails only if the host's policy or the browser forbids WebAssembly. */
export async function isWasmAllowed(): Promise<boolean> {
  try {
    await WebAssembly.compile(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0).buffer);
    return true;
  } catch {
    return false;
  }
}

/** Downloads QuickJS. A job of its own, so that a slow network isn't mistaken for an endless loop. */
export async function loadSandbox(): Promise<void> {
  wasm ??= await WebAssembly.compile(await (await fetch(wasmUrl)).arrayBuffer());
}

const getHost = () => ({ wasm: wasm as WebAssembly.Module, runtimeSource, inspectorSource, watch });

async function withProgram<T>(
  { slug, source }: CodeRequest,
  heartbeat: () => void,
  work: (program: Program) => T | Promise<T>,
): Promise<CodeOutcome<T>> {
  const { exercise } = getCatalogEntry(slug);
  await loadSandbox();
  sendHeartbeat = heartbeat;
  try {
    if (cached?.slug !== slug || cached.source !== source) {
      cached = { slug, source, program: await loadProgram(getHost(), exercise, source) };
    }
    cached.program.budget.refill();
    return { value: await work(cached.program) };
  } catch (error) {
    cached = undefined;
    if (error instanceof CodeError) return { error: { message: error.message, line: error.line } };
    throw error;
  }
}

/** A problem with a `name` concerns only that word of its line. */
type Problem = Omit<UnknownName, 'name'> & Partial<UnknownName>;

/** Returns the code's first syntax error, or else its unknown names. Runs none of it. */
export function lint({
  source,
  apiPaths,
}: {
  source: string;
  apiPaths: readonly string[];
}): readonly Problem[] {
  try {
    compile(source);
    return findUnknownNames(source, apiPaths);
  } catch (error) {
    if (error instanceof CodeError) return error.line ? [{ message: error.message, line: error.line }] : [];
    throw error;
  }
}

function getParts(program: Program, { seed }: TestRequest): TestPart[] {
  const plan = plans.get(program);
  if (plan && plan.seed === seed) return plan.parts;
  const parts = planTest(program, seed === undefined ? {} : { seed });
  plans.set(program, { seed, parts });
  return parts;
}

function runToEnd<RunInput, Result>(
  steps: Generator<RunInput, Result>,
  onStep?: (step: RunInput) => void,
): Result {
  for (;;) {
    const next = watch(() => steps.next());
    if (next.done) return next.value;
    onStep?.(next.value);
  }
}

/** This job and the next three are the methods of a `TestWorker`. */
export const outlineTest = (request: TestRequest, { report }: JobContext<null>) =>
  withProgram(
    request,
    () => report(null),
    (program) => getOutline(program, getParts(program, request)),
  );

/** Reports how many of the part's schedules have passed. */
export function testPart(
  request: TestRequest & { index: number; workBefore: number },
  { report }: JobContext<number>,
) {
  let passed = 0;
  return withProgram(
    request,
    () => report(passed),
    (program) => {
      const part = getParts(program, request)[request.index] as TestPart;
      const { result } = runToEnd(runPart(program, part, request.workBefore), (count) => {
        passed = count;
      });
      if (result.problem?.verdict === 'error') cached = undefined;
      return result;
    },
  );
}

export const shrinkFailure = (
  request: TestRequest & { index: number; passed: number },
  { report }: JobContext<null>,
) =>
  withProgram(
    request,
    () => report(null),
    (program) =>
      runToEnd(shrinkPart(program, getParts(program, request)[request.index] as TestPart, request.passed)),
  );

async function getReferenceCost(slug: string): Promise<Cost> {
  const entry = getCatalogEntry(slug);
  const source = solutions[`../content/${entry.folder}/solution.js`];
  if (source === undefined) throw new Error(`${entry.folder} has no solution.js.`);
  const cost =
    referenceCosts.get(slug) ?? runToEnd(measureCost(await loadProgram(getHost(), entry.exercise, source)));
  referenceCosts.set(slug, cost);
  return cost;
}

export async function compareCost(
  request: CodeRequest,
  { report }: JobContext<null>,
): Promise<CodeOutcome<CostComparison>> {
  const own = await withProgram(
    request,
    () => report(null),
    (program) => runToEnd(measureCost(program)),
  );
  return 'error' in own
    ? own
    : { value: { own: own.value, reference: await getReferenceCost(request.slug) } };
}

/** Returns the effect cache that the page needs in order to play a run. */
export const record = (
  request: CodeRequest & { run: ExerciseRun; faults: Faults },
  { report }: JobContext<null>,
) =>
  withProgram(
    request,
    () => report(null),
    (program) => recordRun(program, request.run, request.faults),
  );

/** Describes a run for the debugger. `steps` replaces `run.steps`. */
export const debug = (
  request: CodeRequest & { run: ExerciseRun; steps: readonly RunInput[] },
  { report }: JobContext<null>,
) =>
  withProgram(
    request,
    () => report(null),
    (program) => debugRun(program, request.run, request.steps),
  );

/** Says which of these steps cause the result of their run. */
export const explain = (
  { steps, ...request }: CodeRequest & { run: ExerciseRun; steps: readonly RunInput[] },
  { report }: JobContext<null>,
) =>
  withProgram(
    request,
    () => report(null),
    (program) => explainFaults(program, request.run, steps),
  );

/** Computes the failure table, and reports it after each cell. */
export const computeFailures = (
  request: CodeRequest & { run: ExerciseRun },
  { report }: JobContext<FailureTable | null>,
) =>
  withProgram(
    request,
    () => report(null),
    ({ exercise, module }) =>
      Array.from(computeFailureTable(createScenario(exercise, request.run), module), (table) => {
        report(table);
        return table;
      }).at(-1) as FailureTable,
  );
